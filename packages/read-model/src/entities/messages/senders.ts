/**
 * The sender of a message or a signal is stored as text, such as `USER:ada`. An id in `actors` would not do, because an older
 * release would take that actor for unused, and give its id to somebody else.
 */
import type { Actor } from '@grevy/api';
import type { AnyRecord } from '@grevy/protocol';

/** Keeps the senders of commands until their results, which do not name them. */
export class CommandSenders {
  /** By the position of the command. */
  readonly #senders = new Map<number, string>();

  remember({ position, sender, sourceRecordPosition }: AnyRecord): void {
    if (sender !== undefined && sender.name !== '' && sourceRecordPosition <= 0)
      this.#senders.set(position, `${sender.kind === 'user' ? 'USER' : 'CLIENT'}:${sender.name}`);
  }

  /** Only the first result of a command gets its sender. The further messages and signals of that batch are those of processes. */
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
