/** Completes a job. */
import {
  type Access,
  EMPTY_DOCUMENT,
  type GivenListenerResult,
  type JobResultValue,
  listenerResult,
  NO_JOB_RESULT,
  perResource,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { type JobReport, leaseFieldsOf } from '../jobs/job-report.js';
import type { GatewaySettings } from '../settings.js';
import { type GivenVariables, parseNewVariables } from '../variables.js';
import { type GivenActivation, parseActivation } from './activate-ad-hoc-elements.js';

export interface CompleteJob extends JobReport {
  readonly jobKey: GivenKey;
  readonly variables: GivenVariables;
  /** If this type is given, a job of another type counts as not found. */
  readonly jobType?: string;
  readonly result?: GivenJobResult | undefined;
  /** A business id to assign to the job's process instance. If the assignment fails, the job is not completed. */
  readonly businessId?: string | undefined;
}

/** The decision of the worker of an ad-hoc sub-process or of a task listener. Other jobs ignore it (spec 30 §11). */
export interface GivenJobResult extends GivenListenerResult {
  readonly type?: string | undefined;
  readonly activateElements?: readonly GivenActivation[] | undefined;
  readonly isCompletionConditionFulfilled?: boolean | undefined;
  readonly isCancelRemainingInstances?: boolean | undefined;
}

export const completeJob: UnaryCommand<CompleteJob> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { commands, jobStreams, reportMasks, settings }) => {
    jobStreams.reported(request.jobKey);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const result = parseResult(request.result, caller.access, settings);
    if (request.businessId === '') throw invalidArgument('Expected the business id not to be empty.');
    const { businessId = '' } = request;
    const hasText = variables !== EMPTY_DOCUMENT || result !== NO_JOB_RESULT || businessId !== '';
    return reportMasks.withMask(request, hasText, caller, (mask) =>
      commands.sendByKey(
        {
          valueType: 'JOB',
          intent: 'COMPLETE',
          valueFor: () =>
            VALUE_TYPES.JOB.value.create({
              type: request.jobType ?? '',
              variables: mask.variables(variables),
              ...leaseFieldsOf(request),
              result: mask.result(result),
              businessId: mask.string(businessId),
            }),
          unknownKey: (key) => `Expected to complete job with key '${key}', but no such job was found`,
        },
        request.jobKey,
        caller,
      ),
    );
  },
};

/**
 * Parses a job result. A missing type is inferred from the fields, because otherwise a worker that forgets the type would wait
 * forever.
 */
function parseResult(
  given: GivenJobResult | undefined,
  access: Access,
  settings: GatewaySettings,
): JobResultValue {
  if (given === undefined) return NO_JOB_RESULT;
  if (given.type === 'userTask') return listenerResult(given);
  if (given.type && given.type !== 'adHocSubProcess') {
    throw invalidArgument(
      `Expected the type of the job result to be 'userTask' or 'adHocSubProcess', but was '${given.type}'.`,
    );
  }
  const activateElements = (given.activateElements ?? []).map((each) =>
    parseActivation(each, access, settings),
  );
  const completionConditionFulfilled = given.isCompletionConditionFulfilled === true;
  const cancelRemainingInstances = given.isCancelRemainingInstances === true;
  if (activateElements.length === 0 && !completionConditionFulfilled && !cancelRemainingInstances)
    return listenerResult(given);
  return {
    ...NO_JOB_RESULT,
    type: 'AD_HOC_SUB_PROCESS',
    activateElements,
    completionConditionFulfilled,
    cancelRemainingInstances,
  };
}
