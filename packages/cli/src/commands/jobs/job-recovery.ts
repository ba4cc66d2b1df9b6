/** `grevy retry-now` and `grevy release`, and the part of `grevy retry` that ends backoffs. */
import type { Items, JobPolicy, RecoveredJobs } from '@grevy/api';
import { shellWord } from '@grevy/api/shell-word';
import { type RestClient, RestFailure, undefinedIfRejected } from '../../rest/rest-client.js';
import { confirmOnTerminal } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure } from '../../terminal/failure.js';
import { keysIn } from '../../terminal/key-argument.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import type { BatchOptions } from '../instances/batch-operation.js';
import { hasMatch } from '../bare-words.js';
import { entityOf } from '../entity.js';

interface RecoveryOptions extends OutputOptions {
  readonly type?: string;
  readonly process?: string;
  readonly tenant?: string;
  readonly yes?: boolean;
}

const RETRY_PATH = '/grevy/jobs/retry-now';

/** Marks a word as a job type that need not be looked up, as in the search terms of `grevy prioritize`. */
const TYPE_PREFIX = 'type:';

export async function retryNow(word: string, rest: RestClient, options: RecoveryOptions): Promise<void> {
  const retry = async (jobs: object) =>
    (await rest.send<RecoveredJobs>('POST', RETRY_PATH, { ...filterOf(options), ...jobs })).count;
  const keys = keysIn([word]);
  const isMarked = word.startsWith(TYPE_PREFIX);
  let count =
    keys.length > 0 ? 0 : await retry({ jobType: isMarked ? word.slice(TYPE_PREFIX.length) : word });
  for (const key of keys) {
    const isInstance =
      (await entityOf(key, rest).catch(undefinedIfRejected(403)))?.kind === 'process-instances';
    // A user may be permitted to update what they cannot look up, so any other key is tried as both kinds.
    const ofJob = isInstance ? undefined : await retry({ jobKey: key }).catch(undefinedIfRejected(404));
    count += ofJob ?? (await retry({ processInstanceKey: key }));
  }
  if (count === 0 && keys.length === 0 && !isMarked && !(await isKnownType(word, rest)))
    throw new CommandFailure(
      `Nothing was changed: '${word}' is neither a key nor the type of a job that you may see.\n` +
        `If the type is right, none of its jobs that you may update is backing off. To skip this check, write ${shellWord(TYPE_PREFIX + word)}`,
    );
  printResult(options, formatEndedBackoffs(count), { count });
}

/** Whether a job or a policy has the type. A search that the user may not make finds nothing. */
async function isKnownType(type: string, rest: RestClient): Promise<boolean> {
  if ((await hasMatch(rest, '/jobs', { type }).catch(undefinedIfRejected(403))) === true) return true;
  const policies = await rest
    .send<Items<JobPolicy>>('GET', '/grevy/job-policies')
    .catch(undefinedIfRejected(403));
  return policies?.items.some(({ jobType }) => jobType === type) === true;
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
 * Ends the retry backoffs of the jobs that the key selects, and returns their number. If the server rejects the request,
 * this returns 0, so that `grevy retry` can still resolve incidents.
 */
export async function endBackoffsOf(
  key: string,
  rest: RestClient,
  { dryRun }: BatchOptions,
): Promise<number> {
  const kind = (await entityOf(key, rest))?.kind;
  if (kind !== 'jobs' && kind !== 'process-instances') return 0;
  const jobs = kind === 'jobs' ? { jobKey: key } : { processInstanceKey: key };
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

function filterOf({ type, process, tenant }: RecoveryOptions): object {
  return { jobType: type, processDefinitionId: process, tenantId: tenant };
}
