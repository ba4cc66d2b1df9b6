/**
 * The fields of an instance's timeline event that come directly from its source row. The event's place in the process and its
 * variables are read afterwards, for the whole page at once.
 */
import type { Actor, InstanceEvent } from '@grevy/api';

export interface EventFacts {
  readonly kind: InstanceEvent['kind'];
  readonly elementInstance?: number | null | undefined;
  /** The element to show instead of the element instance's own, such as the boundary event that has received a message. */
  readonly element?: number | null | undefined;
  readonly process?: { readonly name: string; readonly version: number } | undefined;
  readonly actor?: Actor | null | undefined;
  readonly isBatchOperation?: boolean;
  readonly assignee?: string | null;
  readonly messageName?: string;
  readonly errorCode?: string | null;
  readonly text?: string | null;
  readonly failures?: number | undefined;
  readonly signalName?: string;
  /** The key of the message or the signal, by which its sender is found. */
  readonly sent?: number;
  readonly targets?: InstanceEvent['targets'];
  readonly restart?: InstanceEvent['restart'];
}
