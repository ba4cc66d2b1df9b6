/**
 * Runs the migration's check of tokens for a move (spec 30 §9.2). Source and target are the same model, and the tokens differ.
 * Invariant: without a conflict, the instance can still end, and only the steps between a move's two ends are repeated or skipped.
 * Of a loop's rows, only those that are running are among these steps.
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import { type ActivateInstruction, type Key, type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import { flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { countTokens } from '../../state/taken-sequence-flows.js';
import { isOpenScope } from '../process-instance-migration/migration.js';
import {
  conflictsIn,
  distinctConflicts,
  tooLarge,
  withinLimit,
} from '../process-instance-migration/token-conflicts/scope-conflicts.js';
import {
  isInFlow,
  type Marking,
  SCOPES_WITH_FLOWS,
  type ScopeTokens,
} from '../process-instance-migration/token-conflicts/scope-tokens.js';
import { type TokenGraph, tokenGraphOf } from '../process-instance-migration/token-conflicts/token-graph.js';
import { courseOf, intendedBy } from './intended-steps.js';
import { loopConflictsOf, touchedWorkOf } from './loop-conflicts.js';

/** The tokens of one scope instance. */
interface Tokens {
  readonly scope: ExecutableElement;
  readonly ids: string[];
  /** Whether a further token is between two elements, so that its place is unknown. */
  readonly hasMovingToken: boolean;
}

/**
 * Applies a modification, and returns the conflicts that it has caused.
 * @param terminated the element instances of this process instance that the modification terminates
 * @param apply returns the activate instructions of MODIFIED
 */
export function conflictsOfMove(
  root: ElementContext<ExecutableProcess>,
  terminated: readonly ElementInstance[],
  targetIds: ReadonlySet<string>,
  apply: () => readonly ActivateInstruction[],
): readonly TokenConflictValue[] {
  const { process } = root;
  const ends = { sourceIds: new Set(terminated.map(({ value }) => value.elementId)), targetIds };
  const scopeIds = new Set(
    [...ends.sourceIds, ...ends.targetIds].flatMap((id) => {
      const element = process.elementsById.get(id);
      return element === undefined ? [] : flowScopesOf(element).map((scope) => scope.id);
    }),
  );
  const before = tokensByScope(root, scopeIds);
  const touched = touchedWorkOf(root, terminated);
  const { skipNotes } = root.processing.state.instanceOf(root.key);
  const activated = apply();
  const after = tokensByScope(root, scopeIds);
  // The targets are activated by later commands. The state already has their tokens if the process has an inclusive join, and
  // otherwise only those on the flows into a gateway.
  for (const { elementId, ancestorScopeKeys } of process.hasInclusiveJoin ? [] : activated) {
    const type = process.elementsById.get(elementId)?.elementType;
    if (type !== 'SEQUENCE_FLOW' && type !== 'PARALLEL_GATEWAY')
      after.get(ancestorScopeKeys.at(-1) ?? root.key)?.ids.push(elementId);
  }
  const changed = changedScopes(before, after);
  if (
    [changed, touched.loops, touched.keptResults, touched.compensableScopes, skipNotes].every(
      ({ length }) => length === 0,
    )
  )
    return [];
  const graph = tokenGraphOf(process);
  if (graph === undefined) return [tooLarge(process)];

  const conflictsBetween = (pairs: readonly (readonly [Tokens, Tokens])[]) =>
    conflictsIn(
      pairs.map(([source, target]) => scopeTokensOf(graph, source, target)),
      (id) => id,
    );
  const existing = new Set(
    conflictsBetween(changed.map(([source]) => [source, source])).map(({ value }) => JSON.stringify(value)),
  );
  const isIntended = intendedBy(graph, ends);
  const caused = conflictsBetween(changed).filter(
    ({ value }) => !existing.has(JSON.stringify(value)) && !isIntended(value),
  );
  const moving = new Set(changed.flatMap(([{ scope, hasMovingToken }]) => (hasMovingToken ? scope.id : [])));
  return withinLimit(process, [
    ...loopConflictsOf(root, touched, activated, courseOf(graph, ends)),
    ...distinctConflicts(caused).map(({ value }) => tokenConflict.create(value)),
    ...[...moving].map((elementId) => tokenConflict.create({ kind: 'MOVING_TOKEN', elementId })),
  ]);
}

/** Reads the tokens of the instances of the given scopes. */
function tokensByScope(
  { processing: { state }, key }: ElementContext,
  scopeIds: ReadonlySet<string>,
): ReadonlyMap<Key, Tokens> {
  const found = new Map<Key, Tokens>();
  const instances = state.elementInstances.has(key) ? [state.instanceOf(key)] : [];
  for (const instance of instances) {
    const children = [...state.childrenOf(instance.key)];
    for (const child of children) if (scopeIds.has(child.value.elementId)) instances.push(child);
    const scope = state.modelElement(instance.value);
    if (!SCOPES_WITH_FLOWS.includes(scope.elementType)) continue;
    const { takenSequenceFlows, approachedElementIds, activeSequenceFlows } = instance;
    const waiting = takenSequenceFlows.flatMap(({ sequenceFlowId: id, count }) =>
      count > 1 ? [id, id] : id,
    );
    const isOpen = isOpenScope(instance);
    found.set(instance.key, {
      scope,
      ids: [
        ...children.map(({ value }) => value.elementId),
        ...(isOpen ? [...waiting, ...approachedElementIds] : []),
      ],
      hasMovingToken:
        isOpen && activeSequenceFlows > countTokens(takenSequenceFlows) + approachedElementIds.length,
    });
  }
  return found;
}

/** Pairs the tokens of each scope instance that has changed. Equal changes, as in the items of a loop, are listed once. */
function changedScopes(
  before: ReadonlyMap<Key, Tokens>,
  after: ReadonlyMap<Key, Tokens>,
): readonly (readonly [Tokens, Tokens])[] {
  const changes = new Map<string, readonly [Tokens, Tokens]>();
  for (const [key, { scope }] of new Map([...before, ...after])) {
    const none: Tokens = { scope, ids: [], hasMovingToken: false };
    const [source, target] = [before.get(key) ?? none, after.get(key) ?? none];
    const [from, to] = [source, target].map(({ ids }) => ids.toSorted().join());
    if (from !== to) changes.set([scope.id, from, to, source.hasMovingToken].join(' '), [source, target]);
  }
  return [...changes.values()];
}

function scopeTokensOf(graph: TokenGraph, before: Tokens, after: Tokens): ScopeTokens {
  // Two tokens at one element show every conflict that more of them would have.
  const markingOf = ({ scope, ids }: Tokens): Marking => {
    const distinct = ids.toSorted().filter((id, index, all) => all[index - 2] !== id);
    return { graph, scope, stage: 'open', tokens: distinct.flatMap((id) => graph.get(id) ?? []) };
  };
  const [source, target] = [markingOf(before), markingOf(after)];
  const left = source.tokens.find((node) => isInFlow(node) && !target.tokens.includes(node));
  const sourceIds = target.tokens.map(
    (node) => [node.id, (source.tokens.includes(node) ? node : left)?.id ?? ''] as const,
  );
  return { source, target, sourceIds: new Map(sourceIds) };
}
