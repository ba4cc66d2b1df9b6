/** The rows of published messages. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface MessageTables {
  readonly messageBusinessIds: MessageBusinessIdRow;
  readonly messages: MessageRow;
}

/** The business id of a message. A message without a business id has no row. */
export interface MessageBusinessIdRow {
  readonly message: number;
  readonly businessId: string;
}

export interface MessageRow {
  readonly key: number;
  readonly messageName: string;
  readonly correlationKey: string;
  readonly messageId: string;
  readonly tenantId: string;
  readonly publishedMs: number;
  readonly expiryMs: number;
  readonly rejection: string | null;
  /** The sender in the format of `senders.ts`, or null unless an authenticated user or client has sent the message. */
  readonly publisher: string | null;
  /** A JSON list of `MessageReceiver`, or null if there are no receivers. */
  receivers: string | null;
}

export const MESSAGES_TABLE: TableDescription<MessageRow> = {
  name: 'messages',
  fixed: [
    'messageName',
    'correlationKey',
    'messageId',
    'tenantId',
    'publishedMs',
    'expiryMs',
    'rejection',
    'publisher',
  ],
  changing: ['receivers'],
  // Drop a message's row from the cache once the message has receivers. Deleting a process instance updates the receivers
  // directly in the database, which would make a cached row stale.
  isFinished: ({ receivers }) => receivers !== null,
};
