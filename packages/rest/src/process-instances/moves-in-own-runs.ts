/**
 * Moves tokens for the monitor and `grevy move`. Neither lets the user choose a scope, so each token stays in its own instance of
 * a sub-process.
 */
import { RejectionError } from '@grevy/gateway';
import {
  modifyProcessInstance,
  type ModifyProcessInstance,
  type MoveInstruction,
} from '@grevy/gateway/commands/modify-process-instance';
import type { ValueOf } from '@grevy/protocol';
import type { Call } from '../call.js';

/** The phrase by which the engine's rejection is recognized when a flow scope has several active instances (spec 11 §11.16.1). */
const SEVERAL_RUNS = 'more than one active instance';

/**
 * Sends a process instance modification. If the engine rejects it because a target's scope has several active instances, it is
 * sent again with each scope inferred from the moved token's source element. The first attempt does not infer scopes, because
 * that would keep a token from entering an existing sub-process instance.
 */
export async function modifyInOwnRuns(
  call: Call,
  request: ModifyProcessInstance,
): Promise<ValueOf<'PROCESS_INSTANCE_MODIFICATION'>> {
  try {
    return await call.send(modifyProcessInstance, request);
  } catch (error) {
    const isAmbiguous = error instanceof RejectionError && error.reason.includes(SEVERAL_RUNS);
    if (!isAmbiguous || request.moveInstructions.every(hasChosenScope)) throw error;
    const moveInstructions = request.moveInstructions.map((move) =>
      hasChosenScope(move) ? move : { ...move, inferAncestorScopeFromSourceHierarchy: true },
    );
    return call.send(modifyProcessInstance, { ...request, moveInstructions });
  }
}

function hasChosenScope(move: MoveInstruction): boolean {
  return (
    move.ancestorElementInstanceKey > 0 ||
    move.inferAncestorScopeFromSourceHierarchy ||
    move.useSourceParentKeyAsAncestorScopeKey
  );
}
