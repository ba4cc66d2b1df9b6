/** What the source of an event knows of it. Its place and its variables are then read for the whole page at once. */
import type { Actor, InstanceEvent } from '@grevy/api';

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
  readonly signalName?: string;
  /** The key of the message or the signal, by which its sender is found. */
  readonly sent?: number;
  readonly targets?: InstanceEvent['targets'];
  readonly restart?: InstanceEvent['restart'];
}
