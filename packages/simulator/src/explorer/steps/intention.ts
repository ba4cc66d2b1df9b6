/**
 * An intention is a goal of a client, such as completing a job. It sets the fields that must fit the current state, because
 * purely random requests would rarely succeed.
 */
import type { Situation } from './situation.js';

export type Decided = null | boolean | number | string | readonly Decided[] | Fields;

/**
 * The fields of a request by name, in the spellings of both APIs. Each operation uses those that its schema has. An undefined
 * field is omitted from the request, and a field that is not listed gets a random value.
 */
export interface Fields {
  readonly [name: string]: Decided | undefined;
}

export interface Intention {
  /** Matches the names of the operations that serve the intention. */
  readonly operations: RegExp;
  /**
   * The relative probability that the next step is generated from this intention. With 0, the intention is used only to fill in
   * the request when one of its operations was picked at random.
   */
  readonly weight: number;
  /** Whether this kind of step is enabled for every random seed, because process instances would make no progress without it. */
  readonly isEssential?: true;
  /** Generates the fields of a request, or returns undefined if the current state offers no target. */
  draw(situation: Situation): Fields | undefined;
}
