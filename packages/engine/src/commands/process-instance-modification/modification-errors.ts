/** The errors that roll a modification back while it is applied, and the rejection for each. */
import type { TokenConflictValue, ValueOf } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import {
  AmbiguousScopeError,
  InactiveScopeError,
  MultiInstanceScopeError,
  ScopeSubscriptionError,
} from '../../behaviours/tokens/element-activation.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { Activation } from './moves-onto-joins.js';
import { CalledInstanceTerminationError } from './terminate-instructions.js';

type Modification = ValueOf<'PROCESS_INSTANCE_MODIFICATION'>;

/** Thrown if a new or moved token would be terminated with its target scope. The whole command is rolled back. */
export class TerminatedTargetScopeError extends Error {
  override readonly name = 'TerminatedTargetScopeError';

  constructor(readonly activation: Activation) {
    super(`The flow scope of '${activation.element.id}' is terminated by the same modification`);
  }
}

/** The rejection of a modification for its conflicts of tokens. */
export class ConflictRejection extends Rejection {
  constructor(
    reason: string,
    readonly conflicts: readonly TokenConflictValue[],
  ) {
    super('INVALID_STATE', reason);
  }
}

/** Thrown if the applied modification turns out to have conflicts that are not accepted. The whole command is rolled back. */
export class UnacceptedConflictsError extends Error {
  override readonly name = 'UnacceptedConflictsError';

  constructor(readonly rejection: ConflictRejection) {
    super(rejection.reason);
  }
}

/** Returns the rejection for an error that was thrown while applying a modification, or undefined for an unexpected error. */
export function rejectionOf(
  processing: Processing,
  value: Modification,
  error: unknown,
): Rejection | undefined {
  if (error instanceof UnacceptedConflictsError) return error.rejection;
  const reason = rejectionReason(processing, value, error);
  return reason === undefined ? undefined : new Rejection('INVALID_ARGUMENT', reason);
}

function rejectionReason(processing: Processing, value: Modification, error: unknown): string | undefined {
  if (error instanceof ScopeSubscriptionError) return error.message;
  const key = value.processInstanceKey;
  const processId = processing.state.elementInstances.get(key)?.value.bpmnProcessId ?? '';
  const prefix = `Expected to modify instance of process '${processId}' but`;
  if (error instanceof AmbiguousScopeError)
    return errorMessageOf('AMBIGUOUS_SCOPE', processId, error.scopeId);
  if (error instanceof MultiInstanceScopeError) {
    return (
      `${prefix} it contains one or more activate instructions that would result in the activation of ` +
      `multi-instance element '${error.elementId}', which is currently unsupported.`
    );
  }
  if (error instanceof InactiveScopeError) {
    const kind = error.scope.elementType === 'AD_HOC_SUB_PROCESS' ? 'ad-hoc sub-process' : 'flow scope';
    return (
      `${prefix} it would activate an element inside the ${kind} '${error.scope.id}', which is not active. ` +
      `If it has an incident, resolve that first.`
    );
  }
  if (error instanceof TerminatedTargetScopeError) {
    const { source, element } = error.activation;
    return (
      `${prefix} it would ${source === undefined ? 'activate' : 'move a token to'} '${element.id}' in a flow scope that it also terminates. ` +
      `Choose an ancestor scope, so that a new instance of the flow scope is created.`
    );
  }
  if (error instanceof CalledInstanceTerminationError) {
    return (
      `${prefix} the given instructions would terminate the instance. The instance was created by a call activity ` +
      `in the parent process. To terminate this instance please modify the parent process instead.`
    );
  }
  return undefined;
}
