/** Compares the tokens of scope instances before and after a migration or a move (spec 30 §8.9, §9.2). */
import { type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import type { ExecutableProcess } from '@grevy/bpmn';
import {
  hasActivatableType,
  isBehindEventBasedGateway,
} from '../../../behaviours/tokens/activatable-elements.js';
import { TOKEN_CONFLICT_REPORT } from '../../../limits.js';
import { isInFlow, type ScopeTokens, waitsAtJoin } from './scope-tokens.js';
import { type Progress, stepProgress } from './step-progress.js';
import { starvedFlows } from './stuck-joins.js';
import { closure, type TokenNode } from './token-node.js';
import { unjoinedTokens } from './unjoined-tokens.js';

export interface Conflict {
  readonly scope: ScopeTokens;
  readonly value: Pick<TokenConflictValue, 'kind' | 'elementId'> & Partial<TokenConflictValue>;
  /** The token that would have to be added (`missing`) or terminated (`surplus`) to resolve the conflict. */
  readonly missing?: TokenNode | undefined;
  readonly surplus?: TokenNode | undefined;
}

/**
 * Yields the conflicts of all scope instances.
 * @param mapped returns the ID that an element of the source has in the target
 */
export function* conflictsIn(
  scopes: readonly ScopeTokens[],
  mapped: (id: string) => string | undefined,
): Generator<Conflict> {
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

/** Returns the distinct conflicts. It stops at the first one that a report has no capacity for. */
export function distinctConflicts(conflicts: Iterable<Conflict>): readonly Conflict[] {
  const values = new Map<string, Conflict>();
  for (const conflict of conflicts) {
    values.set(JSON.stringify(conflict.value), conflict);
    if (values.size > TOKEN_CONFLICT_REPORT.conflicts) break;
  }
  return [...values.values()];
}

export function withinLimit(
  process: ExecutableProcess,
  conflicts: readonly TokenConflictValue[],
): readonly TokenConflictValue[] {
  const limit = TOKEN_CONFLICT_REPORT.conflicts;
  return conflicts.length > limit ? [...conflicts.slice(0, limit), tooLarge(process)] : conflicts;
}

/** Creates the TOO_LARGE conflict, which a report shows in place of the conflicts that it has to leave out. */
export function tooLarge({ id }: ExecutableProcess): TokenConflictValue {
  return tokenConflict.create({ kind: 'TOO_LARGE', elementId: id });
}
