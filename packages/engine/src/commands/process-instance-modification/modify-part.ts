/**
 * Applies a modification that is too large for one batch, in several parts (ADR 271). The first parts terminate the children of
 * the elements that are to be terminated. The instructions follow, over several batches if necessary: activations, then moves,
 * then terminations.
 */
import type {
  ActivateInstruction,
  Key,
  ProcessInstanceRepairValue as Repair,
  ValueOf,
} from '@grevy/protocol';
import { innerInstances, terminateDirectly } from '../../behaviours/tokens/direct-termination.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf, contextOfInstance } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { isPartFull, referenceTo } from '../process-instance-repair/repair.js';
import { applyModification } from './modify.js';
import { type Modification, type ResolvedInstructions, resolveInstructions } from './resolve-instructions.js';

/**
 * Caches the resolved instructions between the batches of a large modification, because resolving them visits the whole process
 * instance. The result stays valid while the instance is suspended.
 */
const resolvedRequests = new WeakMap<Modification['value'], ResolvedInstructions>();

/**
 * Applies the next part of a large modification. Returns its progress record (`Repair`) with the remaining instructions, or
 * undefined after the last part.
 */
export function modifyPart(
  processing: Processing,
  repairKey: Key,
  repair: Repair,
  value: ValueOf<'PROCESS_INSTANCE_MODIFICATION'>,
): Repair | undefined {
  const { state } = processing;
  const { processInstanceKey: key, partSize } = repair;
  const root = contextOf(processing, ELEMENTS, key, state.instanceOf(key).value);
  const pending = pendingInstructions({ state, process: root.process, value }, repairKey);
  const activateInstructions = value.activateInstructions.slice(0, partSize);
  const count = partSize - activateInstructions.length;
  const part = { moves: pending.moves.slice(0, count), terminations: pending.terminations.slice(0, count) };
  if (!emptyTerminated(root, repair, part)) return repair;

  const laterScopeKeys = pending.moves.slice(count).map(({ activation }) => activation.ancestorScopeKey);
  const activated = applyModification(
    { ...root, element: root.process },
    { ...value, activateInstructions, moveInstructions: [] },
    part,
    [...repair.keptScopeKeys, ...laterScopeKeys],
  );
  const uncounted = activated.flatMap((instruction) => countToken(root, instruction));
  const isLast = value.activateInstructions.length + pending.terminations.length <= partSize;
  if (isLast || !state.elementInstances.has(key)) return undefined;
  if (activateInstructions.length + uncounted.length === 0) return repair;
  const rest = { ...value, activateInstructions: value.activateInstructions.slice(partSize) };
  const keptScopeKeys = [...new Set([...repair.keptScopeKeys, ...uncounted])];
  return { ...repair, keptScopeKeys, request: { type: 'PROCESS_INSTANCE_MODIFICATION', value: rest } };
}

/**
 * Keeps a scope from completing while one of its elements still has to be activated by a later batch of the modification. It does
 * so by counting a token on a sequence flow into that element. If the element has no incoming flow, the scope's key is returned,
 * and the caller must keep the scope from completing.
 */
function countToken(
  { processing, process, key }: ElementContext,
  instruction: ActivateInstruction,
): readonly Key[] {
  const element = process.elementsById.get(instruction.elementId);
  const scopeKey = instruction.ancestorScopeKeys.at(-1) ?? key;
  // The token is already counted if the process has an inclusive join, or if the instruction names a sequence flow.
  if (process.hasInclusiveJoin || element === undefined || element.elementType === 'SEQUENCE_FLOW') return [];
  if (element.incoming.length === 0) return [scopeKey];
  processing.event('PROCESS_INSTANCE_REPAIR', 'TOKEN_COUNTED', scopeKey, referenceTo(key));
  return [];
}

/**
 * Returns the moves and terminations that remain of a modification that is applied in several parts. Element instances that an
 * earlier part has created are ignored. The terminations begin with the moves' source elements, in the same order as the moves.
 */
function pendingInstructions(modification: Modification, repairKey: Key): ResolvedInstructions {
  const isPending = (key: Key) => key < repairKey && modification.state.elementInstances.has(key);
  const resolved = resolvedRequests.get(modification.value) ?? resolveInstructions(modification);
  resolvedRequests.set(modification.value, resolved);
  // Several moves may share one activation of their target. The move that performs it is sorted last, so that a later batch of
  // the modification does not activate the target again. Otherwise higher keys come first, so that inner elements move before
  // their scopes.
  const moves = resolved.moves
    .filter(({ source }) => isPending(source.key))
    .sort((a, b) => Number(b.isMerged) - Number(a.isMerged) || b.source.key - a.source.key);
  const keys = new Set(moves.map(({ source }) => source.key));
  for (const { elementInstanceKey } of resolved.terminations)
    if (isPending(elementInstanceKey)) keys.add(elementInstanceKey);
  return {
    moves,
    terminations: [...keys].map((elementInstanceKey) => ({ elementInstanceKey, elementId: '' })),
  };
}

/**
 * Terminates the descendants of the elements that a large modification is going to terminate. Descendants with a termination
 * instruction of their own are left for that instruction. Returns false if the record batch is full.
 */
function emptyTerminated(
  root: ElementContext,
  repair: Repair,
  { terminations }: ResolvedInstructions,
): boolean {
  const { processing } = root;
  const { state } = processing;
  const named = terminations.map(({ elementInstanceKey }) => state.instanceOf(elementInstanceKey));
  const spared = new Set<Key>();
  for (const instance of named) {
    for (let outer: typeof instance | undefined = instance; outer !== undefined && !spared.has(outer.key);) {
      spared.add(outer.key);
      outer = state.elementInstances.get(
        state.parentScopeOf(outer.key) ?? outer.value.parentElementInstanceKey,
      );
    }
  }
  let terminated = 0;
  const pausesAfterElement = () => isPartFull(processing, repair, ++terminated);
  const empty = (scope: ElementContext): boolean => {
    for (const instance of innerInstances(scope)) {
      const inner = contextOfInstance(scope, instance);
      if (spared.has(inner.key)) {
        if (!empty(inner)) return false;
        continue;
      }
      terminateDirectly(inner, { callsListeners: false, pausesAfterElement });
      if (pausesAfterElement()) return false;
    }
    return true;
  };
  return named.every((instance) => empty(contextOfInstance(root, instance)));
}
