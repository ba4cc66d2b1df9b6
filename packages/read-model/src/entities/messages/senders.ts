/**
 * Records who has sent a message or a signal. The sender is stored as text, such as `USER:ada`, instead of as an id in the table
 * `actors`. An older release would not know about that reference, so it would consider the actor unused and reassign its id.
 */
import type { Actor } from '@grevy/api';
import type { AnyRecord } from '@grevy/protocol';

/** Remembers the sender of each command until its result arrives, because the result records do not name the sender. */
export class CommandSenders {
  /** The sender of each message or signal, by the log position of its command. */
  readonly #senders = new Map<number, string>();

  remember({ position, sender, sourceRecordPosition }: AnyRecord): void {
    if (sender !== undefined && sender.name !== '' && sourceRecordPosition <= 0)
      this.#senders.set(position, `${sender.kind === 'user' ? 'USER' : 'CLIENT'}:${sender.name}`);
  }

  /**
   * Returns the client that sent this message or signal. One client command can lead to several messages or signals, but only the
   * first comes from the client. The later ones are sent by processes that the command has advanced, so the result for them is
   * null.
   */
  take({ sourceRecordPosition }: AnyRecord): string | null {
    const sender = this.#senders.get(sourceRecordPosition) ?? null;
    for (const position of this.#senders.keys()) {
      if (position > sourceRecordPosition) break;
      this.#senders.delete(position);
    }
    return sender;
  }
}

export function senderIn(column: string | null): Actor | null {
  if (column === null) return null;
  return {
    kind: column.startsWith('USER:') ? 'USER' : 'CLIENT',
    name: column.slice(column.indexOf(':') + 1),
  };
}
