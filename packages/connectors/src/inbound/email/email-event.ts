/** The event that an e-mail becomes (spec 34 §4.6). */
import { createHash } from 'node:crypto';
import PostalMime from 'postal-mime';
import type { JsonObject } from '@grevy/client';
import { REPEATABLE_ID_PREFIX } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { ConnectorInputError } from '../../errors.js';
import type { Documents, NewDocument } from '../../gateway/documents.js';
import { MAX_EMAIL_ATTACHMENTS } from '../../limits.js';
import { draftOf } from '../draft-documents.js';
import { RESULT_TOO_LARGE } from '../event-reader.js';

export interface ReceivedEmail {
  readonly source: Buffer;
  /** When the mail server received the e-mail. */
  readonly receivedAt: Date;
}

/**
 * Converts an e-mail to an event. The attachments are not stored yet, so the event has only draft references to them.
 * @throws ConnectorInputError if the e-mail cannot be read
 */
export async function eventOfEmail({
  source,
  receivedAt,
}: ReceivedEmail): Promise<{ readonly event: JsonObject; readonly attachments: readonly NewDocument[] }> {
  const email = await PostalMime.parse(source).catch((cause: unknown) => {
    throw new ConnectorInputError(`The e-mail cannot be read: ${messageOf(cause)}`, { cause });
  });
  if (email.attachments.length > MAX_EMAIL_ATTACHMENTS) {
    throw new ConnectorInputError(
      `The e-mail has more than ${MAX_EMAIL_ATTACHMENTS} attachments (MAX_EMAIL_ATTACHMENTS).`,
      { code: RESULT_TOO_LARGE },
    );
  }
  const attachments = email.attachments.map(({ content, mimeType, filename }) => ({
    content: content instanceof ArrayBuffer ? new Uint8Array(content) : content,
    contentType: mimeType,
    fileName: textOf(filename) ?? 'attachment',
  }));
  const event = {
    messageId: email.messageId ?? null,
    fromAddress: email.from?.address ?? null,
    subject: textOf(email.subject),
    size: source.length,
    plainTextBody: textOf(email.text),
    htmlBody: textOf(email.html),
    headers: email.headers.map(({ originalKey, value }) => ({ key: originalKey, value: textOf(value) })),
    attachments: attachments.map(draftOf),
    receivedDateTime: receivedAt.toISOString(),
  };
  return { event, attachments };
}

/**
 * Stores an e-mail's attachments as documents. The same e-mail can be read several times, after a crash or by several connector
 * runtimes. The document ids are therefore deterministic, so that each attachment is stored once.
 * @param identity identifies the e-mail and its listener
 * @throws GatewayError
 */
export async function storeAttachments(
  attachments: readonly NewDocument[],
  identity: readonly string[],
  documents: Documents,
): Promise<JsonObject[]> {
  const references = [];
  for (const [index, attachment] of attachments.entries()) {
    const hash = createHash('sha256')
      .update(JSON.stringify([identity, index]))
      .update(attachment.content);
    const documentId = REPEATABLE_ID_PREFIX + hash.digest('hex').slice(0, 32);
    references.push(await documents.create({ ...attachment, documentId }));
  }
  return references;
}

const WINDOWS_1252 = decodeText(
  Uint8Array.from({ length: 256 }, (_, byte) => byte),
  'windows-1252',
);

/**
 * Repairs a text that the parser has decoded. The decoder of Node.js may read windows-1252 as ISO-8859-1, and the parser does not
 * report the charset. Repairing every text is safe, because the replaced control codes have no use in an e-mail.
 */
function textOf(parsed: string | null | undefined): string | null {
  return typeof parsed === 'string'
    ? parsed.replace(/[\x80-\x9f]/g, (code) => WINDOWS_1252.charAt(code.charCodeAt(0)))
    : null;
}
