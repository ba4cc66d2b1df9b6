/** Documents that are sent with an e-mail or a Slack message. */
import type { JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import { type DocumentContent, type Documents, isDocumentReference } from '../gateway/documents.js';
import { type Input, invalidInput } from '../input.js';
import { isJsonList } from '../json.js';
import { MAX_ATTACHMENT_BYTES } from '../limits.js';

/** Reads a list of document references, a single one, or nothing. A path or a URL is not accepted as a reference. */
export const attachmentsInput: Input<readonly JsonValue[]> = (value, path) => {
  if (value === null || value === '') return [];
  const references = isJsonList(value) ? value : [value];
  if (!references.every(isDocumentReference)) throw invalidInput(path, 'a list of documents', value);
  return references;
};

export async function readAttachments(
  references: readonly JsonValue[],
  documents: Documents,
): Promise<readonly DocumentContent[]> {
  const attachments: DocumentContent[] = [];
  let bytes = 0;
  for (const reference of references) {
    const attachment = await documents.read(reference);
    bytes += attachment.content.length;
    if (bytes > MAX_ATTACHMENT_BYTES) {
      throw new ConnectorInputError(
        `The attachments have more than ${MAX_ATTACHMENT_BYTES} bytes (MAX_ATTACHMENT_BYTES).`,
      );
    }
    attachments.push(attachment);
  }
  return attachments;
}
