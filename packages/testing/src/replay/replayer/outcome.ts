/** How the replay of one instance ends. */
import type { Key } from '@grevy/protocol';

/** An element of a definition, in the process instance that has reached it. */
export interface Place {
  readonly processDefinitionKey: Key;
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly elementId: string;
}

export interface Difference {
  readonly verdict: 'different';
  readonly place: Place;
  /** A description of the difference without values, so that instances with the same cause have the same summary. */
  readonly summary: string;
  readonly recorded: string;
  readonly replayed: string;
  readonly recordedNextId?: string | undefined;
  readonly replayedNextId?: string | undefined;
  /** The position of the record at which the difference appeared. */
  readonly position: number;
  readonly timestamp: number;
}

export interface NotCompared {
  readonly place: Place;
  readonly subject: string;
  readonly reason: string;
}

export type Outcome =
  | {
      readonly verdict: 'alike';
      readonly isRunning: boolean;
      readonly hasRecordedResults: boolean;
      readonly notCompared: readonly NotCompared[];
    }
  | Difference
  | { readonly verdict: 'not-repeated'; readonly reason: string };

/**
 * An instance cannot be replayed. The message gives the reason without keys, so that instances with the same reason are counted
 * together.
 */
export class NotRepeatable extends Error {
  override readonly name = 'NotRepeatable';
}
