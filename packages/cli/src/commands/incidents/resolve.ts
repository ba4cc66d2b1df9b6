/** `grevy resolve` and `grevy retry`: what stands still gets another try. */
import type { Incident } from '@grevy/api';
import { both, type Filter, INCIDENT_TERMS, selectionOf } from '@grevy/api/search';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { isInt64 } from '../../terminal/key-argument.js';
import { entityOf } from '../entity.js';
import { INCIDENT_COLUMNS } from './incidents.js';
import { endBackoffsOf, formatEndedBackoffs } from '../jobs/job-recovery.js';
import { runBatchOperation, type BatchOptions, type Narrowed } from '../instances/batch-operation.js';

export interface ResolveOptions extends BatchOptions {
  /** JSON, `@FILE` or `-`. */
  readonly variables?: string;
}

export interface RetryOptions extends ResolveOptions {
  readonly retries?: string;
}

/** Every incident that is found. A failed job gets one more try: without it the incident would be back at once. */
export function resolve(words: readonly string[], rest: RestClient, options: ResolveOptions): Promise<void> {
  return again(words, rest, options, undefined, 1);
}

/** Only incidents of failed jobs, with as many tries as are asked for. A key also ends the backoffs of its jobs. */
export async function retry(
  words: readonly string[],
  rest: RestClient,
  options: RetryOptions,
): Promise<void> {
  const retries = options.retries ?? '1';
  if (!/^[1-9]\d{0,8}$/.test(retries)) {
    throw new UsageFailure(`--retries needs a number of at least 1, but got "${retries}"`);
  }
  // Variables are only set for incidents, and a job that backs off would use up a retry without them.
  const key = isOneKey(words) && options.variables === undefined ? words[0] : undefined;
  const endedBackoffs = key === undefined ? 0 : await endBackoffsOf(key, rest, options);
  return again(words, rest, options, ofFailedJobs, Number(retries), endedBackoffs);
}

async function again(
  words: readonly string[],
  rest: RestClient,
  options: ResolveOptions,
  narrow: typeof ofFailedJobs | undefined,
  retries: number,
  endedBackoffs = 0,
): Promise<void> {
  const variables =
    options.variables === undefined ? undefined : await jsonObjectArgument(options.variables, '--variables');
  const { path, filter } = await selectionOfIncidents(words, rest);
  await runBatchOperation<Incident>(
    rest,
    {
      path,
      filter: both(filter, { state: 'ACTIVE' }),
      narrow,
      keyField: 'incidentKey',
      columns: INCIDENT_COLUMNS,
      verb: 'Resolve',
      done: 'Resolved',
      noun: 'incident',
      isCertain: isOneKey(words),
      ...(endedBackoffs > 0 && {
        report: () => ({ lines: [formatEndedBackoffs(endedBackoffs)], fields: { endedBackoffs } }),
      }),
      apply: async ({ incidentKey, errorType, jobKey }) => {
        if (variables !== undefined) await correct(incidentKey, variables, rest);
        if (isOutOfRetries(errorType) && jobKey !== null) {
          await rest.send('PATCH', `/jobs/${jobKey}`, { changeset: { retries } });
        }
        await rest.send('POST', `/incidents/${incidentKey}/resolution`);
      },
    },
    options,
  );
}

/** An older server could only set the variables, and the step might be retried with a stale copy of them. */
async function correct(incidentKey: string, variables: string, rest: RestClient): Promise<void> {
  const path = `/grevy/incidents/${incidentKey}/correction`;
  await rest.sendText('POST', path, `{"variables":${variables}}`).catch((error: unknown) => {
    if (!(error instanceof RestFailure)) throw error;
    const { status, code, message } = error;
    const isTooOld = message.includes(status === 404 ? path : 'Finish the upgrade');
    if (!isTooOld) throw error;
    const advice =
      '--variables needs Grevy 1.3 on every broker and gateway. Until the upgrade has finished, set the variables and ' +
      'their local copies with "grevy set variables", and run this command without --variables.';
    throw new RestFailure(advice, status, code);
  });
}

function ofFailedJobs(found: readonly Incident[]): Narrowed<Incident> {
  const message = 'It is not the incident of a failed job. Use "grevy resolve" for it.';
  return {
    rows: found.filter(({ errorType }) => isOutOfRetries(errorType)),
    leftOut: found.flatMap(({ errorType, incidentKey: key }) =>
      isOutOfRetries(errorType) ? [] : { key, message },
    ),
  };
}

function isOneKey([first = '', second]: readonly string[]): boolean {
  return isInt64(first) && second === undefined;
}

/** A key alone may be that of an instance, with those that it called, or of an incident or a failed job. */
async function selectionOfIncidents(
  words: readonly string[],
  rest: RestClient,
): Promise<{ readonly path: string; readonly filter: Filter }> {
  const path = '/incidents/search';
  const [key = ''] = words;
  if (!isOneKey(words)) return { path, filter: selectionOf(words, INCIDENT_TERMS) };
  switch ((await entityOf(key, rest))?.kind) {
    case 'incidents':
      return { path, filter: { incidentKey: key } };
    case 'jobs':
      return { path, filter: { jobKey: key } };
    default:
      return { path: `/process-instances/${key}/incidents/search`, filter: {} };
  }
}
