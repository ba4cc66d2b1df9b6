/** Fails a job. If the job has no retries left, the engine raises an incident. */
import { EMPTY_DOCUMENT, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import type { GivenKey } from '../given-key.js';
import { type JobReport, leaseFieldsOf } from '../jobs/job-report.js';
import { parseNewVariables } from '../variables.js';

export interface FailJob extends JobReport {
  readonly jobKey: GivenKey;
  readonly retries: number;
  readonly retryBackoffMs: number;
  readonly errorMessage: string;
  readonly variables: string;
}

export const failJob: UnaryCommand<FailJob> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, jobStreams, reportMasks, settings }) => {
    jobStreams.reported(request.jobKey);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const { retries, errorMessage } = request;
    const retryBackoff = saturatedDurationMs(request.retryBackoffMs);
    const hasText = variables !== EMPTY_DOCUMENT || errorMessage !== '';
    return reportMasks.withMask(request, hasText, caller, (mask) =>
      commands.sendByKey(
        {
          valueType: 'JOB',
          intent: 'FAIL',
          valueFor: () =>
            VALUE_TYPES.JOB.value.create({
              retries,
              retryBackoff,
              errorMessage: mask.message(errorMessage),
              variables: mask.variables(variables),
              ...leaseFieldsOf(request),
            }),
          unknownKey: (key) => `Expected to fail job with key '${key}', but no such job was found`,
        },
        request.jobKey,
        caller,
      ),
    );
  },
};
