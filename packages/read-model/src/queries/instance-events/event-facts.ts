/** What the source of an event knows of it. Its place and its variables are then read for the whole page at once. */
import type { Actor, InstanceEvent } from '@grevy/api';

/** The values of an instance that belong to an event. `after` and `before` are positions. */
export type Writes =
  | { readonly by: 'job'; readonly job: number }
  | { readonly by: 'hand' | 'sender' | 'signal'; readonly after: number; readonly before: number }
  | { readonly by: 'message'; readonly name: string; readonly after: number; readonly before: number };

export interface EventFacts {
  readonly kind: InstanceEvent['kind'];
  readonly elementInstance?: number | null | undefined;
  /** Replaces the element of the element instance, as a boundary event does that has received a message. */
  readonly element?: number | null | undefined;
  readonly process?: { readonly name: string; readonly version: number } | undefined;
  readonly actor?: Actor | null | undefined;
  readonly isBatchOperation?: boolean;
  readonly assignee?: string | null;
  readonly messageName?: string;
  readonly errorCode?: string | null;
  readonly text?: string | null;
  readonly failures?: number | undefined;
  readonly writes?: Writes | undefined;
}
