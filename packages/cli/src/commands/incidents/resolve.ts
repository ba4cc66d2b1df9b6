/** `grevy resolve` and `grevy retry`: they correct variables, resolve incidents and check the outcome. */
import type { Incident } from '@grevy/api';
import { both, type Filter, INCIDENT_TERMS, selectionOf } from '@grevy/api/search';
import { isOutOfRetries } from '@grevy/api/plain-words';
import type { RestClient } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { isInt64, keysIn } from '../../terminal/key-argument.js';
import { entityOf } from '../entity.js';
import { asksForCorrection, Correction, type CorrectionOptions } from './correction.js';
import { INCIDENT_COLUMNS } from './incidents.js';
import { returnedIncidents } from './returned-incidents.js';
import { endBackoffsOf, formatEndedBackoffs } from '../jobs/job-recovery.js';
import {
  runBatchOperation,
  selectedRows,
  type BatchOptions,
  type Narrowed,
} from '../instances/batch-operation.js';

type ResolveOptions = BatchOptions & CorrectionOptions;

interface RetryOptions extends ResolveOptions {
  readonly retries?: string;
}

/**
 * The note for a correction that finds no incident. That case is not a failure, because it also occurs when a successful command
 * is repeated.
 */
const NO_INCIDENT_NOTE =
  'No variable was changed, because no open incident was found. To edit variables without an incident, use "grevy set-variables".\n';

/** Resolves every selected incident. A failed job gets one retry, without which the engine rejects the resolution. */
export function resolve(words: readonly string[], rest: RestClient, options: ResolveOptions): Promise<void> {
  return again(words, rest, options, undefined, 1);
}

/**
 * Resolves only the incidents of failed jobs, and sets their retries to `--retries`. If the user names a job or an instance by
 * key, the retry backoffs of those jobs end too.
 */
export async function retry(
  words: readonly string[],
  rest: RestClient,
  options: RetryOptions,
): Promise<void> {
  const retries = options.retries ?? '1';
  if (!/^[1-9]\d{0,8}$/.test(retries)) {
    throw new UsageFailure(`--retries needs a number of at least 1, but got "${retries}"`);
  }
  // If the user also corrects variables, backoffs are not ended. A correction applies only to incidents, so a job in backoff
  // would be retried with the old variables.
  const corrects = asksForCorrection(options);
  return again(words, rest, options, ofFailedJobs, Number(retries), corrects ? [] : keysIn(words));
}

async function again(
  words: readonly string[],
  rest: RestClient,
  options: ResolveOptions,
  narrow: typeof ofFailedJobs | undefined,
  retries: number,
  backingOff: readonly string[] = [],
): Promise<void> {
  const correction = await Correction.of(options, rest);
  const { path, filter } = await selectionOfIncidents(words, rest);
  let endedBackoffs = 0;
  const endBackoffs = async () => {
    for (const key of backingOff) endedBackoffs += await endBackoffsOf(key, rest, options);
  };
  // A dry run only reports the backoffs. A real run ends them later, after the confirmation.
  if (options.dryRun === true) await endBackoffs();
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
      prepare: endBackoffs,
      report: () => {
        const report = correction.report();
        if (endedBackoffs === 0) return report;
        return {
          ...report,
          lines: [formatEndedBackoffs(endedBackoffs)],
          fields: { ...report.fields, endedBackoffs },
        };
      },
      concerned: async (found) => {
        if (found.length === 0 && correction.changesVariables) process.stderr.write(NO_INCIDENT_NOTE);
        await correction.readTypesIn(found);
        return found;
      },
      dryRun: (incident, selected) => correction.applyTo(incident, selected),
      verify: (resolved) => returnedIncidents(resolved, rest),
      apply: async (incident, selected) => {
        const { incidentKey, errorType, jobKey } = incident;
        await correction.applyTo(incident, selected);
        if (isOutOfRetries(errorType) && jobKey !== null) {
          await rest.send('PATCH', `/jobs/${jobKey}`, { changeset: { retries } });
        }
        await rest.send('POST', `/incidents/${incidentKey}/resolution`);
      },
    },
    options,
  );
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

/**
 * Builds the search for the selected incidents. A bare key may name an incident, a failed job, or a process instance together
 * with the instances that it called.
 */
async function selectionOfIncidents(
  words: readonly string[],
  rest: RestClient,
): Promise<{ readonly path: string; readonly filter: Filter }> {
  const path = '/incidents/search';
  const keys = keysIn(words);
  const [key] = keys;
  if (key === undefined) return { path, filter: selectionOf(words, INCIDENT_TERMS) };
  if (keys.length > 1) {
    const incidents: Incident[] = [];
    for (const each of keys) {
      const ofKey = await selectionOfIncidents([each], rest);
      const filter = both(ofKey.filter, { state: 'ACTIVE' });
      incidents.push(
        ...(await selectedRows<Incident>(rest, {
          ...ofKey,
          filter,
          keyField: 'incidentKey',
          noun: 'incident',
        })),
      );
    }
    return { path, filter: { incidentKey: { $in: incidents.map(({ incidentKey }) => incidentKey) } } };
  }
  switch ((await entityOf(key, rest))?.kind) {
    case 'incidents':
      return { path, filter: { incidentKey: key } };
    case 'jobs':
      return { path, filter: { jobKey: key } };
    default:
      return { path: `/process-instances/${key}/incidents/search`, filter: {} };
  }
}
