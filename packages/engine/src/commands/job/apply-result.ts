/** JOB APPLY_RESULT: the result that was kept during a suspension takes effect (spec 36 §2.2). */
import { isKeptJobResult, type KeptJobResult } from '@grevy/protocol';
import { failWithoutRetries } from '../../behaviours/incidents/incidents.js';
import { dryRun } from '../../kernel/dry-run.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';
import { applyCompletion } from './complete.js';
import { limitedErrorMessage } from './error-message.js';
import { applyFailure } from './fail.js';
import { noSuchJob } from './job-precondition.js';
import { type ApplyResult, rejectionIn } from './keep-result.js';
import { applyError } from './throw-error.js';

const RESULTS: Readonly<Record<KeptJobResult, ApplyResult>> = {
  COMPLETION_KEPT: applyCompletion,
  FAILURE_KEPT: applyFailure,
  ERROR_KEPT: applyError,
};

export const applyKeptResult: CommandHandler<'JOB'> = {
  process(processing, { key, value: result }) {
    const job = processing.state.jobs.get(key);
    // The job is gone if its element has been terminated since.
    if (job === undefined || !isKeptJobResult(job.state))
      return processing.rejectWith(noSuchJob(key, 'apply the kept result of'));
    const applyResult = RESULTS[job.state];
    const apply = (each: Processing) =>
      applyResult(each, { key, state: 'ACTIVATED', value: job.value }, result);
    const rejection = rejectionIn(dryRun(processing, apply));
    if (rejection === undefined) return apply(processing);
    // A migration may have made the result invalid. The work has been done, so a person decides whether it runs again.
    const message = `The worker's result was kept during a suspension, but no longer fits the instance. A retry runs the job again. ${rejection.rejectionReason}`;
    failWithoutRetries(processing, key, job.value, limitedErrorMessage(message));
  },
};
