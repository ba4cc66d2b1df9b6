/**
 * Defines a violation of the project's contract, and helpers that word its error message. The contract declares the variables of
 * processes, jobs and messages.
 */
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
  /**
   * The name of the missing variable. The violation is reported with an example path through the process, and that path must
   * avoid every element that writes this variable.
   */
  readonly without?: string | undefined;
  /** The name of the variable that has the wrong value, if the violation concerns a single variable. */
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
