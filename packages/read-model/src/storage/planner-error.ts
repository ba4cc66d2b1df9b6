/**
 * Works around a fault of SQLite 3.53. When the planner serves a branch of an OR from a partial index such as `WHERE state = 0`,
 * and that branch has another condition on `state`, the statement can fail to compile. Users' filters can have any such shape.
 */
import { messageOf } from '@grevy/protocol/message-of';

const LITERAL_OR_DISJUNCTION = /'[^']*'|"[^"]*"|\bOR\b/g;

export function isPlannerError(error: unknown): boolean {
  return messageOf(error) === 'internal query planner error';
}

/**
 * Keeps SQLite from using its multi-index OR optimization, by rewriting each `OR` to `OR +0 OR`. The extra branch is always
 * false, so the result is the same. It has no index, which rules out the optimization.
 */
export function withoutMultiIndexOr(sql: string): string {
  return sql.replaceAll(LITERAL_OR_DISJUNCTION, (token) => (token === 'OR' ? 'OR +0 OR' : token));
}
