/** A mistake that the contract reveals, with a path on which an instance meets it. */
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { Section } from '../exchanges.js';
import type { Mistake } from '../mistakes/mistake.js';
import { similarNames } from '../mistakes/similar-names.js';
import type { Position } from '../reaching-writes.js';
import type { Read } from '../scope.js';

export const NOUNS: ReadonlyMap<Section, string> = new Map([
  ['processes', 'process'],
  ['jobs', 'job type'],
  ['messages', 'message'],
  ['signals', 'signal'],
  ['userTasks', 'user task'],
]);

export interface Violation extends Pick<Mistake, 'kind' | 'place' | 'message' | 'isUnproven'> {
  readonly position?: Position | undefined;
  /** The variable whose writes the reported path must avoid. */
  readonly without?: string | undefined;
  /** The variable whose value is wrong, if it is a single one. */
  readonly variable?: string | undefined;
  readonly read?: Read;
}

/** Returns " Did you mean …?" with a similar name, or an empty string if there is none. */
export function suggestion(name: string, ...candidates: readonly { keys(): Iterable<string> }[]): string {
  const [meant] = similarNames(name, ...candidates);
  return meant === undefined ? '' : ` Did you mean '${meant.name}'?`;
}

/** Joins names for a message. A long list is shortened to its beginning and its end. */
export function listed(names: readonly string[], separator = ', '): string {
  const half = DATA_FLOW_LIMITS.maxListedNames / 2;
  return (names.length > 2 * half ? [...names.slice(0, half), '…', ...names.slice(-half)] : names).join(
    separator,
  );
}
