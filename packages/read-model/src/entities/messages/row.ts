/** The rows of published messages. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface MessageTables {
  readonly messageBusinessIds: MessageBusinessIdRow;
  readonly messages: MessageRow;
}

/** Only a message with a business id has this row. */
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
  // A row with receivers is not cached, because the deletion of an instance changes the receivers directly in the file.
  isFinished: ({ receivers }) => receivers !== null,
};
