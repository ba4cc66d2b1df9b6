/** An intention is something that a client wants to achieve. Requests of random fields alone would rarely succeed. */
import type { Situation } from './situation.js';

export type Decided = null | boolean | number | string | readonly Decided[] | Fields;

/**
 * Fields of a request by name, in the spellings of both APIs; each operation takes those that its schema has. A field that is
 * undefined is left out of the request, and one that is not mentioned is drawn from the schema.
 */
export interface Fields {
  readonly [name: string]: Decided | undefined;
}

export interface Intention {
  /** Matches the names of the operations that serve the intention. */
  readonly operations: RegExp;
  /** With 0, the operations are drawn only as often as any other operation. */
  readonly weight: number;
  /** Whether every seed enables it, because instances would not advance otherwise. */
  readonly isEssential?: true;
  /** @returns undefined if nothing in the situation fits */
  draw(situation: Situation): Fields | undefined;
}
