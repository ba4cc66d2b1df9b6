/**
 * The MCP tool `resolveIncident` (spec 33 §4). Before it resolves the incident, it applies any variable corrections, and gives
 * the job one retry if it has none left.
 */
import type { CorrectionPreview, Incident } from '@grevy/api';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { jsonString, type JsonText } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { conflict, problemOf } from '../../problem.js';
import { found } from '../../search.js';
import { callOperation, operationAt } from '../call-operation.js';
import { scalarOf, type ToolArguments } from '../tool-arguments.js';
import type { RunTool } from '../tool.js';
import { allOf, is } from '../../conditions.js';

const CORRECT = operationAt('POST', '/grevy/incidents/{incidentKey}/correction');
const UPDATE_JOB = operationAt('PATCH', '/jobs/{jobKey}');
const ONE_RETRY = '{"retries":1}' as JsonText;

export const CORRECTION_ARGUMENTS = {
  edits: {
    type: 'array',
    items: { type: 'object' },
    description:
      'Each has a path such as items[1].price, where 1 is the first item, and a JSON value or "unset": true. ' +
      'An optional expected is the value that the path must still have.',
  },
  variables: { type: 'object' },
  scopeId: { type: 'string' },
  refresh: { type: 'array', items: { type: 'string' } },
  refreshCopies: {
    type: 'boolean',
    description: 'False keeps the old values in running steps and called processes.',
  },
  force: { type: 'boolean' },
};

export const resolveIncident: RunTool = async (resolution, all, call) => {
  const given = new Map([...all].filter(([name]) => !Object.hasOwn(CORRECTION_ARGUMENTS, name)));
  const report = given.size < all.size ? await correct(all, call) : undefined;
  await resolveWithRetry(resolution, given, call);
  const successors = await successorsOf(incidentKeyIn(given), call).catch(() => undefined);
  if (successors === undefined)
    return { ...report, note: 'The step was retried, but its outcome could not be read.' };
  const [next] = successors;
  if (next === undefined) return report;
  throw conflict(
    `The step was retried and failed again, with the new incident ${next.incidentKey}: ${next.errorMessage}`,
  );
};

async function correct(given: ToolArguments, call: Call): Promise<object> {
  const reported = new Map(given).set('reportResult', 'true' as JsonText);
  const { changes, kept, hasMoreKept } = (await callOperation(CORRECT, reported, call)) as CorrectionPreview;
  return { changes, kept, hasMoreKept };
}

/**
 * Checks whether the element instance has a new open incident after its incident was resolved. Returns a list with at most one
 * such incident, or undefined if the caller may not read the resolved incident.
 */
async function successorsOf(incidentKey: string, call: Call): Promise<readonly Incident[] | undefined> {
  const resolved = await findIncident(incidentKey, call);
  if (resolved === undefined) return undefined;
  if (isOutOfRetries(resolved.errorType)) return [];
  const filter = allOf(is('elementInstanceKey', resolved.elementInstanceKey), is('state', 'ACTIVE'));
  return (await found('incidents', { filter, sort: [], page: { kind: 'offset', from: 0, limit: 1 } }, call))
    .items;
}

function incidentKeyIn(given: ToolArguments): string {
  return scalarOf(given.get('incidentKey') ?? jsonString(''));
}

async function findIncident(incidentKey: string, call: Call): Promise<Incident | undefined> {
  return (await call.currentReadModel(incidentKey)).find('incidents', incidentKey, call.access);
}

/**
 * Gives the job a retry only after the engine has asked for one, so that retries which somebody has just set are not overwritten.
 * As in Zeebe, the engine responds with "not found" if an open incident's job has no retries.
 */
const resolveWithRetry: RunTool = async (resolution, given, call) => {
  try {
    return await callOperation(resolution, given, call);
  } catch (error) {
    if (problemOf(error).status !== 404) throw error;
    const incident = await findIncident(incidentKeyIn(given), call.withAllPermissions());
    if (incident?.state !== 'ACTIVE' || incident.jobKey === null) throw error;
    const update = new Map([
      ['jobKey', jsonString(incident.jobKey)],
      ['changeset', ONE_RETRY],
    ]);
    await callOperation(UPDATE_JOB, update, call);
    return callOperation(resolution, given, call);
  }
};
