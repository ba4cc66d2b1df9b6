/** Turns moves, and terminations by element id, into activations and terminations of instances (spec 30 §9). */
import type { ExecutableProcess } from '@grevy/bpmn';
import {
  type ActivateInstruction,
  type Key,
  type MoveInstruction,
  type TerminateInstruction,
  type ValueOf,
} from '@grevy/protocol';
import { flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';

export interface Modification {
  readonly state: EngineState;
  readonly process: ExecutableProcess;
  readonly value: ValueOf<'PROCESS_INSTANCE_MODIFICATION'>;
}

/** The move of one token. A move instruction resolves to one `Move` for each of its source instances. */
export interface Move {
  readonly source: ElementInstance;
  readonly activation: ActivateInstruction;
  /**
   * Whether another token of the same multi-instance activity is already being moved out of it. The target is activated only once
   * for all of them.
   */
  readonly isMerged: boolean;
}

export interface ResolvedInstructions {
  readonly moves: readonly Move[];
  /** All terminations by element instance key, including the sources of the moves. */
  readonly terminations: readonly TerminateInstruction[];
}

/**
 * Resolves the instructions to element instances. Sources and elements that do not exist are ignored here; the rules reject them.
 */
export function resolveInstructions(modification: Modification): ResolvedInstructions {
  const { state, value } = modification;
  const byElementId = activeInstancesOfNamedElements(modification);
  const moves = value.moveInstructions.flatMap((instruction) => {
    const byKey = state.elementInstances.get(instruction.sourceElementInstanceKey);
    const sources = byKey === undefined ? (byElementId.get(instruction.sourceElementId) ?? []) : [byKey];
    const leftKeys = new Set<Key>();
    return sources.map((source): Move => {
      const leftKey = outermostBodyLeft(modification, instruction, source) ?? source.key;
      const isMerged = leftKeys.has(leftKey);
      leftKeys.add(leftKey);
      const activation = activationOf(instruction, ancestorKeyOf(modification, instruction, source));
      return { source, activation, isMerged };
    });
  });
  const keys = value.terminateInstructions.flatMap(({ elementInstanceKey, elementId }) =>
    elementId === '' ? [elementInstanceKey] : (byElementId.get(elementId) ?? []).map(({ key }) => key),
  );
  const terminated = [...keys, ...moves.map(({ source }) => source.key)];
  return {
    moves,
    terminations: terminated.map((elementInstanceKey) => ({ elementInstanceKey, elementId: '' })),
  };
}

export function activationOf(move: MoveInstruction, ancestorScopeKey: Key): ActivateInstruction {
  const { targetElementId: elementId, variableInstructions } = move;
  return { elementId, ancestorScopeKey, variableInstructions, ancestorScopeKeys: [] };
}

/**
 * Collects the active instances of each named element. A multi-instance activity counts as its body; called processes are not
 * searched.
 */
function activeInstancesOfNamedElements({
  state,
  value,
}: Modification): ReadonlyMap<string, ElementInstance[]> {
  const ids = [
    ...value.terminateInstructions.map(({ elementId }) => elementId),
    ...value.moveInstructions.map(({ sourceElementId }) => sourceElementId),
  ];
  const found = new Map(ids.filter((id) => id !== '').map((id): [string, ElementInstance[]] => [id, []]));
  const visit = (instance: ElementInstance, isInnerInstance: boolean): void => {
    if (!isInnerInstance) found.get(instance.value.elementId)?.push(instance);
    const isBody = instance.value.bpmnElementType === 'MULTI_INSTANCE_BODY';
    for (const child of state.childrenOf(instance.key)) visit(child, isBody);
  };
  if (found.size > 0) visit(state.instanceOf(value.processInstanceKey), false);
  return found;
}

function ancestorKeyOf(modification: Modification, move: MoveInstruction, source: ElementInstance): Key {
  if (move.useSourceParentKeyAsAncestorScopeKey) return source.value.flowScopeKey;
  if (!move.inferAncestorScopeFromSourceHierarchy) return move.ancestorScopeKey;
  return (scopesLeft(modification, move, source).at(-1) ?? source).value.flowScopeKey;
}

/**
 * Returns the outermost multi-instance body that a move leaves. One token entered that body, so all moves out of it merge into
 * one.
 */
function outermostBodyLeft(
  modification: Modification,
  move: MoveInstruction,
  source: ElementInstance,
): Key | undefined {
  return scopesLeft(modification, move, source).findLast(
    ({ value }) => value.bpmnElementType === 'MULTI_INSTANCE_BODY',
  )?.key;
}

/**
 * Returns the enclosing scope instances that a moved token leaves, innermost first. It leaves a scope that does not contain the
 * target element, or that is terminating.
 */
function scopesLeft(
  { state, process }: Modification,
  move: MoveInstruction,
  source: ElementInstance,
): readonly ElementInstance[] {
  const target = process.elementsById.get(move.targetElementId);
  const enclosing: readonly unknown[] = target === undefined ? [] : flowScopesOf(target);
  const left: ElementInstance[] = [];
  let scope = state.elementInstances.get(source.value.flowScopeKey);
  const isLeft = (each: ElementInstance) =>
    each.value.bpmnElementType !== 'PROCESS' &&
    (isTerminating(each) || !enclosing.includes(state.modelElement(each.value)));
  while (scope !== undefined && isLeft(scope)) {
    left.push(scope);
    scope = state.elementInstances.get(scope.value.flowScopeKey);
  }
  return left;
}
