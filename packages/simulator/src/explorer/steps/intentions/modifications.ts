/** Scenario steps that modify process instances by activating, terminating and moving tokens. */
import { drawVariables } from '../../models/names.js';
import type { Fields, Intention } from '../intention.js';
import type { ElementInstance, Situation } from '../situation.js';
import { drawFilter, startableIds } from './instances.js';

export const MODIFICATION_INTENTIONS: readonly Intention[] = [
  {
    operations: /\{processInstanceKey\}\/modification(-dry-run)?$|^ModifyProcessInstance$/,
    weight: 12,
    draw: modify,
  },
  { operations: /\/process-instances\/modification/, weight: 2, draw: moveInBatch },
];

/** A token move: a process instance, one of its active elements as the source, and a target element. */
interface Move {
  readonly instance: ElementInstance;
  readonly source: ElementInstance;
  readonly targetElementId: string;
}

function drawMove(situation: Situation, instance: ElementInstance | undefined): Move | undefined {
  if (instance === undefined) return undefined;
  const source = situation.dice.anyOf(situation.elementInstancesOf(instance)) ?? instance;
  const targetElementId = situation.dice.anyOf(startableIds(situation.modelOf(instance.value)));
  return targetElementId === undefined ? undefined : { instance, source, targetElementId };
}

function modify(situation: Situation): Fields | undefined {
  const { dice } = situation;
  const instance = dice.anyOf(situation.processInstances);
  if (instance === undefined) return undefined;
  const kinds = dice.times(1, 2, () => dice.oneOf([activation, termination, movement]));
  const instructions = (kind: typeof activation) =>
    kinds.flatMap((each) => {
      const move = each === kind ? drawMove(situation, instance) : undefined;
      return move === undefined ? [] : [kind(situation, move)];
    });
  return {
    processInstanceKey: situation.placeholderOfInstance(instance),
    activateInstructions: instructions(activation),
    terminateInstructions: instructions(termination),
    moveInstructions: instructions(movement),
  };
}

function activation(situation: Situation, move: Move): Fields {
  return {
    elementId: move.targetElementId,
    ancestorElementInstanceKey: situation.dice.chance(0.2) ? drawAncestorKey(situation, move) : undefined,
    variableInstructions: drawVariableInstructions(situation, move),
  };
}

function termination(situation: Situation, { source }: Move): Fields {
  return situation.dice.chance(0.7)
    ? { elementInstanceKey: situation.placeholderOfInstance(source), elementId: undefined }
    : { elementInstanceKey: undefined, elementId: source.value.elementId };
}

function movement(situation: Situation, move: Move): Fields {
  const { elementInstanceKey, elementId } = termination(situation, move);
  const source = { sourceElementInstanceKey: elementInstanceKey, sourceElementId: elementId };
  const ancestorScopeType = situation.dice.oneOf([
    undefined,
    undefined,
    'inferred',
    'sourceParent',
    'direct',
  ]);
  const ancestorElementInstanceKey =
    ancestorScopeType === 'direct' ? drawAncestorKey(situation, move) : undefined;
  return {
    ...source,
    sourceElementInstruction: { ...source, sourceType: undefined },
    targetElementId: move.targetElementId,
    variableInstructions: drawVariableInstructions(situation, move),
    ancestorScopeInstruction: ancestorScopeType && { ancestorScopeType, ancestorElementInstanceKey },
    ancestorElementInstanceKey,
    inferAncestorScopeFromSourceHierarchy: ancestorScopeType === 'inferred' || undefined,
    useSourceParentKeyAsAncestorScopeKey: ancestorScopeType === 'sourceParent' || undefined,
  };
}

function drawAncestorKey(situation: Situation, { instance }: Move): string {
  const scopes = situation
    .elementInstancesOf(instance)
    .filter(({ value }) => /PROCESS|BODY/.test(value.bpmnElementType));
  return situation.placeholderOfInstance(situation.dice.oneOf([instance, ...scopes]));
}

function drawVariableInstructions(
  { dice }: Situation,
  { targetElementId }: Move,
): readonly Fields[] | undefined {
  if (!dice.chance(0.25)) return undefined;
  return [{ variables: drawVariables(dice, 0.4), scopeId: dice.oneOf([undefined, targetElementId]) }];
}

function moveInBatch(situation: Situation): Fields | undefined {
  const move = drawMove(situation, situation.dice.anyOf(situation.processInstances));
  return (
    move && {
      filter: drawFilter(situation, move.instance),
      moveInstructions: [
        { sourceElementId: move.source.value.elementId, targetElementId: move.targetElementId },
      ],
    }
  );
}
