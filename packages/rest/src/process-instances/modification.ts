/** Translates a REST request to modify a process instance into the gateway's command. */
import type { processInstanceModificationInstruction, Read } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import type { ModifyProcessInstance, MoveInstruction } from '@grevy/gateway/commands/modify-process-instance';

type Instruction = Read<typeof processInstanceModificationInstruction>;
type Move = NonNullable<Instruction['moveInstructions']>[number];

const NOT_GIVEN = givenKey(0n);

export function modificationOf(processInstanceKey: string, instruction: Instruction): ModifyProcessInstance {
  const { activateInstructions = [], terminateInstructions = [], moveInstructions = [] } = instruction;
  return {
    processInstanceKey: givenKey(processInstanceKey),
    activateInstructions: activateInstructions.map((activate) => ({
      elementId: activate.elementId,
      ancestorElementInstanceKey: givenKey(activate.ancestorElementInstanceKey ?? 0n),
      variableInstructions: activate.variableInstructions ?? [],
    })),
    terminateInstructions: terminateInstructions.map((terminate) =>
      'elementInstanceKey' in terminate
        ? { elementInstanceKey: givenKey(terminate.elementInstanceKey), elementId: '' }
        : { elementInstanceKey: NOT_GIVEN, elementId: terminate.elementId },
    ),
    moveInstructions: moveInstructions.map(moveOf),
    operationReference: instruction.operationReference,
  };
}

function moveOf(move: Move): MoveInstruction {
  const { sourceElementInstruction: source, ancestorScopeInstruction: ancestor } = move;
  return {
    ...('sourceElementInstanceKey' in source
      ? { sourceElementInstanceKey: givenKey(source.sourceElementInstanceKey), sourceElementId: '' }
      : { sourceElementInstanceKey: NOT_GIVEN, sourceElementId: source.sourceElementId }),
    targetElementId: move.targetElementId,
    variableInstructions: move.variableInstructions ?? [],
    ancestorElementInstanceKey: givenKey(ancestor?.ancestorElementInstanceKey ?? 0n),
    inferAncestorScopeFromSourceHierarchy: ancestor?.ancestorScopeType === 'inferred',
    useSourceParentKeyAsAncestorScopeKey: ancestor?.ancestorScopeType === 'sourceParent',
  };
}
