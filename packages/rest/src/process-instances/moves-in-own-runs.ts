/**
 * Moves tokens for the monitor and for `grevy move`. Neither lets the user choose a target scope. So if a sub-process has several
 * instances, each token stays in the one that it is in.
 */
import { RejectionError } from '@grevy/gateway';
import type {
  ModificationCommand,
  ModifyProcessInstance,
  MoveInstruction,
} from '@grevy/gateway/commands/modify-process-instance';
import type { ValueOf } from '@grevy/protocol';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import type { Call } from '../call.js';

/**
 * Sends a modification or its dry run. The engine rejects a move if the target's scope has several active instances. The
 * modification is then sent again, with each scope inferred from the moved token's source element. Inferring scopes in the first
 * attempt would keep a token from entering an existing sub-process instance.
 */
export async function modifyInOwnRuns(
  call: Call,
  command: ModificationCommand,
  request: ModifyProcessInstance,
): Promise<ValueOf<'PROCESS_INSTANCE_MODIFICATION'>> {
  try {
    return await call.send(command, request);
  } catch (error) {
    const isAmbiguous =
      error instanceof RejectionError && errorReasonOf(error.reason)?.kind === 'AMBIGUOUS_SCOPE';
    if (!isAmbiguous || request.moveInstructions.every(hasChosenScope)) throw error;
    const moveInstructions = request.moveInstructions.map((move) =>
      hasChosenScope(move) ? move : { ...move, inferAncestorScopeFromSourceHierarchy: true },
    );
    return call.send(command, { ...request, moveInstructions });
  }
}

function hasChosenScope(move: MoveInstruction): boolean {
  return (
    move.ancestorElementInstanceKey > 0 ||
    move.inferAncestorScopeFromSourceHierarchy ||
    move.useSourceParentKeyAsAncestorScopeKey
  );
}
