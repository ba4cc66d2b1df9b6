/**
 * Finds the conflicts between an instance's tokens and the target model of its migration (spec 30 §8.9).
 * Invariant: if no conflict is found, the migrated instance can still end, and it runs no element more often than a new instance
 * of the target would.
 */
import { type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import {
  hasActivatableType,
  isBehindEventBasedGateway,
} from '../../../behaviours/tokens/activatable-elements.js';
import { TOKEN_CONFLICT_REPORT } from '../../../limits.js';
import type { ElementPlan } from '../element-plan.js';
import { type Migration, targetIdOf } from '../migration.js';
import { lostCompensationsOf, newCompensationsOf } from './compensation-conflicts.js';
import { movedCompensationsOf } from './moved-compensations.js';
import { isInFlow, type ScopeTokens, scopeTokensOf, waitsAtJoin } from './scope-tokens.js';
import { type Progress, stepProgress } from './step-progress.js';
import { starvedFlows } from './stuck-joins.js';
import { tokenGraphOf } from './token-graph.js';
import { closure, type TokenNode } from './token-node.js';
import { unjoinedTokens } from './unjoined-tokens.js';

interface Conflict {
  readonly scope: ScopeTokens;
  readonly value: Pick<TokenConflictValue, 'kind' | 'elementId'> & Partial<TokenConflictValue>;
  /** The token that would have to be added (`missing`) or terminated (`surplus`) to resolve the conflict. */
  readonly missing?: TokenNode | undefined;
  readonly surplus?: TokenNode | undefined;
}

export function tokenConflictsOf(
  migration: Migration,
  elements: readonly ElementPlan[],
): readonly TokenConflictValue[] {
  const [source, target] = [tokenGraphOf(migration.source), tokenGraphOf(migration.target)];
  const lost = migration.reportsCompensations
    ? [...lostCompensationsOf(migration, elements), ...movedCompensationsOf(migration, elements)]
    : [];
  if (source === undefined || target === undefined)
    return withinLimit(migration, [tooLarge(migration), ...lost]);
  const scopes = scopeTokensOf(elements, source, target);
  const values = new Map<string, Conflict>();
  for (const conflict of conflictsIn(migration, scopes)) {
    values.set(JSON.stringify(conflict.value), conflict);
    if (values.size > TOKEN_CONFLICT_REPORT.conflicts) break;
  }
  const conflicts = [...values.values()];
  const modification = conflicts.every(({ scope }) => runsOnce(scope, elements))
    ? modificationFor(migration, scopes, conflicts)
    : undefined;
  return withinLimit(migration, [
    ...conflicts.map(({ value }) => tokenConflict.create({ ...value, ...modification })),
    ...lost,
    ...(migration.reportsCompensations ? newCompensationsOf(migration, elements, scopes) : []),
  ]);
}

function withinLimit(
  migration: Migration,
  conflicts: readonly TokenConflictValue[],
): readonly TokenConflictValue[] {
  const limit = TOKEN_CONFLICT_REPORT.conflicts;
  return conflicts.length > limit ? [...conflicts.slice(0, limit), tooLarge(migration)] : conflicts;
}

/** Creates the TOO_LARGE conflict, which a report shows in place of the conflicts that it has to leave out. */
export function tooLarge({ target }: Migration): TokenConflictValue {
  return tokenConflict.create({ kind: 'TOO_LARGE', elementId: target.id });
}

function* conflictsIn(migration: Migration, scopes: readonly ScopeTokens[]): Generator<Conflict> {
  const mapped = (id: string) => targetIdOf(migration, id);
  const progress = scopes.map((scope) => ({
    scope,
    before: new Map([...stepProgress(scope.source)].map(([id, each]) => [mapped(id) ?? '', each])),
    after: stepProgress(scope.target),
  }));
  // The elements that tokens have already passed are collected across all scopes, because the target model may have moved an
  // element into a different scope.
  const mayHaveRun = passedIn(progress.map(({ before }) => before));
  const countsAsRun = passedIn(progress.map(({ after }) => after));
  for (const { scope, before, after } of progress) {
    const starved = starvedFlows(scope, mapped);
    for (const flow of starved) {
      const [elementId = '', otherElementId = ''] = [flow.next[0]?.id, flow.previous[0]?.id];
      const missing = startOfBranch(flow, scope, mayHaveRun);
      yield { scope, value: { kind: 'STUCK_JOIN', elementId, otherElementId }, missing };
    }
    for (const { pair, isInARow, repeatedIds: all } of unjoinedTokens(scope)) {
      const [{ id: elementId }, second] = pair;
      const repeatedIds = all.slice(0, TOKEN_CONFLICT_REPORT.repeatedSteps);
      const surplus = isInARow && !waitsAtJoin(second) ? second : undefined;
      yield {
        scope,
        value: { kind: 'UNJOINED_TOKENS', elementId, otherElementId: second.id, repeatedIds },
        surplus,
      };
    }
    for (const [elementId, now] of after) {
      const isNewlyAhead =
        now !== 'passed' && before.get(elementId) !== 'pending' && before.get(elementId) !== now;
      if (isNewlyAhead && mayHaveRun.has(elementId))
        yield { scope, value: { kind: 'REPEATED_STEP', elementId } };
    }
    // Collect the steps before each joining gateway that can never fire. That gateway is already reported as a conflict, so these
    // steps are not reported as SKIPPED_STEP too.
    const covered = new Set([...closure(starved, 'earlier')].flatMap(({ stepIds }) => stepIds));
    for (const [elementId, was] of before) {
      const isLeftBehind =
        was === 'pending' && after.get(elementId) !== 'pending' && countsAsRun.has(elementId);
      if (isLeftBehind && !covered.has(elementId))
        yield { scope, value: { kind: 'SKIPPED_STEP', elementId } };
    }
  }
}

function passedIn(scopes: readonly ReadonlyMap<string, Progress>[]): ReadonlySet<string> {
  return new Set(
    scopes.flatMap((steps) => [...steps].flatMap(([id, each]) => (each === 'pending' ? [] : id))),
  );
}

/**
 * A parallel branch that leads to `flow` lacks a token. Returns the element at which to add one. It is the first element after
 * the branch's steps that may already have run, so that no work is repeated.
 */
function startOfBranch(
  flow: TokenNode,
  { target }: ScopeTokens,
  mayHaveRun: ReadonlySet<string>,
): TokenNode | undefined {
  const tokens = target.tokens.filter(isInFlow);
  const branch = [...closure([flow], 'earlier')].filter((node) =>
    tokens.every(({ concurrent }) => concurrent.has(node)),
  );
  const done = closure(
    branch.filter(({ stepIds }) => stepIds.some((id) => mayHaveRun.has(id))),
    'earlier',
  );
  const starts = branch.filter((node) => !done.has(node) && canBeActivated(node));
  const notFirst = closure(
    starts.flatMap(({ later }) => later),
    'later',
  );
  return starts.find((node) => !notFirst.has(node));
}

function canBeActivated({ element, gateway, previous }: TokenNode): boolean {
  const isJoin = gateway !== undefined && previous.length > 1;
  return hasActivatableType(element) && !isBehindEventBasedGateway(element) && !isJoin;
}

/**
 * Whether the scope and each enclosing scope have only one active instance. Otherwise, a modification that names an element by
 * its id would be ambiguous.
 */
function runsOnce({ target }: ScopeTokens, elements: readonly ElementPlan[]): boolean {
  for (let { scope } = target; scope.elementType !== 'PROCESS'; scope = scope.flowScope)
    if (elements.filter((plan) => plan.target === scope).length > 1) return false;
  return true;
}

/**
 * Proposes a modification that adds the missing tokens and ends the surplus ones. Returns undefined if conflicts would remain.
 */
function modificationFor(
  migration: Migration,
  scopes: readonly ScopeTokens[],
  conflicts: readonly Conflict[],
): Pick<TokenConflictValue, 'activateIds' | 'terminateIds'> | undefined {
  const nodesOf = (some: readonly Conflict[], role: 'missing' | 'surplus') => [
    ...new Set(some.flatMap((conflict) => conflict[role] ?? [])),
  ];
  const [missing, surplus] = [nodesOf(conflicts, 'missing'), nodesOf(conflicts, 'surplus')];
  if (missing.length + surplus.length === 0) return undefined;
  const modified = scopes.map((scope): ScopeTokens => {
    const added = nodesOf(
      conflicts.filter((conflict) => conflict.scope === scope),
      'missing',
    );
    const tokens = [...scope.target.tokens.filter((node) => !surplus.includes(node)), ...added];
    return { ...scope, target: { ...scope.target, tokens } };
  });
  if (conflictsIn(migration, modified).next().done !== true) return undefined;
  return { activateIds: missing.map(({ id }) => id), terminateIds: surplus.map(({ id }) => id) };
}
