/**
 * The wait states of element instances, in the form of the published API. `grevy/wait-states.ts` has more reasons for waiting.
 */
import { choiceComparisons, keyComparisons, textComparisons } from '../schema/comparisons.js';
import { document, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { resource } from './resource.js';

export const elementWaitStateResource = resource(
  {},
  {
    elementInstanceKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    rootProcessInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    elementId: { result: text, filter: textComparisons, sort: true },
    elementType: { result: text, filter: textComparisons },
    waitStateType: {
      filter: choiceComparisons('JOB', 'MESSAGE', 'TIMER', 'SIGNAL', 'USER_TASK', 'CONDITION'),
    },
    tenantId: { result: text },
    bpmnProcessId: { result: text },
    details: { result: document },
  },
);

export type ElementWaitState = Read<typeof elementWaitStateResource.searchResult>;
