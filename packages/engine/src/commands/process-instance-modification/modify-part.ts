/**
 * One part of a modification that fits into no batch (ADR 271). The elements that are to be terminated are emptied first, and the
 * rest is an ordinary modification. If that has too many instructions, it is divided: activations, moves, and then terminations.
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
 * Caches the resolved instructions across parts. Resolving visits the whole instance, and stays valid while the instance is
 * suspended.
 */
const resolvedRequests = new WeakMap<Modification['value'], ResolvedInstructions>();

/**
 * Applies the next part of a modification. Returns the repair with the remaining instructions, or undefined after the last part.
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
 * Counts a deferred activation as a token on a sequence flow until the last part, so that its scope is neither terminated as
 * empty nor completed. If no flow leads to the element, it returns the key of the scope instead.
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
 * Returns the moves and terminations that remain, ignoring scopes that earlier parts have created. The terminations begin with
 * the sources of the moves, in the same order.
 */
function pendingInstructions(modification: Modification, repairKey: Key): ResolvedInstructions {
  const isPending = (key: Key) => key < repairKey && modification.state.elementInstances.has(key);
  const resolved = resolvedRequests.get(modification.value) ?? resolveInstructions(modification);
  resolvedRequests.set(modification.value, resolved);
  // Merged moves come before the move that activates their target, or else the next part would activate the target again. Inner
  // elements have higher keys, and are moved before their scopes.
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

/** Terminates the contents of the part's elements, except for other elements of the part. Returns false if the batch is full. */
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
