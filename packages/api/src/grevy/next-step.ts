/** The request that waits for the next step of a process instance, and its response. */
import { DEFAULT_STEP_WAIT_MS, MAX_NAMES_OF_STEP_WAIT } from '../limits.js';
import { incidentResource } from '../resources/incidents.js';
import { userTaskResource } from '../resources/user-tasks.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, document, flag, integer, key, text } from '../schema/scalars.js';
import { optional, type Read } from '../schema/schema.js';
import { waitState } from './wait-states.js';

export const nextStepRequest = object(
  {
    elementIds: optional(listOf(text, MAX_NAMES_OF_STEP_WAIT), []),
    /**
     * If true, the request waits until the instance ends or reaches an element in `elementIds`, and ignores all other steps. A
     * listed user task counts as reached only while it can be completed.
     */
    onlyNamed: optional(flag),
    /**
     * The key of the previous task or element instance. The wait ignores that task and all elements that were reached until then.
     */
    afterKey: optional(key),
    fetchVariables: optional(listOf(text, MAX_NAMES_OF_STEP_WAIT), []),
    requestTimeout: optional(integer, DEFAULT_STEP_WAIT_MS),
  },
  'refused',
);

export type NextStepRequest = Read<typeof nextStepRequest> & { readonly processInstanceKey: string };

export const nextStep = object({
  /** The first status in this list that applies. `ENDED` means that the instance ended during a gap in the history. */
  status: choice('COMPLETED', 'TERMINATED', 'ENDED', 'USER_TASK', 'INCIDENT', 'ELEMENT', 'TIMEOUT'),
  userTasks: listOf(userTaskResource.searchResult),
  incidents: listOf(incidentResource.searchResult),
  elements: listOf(object({ elementId: text, elementInstanceKey: key, processInstanceKey: key })),
  /** What the instance is waiting for. The list is empty unless the status is `TIMEOUT`. */
  waitingFor: listOf(waitState),
  /** Whether a limit has cut off one of the lists. */
  hasMoreItems: flag,
  variables: document,
});

export type NextStep = Result<typeof nextStep>;
