/** The tool `resolveIncident`, which first corrects variables, and gives a job without retries a new one (spec 33 §4). */
import type { Incident } from '@grevy/api';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { jsonString, type JsonText } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { allOf, is } from '../../inbox/views.js';
import { conflict, problemOf } from '../../problem.js';
import { found } from '../../search.js';
import { callOperation, operationAt } from '../call-operation.js';
import { scalarOf } from '../tool-arguments.js';
import type { RunTool } from '../tool.js';

const CORRECT = operationAt('POST', '/grevy/incidents/{incidentKey}/correction');
const UPDATE_JOB = operationAt('PATCH', '/jobs/{jobKey}');
const ONE_RETRY = '{"retries":1}' as JsonText;

/**
 * The engine's rejection names the job. The read model could be behind, and would have retries overwritten that somebody
 * has just set.
 */
const JOB_WITHOUT_RETRIES = /job with key '(\d+)' has no retries left/;

export const CORRECTION_ARGUMENTS = {
  variables: { type: 'object' },
  scopeId: { type: 'string' },
  refresh: { type: 'array', items: { type: 'string' } },
};

export const resolveIncident: RunTool = async (resolution, all, call) => {
  const given = new Map([...all].filter(([name]) => !Object.hasOwn(CORRECTION_ARGUMENTS, name)));
  if (given.size < all.size) await callOperation(CORRECT, all, call);
  await resolveWithRetry(resolution, given, call);
  const successors = await successorsOf(scalarOf(given.get('incidentKey') ?? jsonString('')), call).catch(
    () => undefined,
  );
  if (successors === undefined) return { note: 'The step was retried, but its outcome could not be read.' };
  const [next] = successors;
  if (next === undefined) return undefined;
  throw conflict(
    `The step was retried and failed again, with the new incident ${next.incidentKey}: ${next.errorMessage}`,
  );
};

/** The open incidents of the step. Undefined if the caller may not read them. */
async function successorsOf(incidentKey: string, call: Call): Promise<readonly Incident[] | undefined> {
  const resolved = await (
    await call.currentReadModel(incidentKey)
  ).find('incidents', incidentKey, call.access);
  if (resolved === undefined) return undefined;
  if (isOutOfRetries(resolved.errorType)) return [];
  const filter = allOf(is('elementInstanceKey', resolved.elementInstanceKey), is('state', 'ACTIVE'));
  return (await found('incidents', { filter, sort: [], page: { kind: 'offset', from: 0, limit: 1 } }, call))
    .items;
}

const resolveWithRetry: RunTool = async (resolution, given, call) => {
  try {
    return await callOperation(resolution, given, call);
  } catch (error) {
    const jobKey = JOB_WITHOUT_RETRIES.exec(problemOf(error).message)?.[1];
    if (jobKey === undefined) throw error;
    const update = new Map([
      ['jobKey', jsonString(jobKey)],
      ['changeset', ONE_RETRY],
    ]);
    await callOperation(UPDATE_JOB, update, call);
    return callOperation(resolution, given, call);
  }
};
