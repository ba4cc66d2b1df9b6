/** A worker reports a BPMN error, which an error event may catch. */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';
import { type JobReport, leaseFieldsOf } from '../jobs/job-report.js';
import { parseNewVariables } from '../variables.js';

export interface ThrowError extends JobReport {
  readonly jobKey: GivenKey;
  readonly errorCode: string;
  readonly errorMessage: string;
  readonly variables: string;
}

export const throwError: UnaryCommand<ThrowError> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, jobStreams, reportMasks, settings }) => {
    jobStreams.reported(request.jobKey);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    return reportMasks.withMask(request, true, caller, (mask) =>
      commands.sendByKey(
        {
          valueType: 'JOB',
          intent: 'THROW_ERROR',
          valueFor: () =>
            VALUE_TYPES.JOB.value.create({
              errorCode: mask.string(request.errorCode),
              errorMessage: mask.message(request.errorMessage),
              variables: mask.variables(variables),
              ...leaseFieldsOf(request),
            }),
          unknownKey: (key) =>
            `Expected to throw an error for job with key '${key}', but no such job was found`,
        },
        request.jobKey,
        caller,
      ),
    );
  },
};
