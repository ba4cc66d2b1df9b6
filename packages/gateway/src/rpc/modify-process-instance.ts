/** Translates the gRPC call ModifyProcessInstance into its gateway command. */
import { modifyProcessInstance } from '../commands/modify-process-instance.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const modifyProcessInstanceRpc = commandRpc('ModifyProcessInstance', modifyProcessInstance, {
  request: (message) => ({
    processInstanceKey: givenKeyOf(message.processInstanceKey),
    activateInstructions: message.activateInstructions.map((instruction) => ({
      elementId: instruction.elementId,
      ancestorElementInstanceKey: givenKeyOf(instruction.ancestorElementInstanceKey),
      variableInstructions: instruction.variableInstructions,
    })),
    terminateInstructions: message.terminateInstructions.map(({ elementInstanceKey, elementId }) => ({
      elementInstanceKey: givenKeyOf(elementInstanceKey),
      elementId,
    })),
    // A spread would lose the fields that the client has left out: their defaults are on the message's prototype.
    moveInstructions: message.moveInstructions.map((move) => ({
      sourceElementId: move.sourceElementId,
      targetElementId: move.targetElementId,
      variableInstructions: move.variableInstructions,
      inferAncestorScopeFromSourceHierarchy: move.inferAncestorScopeFromSourceHierarchy,
      useSourceParentKeyAsAncestorScopeKey: move.useSourceParentKeyAsAncestorScopeKey,
      sourceElementInstanceKey: givenKeyOf(move.sourceElementInstanceKey),
      ancestorElementInstanceKey: givenKeyOf(move.ancestorElementInstanceKey),
    })),
    operationReference: operationReferenceOf(message),
  }),
  response: () => ({}),
});
