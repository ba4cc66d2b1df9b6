/** `grevy retry-now` and `grevy release`, and the part of `grevy retry` that ends backoffs. */
import type { RecoveredJobs } from '@grevy/api';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { confirmOnTerminal } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { isInt64, keysIn } from '../../terminal/key-argument.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import type { BatchOptions } from '../instances/batch-operation.js';
import { entityOf } from '../entity.js';

interface RecoveryOptions extends OutputOptions {
  readonly type?: string;
  readonly process?: string;
  readonly tenant?: string;
  readonly yes?: boolean;
}

const RETRY_PATH = '/grevy/jobs/retry-now';

export async function retryNow(typeOrKey: string, rest: RestClient, options: RecoveryOptions): Promise<void> {
  const keys = keysIn([typeOrKey]);
  let count = 0;
  for (const word of keys.length > 1 ? keys : [typeOrKey]) {
    const jobs = (await jobsOfKey(word, rest)) ?? { jobType: word };
    count += (await rest.send<RecoveredJobs>('POST', RETRY_PATH, { ...filterOf(options), ...jobs })).count;
  }
  printResult(options, formatEndedBackoffs(count), { count });
}

export async function release(worker: string, rest: RestClient, options: RecoveryOptions): Promise<void> {
  await confirmOnTerminal(
    `If any worker named "${worker}" is still running, its jobs will run twice. Release them`,
    options,
  );
  const result = await rest.send<RecoveredJobs>('POST', '/grevy/jobs/release', {
    ...filterOf(options),
    worker,
  });
  printResult(options, `Released ${counted(result.count, 'job')}.`, result);
}

/**
 * Ends the retry backoffs of the jobs that the key selects, and returns their number. If the server rejects the request, as an
 * older one does, this returns 0, so that `grevy retry` can still resolve incidents.
 */
export async function endBackoffsOf(
  key: string,
  rest: RestClient,
  { dryRun }: BatchOptions,
): Promise<number> {
  const jobs = await jobsOfKey(key, rest);
  if (jobs === undefined) return 0;
  if (dryRun === true) {
    process.stderr.write('Jobs that are backing off would be retried too.\n');
    return 0;
  }
  try {
    return (await rest.send<RecoveredJobs>('POST', RETRY_PATH, jobs)).count;
  } catch (error) {
    if (!(error instanceof RestFailure)) throw error;
    if (error.status !== 404) process.stderr.write(`Could not end backoffs: ${error.message}\n`);
    return 0;
  }
}

export function formatEndedBackoffs(count: number): string {
  return `Ended the backoff of ${counted(count, 'job')}.`;
}

/** Returns a job filter if the word is the key of a job or of a process instance, and undefined otherwise. */
async function jobsOfKey(word: string, rest: RestClient): Promise<object | undefined> {
  const kind = isInt64(word) ? (await entityOf(word, rest))?.kind : undefined;
  if (kind === 'jobs') return { jobKey: word };
  return kind === 'process-instances' ? { processInstanceKey: word } : undefined;
}

function filterOf({ type, process, tenant }: RecoveryOptions): object {
  return { jobType: type, processDefinitionId: process, tenantId: tenant };
}
