/** Splits a `multipart/form-data` body that has arrived whole. */
import { formText, MalformedFormError, readWholeForm } from '@grevy/runtime/multipart';
import { MAX_WEBHOOK_PARTS } from '../../limits.js';
import { WebhookRejection } from './webhook-response.js';

export interface Part {
  readonly name: string;
  /** The part's file name, or undefined for a plain form field. */
  readonly fileName: string | undefined;
  readonly contentType: string;
  readonly content: Buffer;
  /** The value of a plain form field, or undefined for a file. */
  readonly text: string | undefined;
}

/**
 * Parses a multipart body into its parts.
 * @throws WebhookRejection if the body is malformed or has too many parts
 */
export async function partsOf(bytes: Buffer, contentType: string): Promise<readonly Part[]> {
  const tooManyParts = () =>
    new WebhookRejection(413, `The body has more than ${MAX_WEBHOOK_PARTS} parts (MAX_WEBHOOK_PARTS).`);
  try {
    const parts = await readWholeForm(contentType, bytes, MAX_WEBHOOK_PARTS, tooManyParts);
    return parts.map(({ name, fileName, headers, content }) => ({
      name,
      fileName: fileName && withoutFolders(fileName),
      contentType: headers['content-type']?.split(';', 1)[0]?.trim().toLowerCase() || 'text/plain',
      content,
      // The charset of the part comes first, and so takes precedence over that of the request.
      text:
        fileName === undefined
          ? formText(content, `the field '${name}'`, `${headers['content-type'] ?? ''}; ${contentType}`)
          : undefined,
    }));
  } catch (error) {
    throw error instanceof MalformedFormError ? new WebhookRejection(400, `${error.message}.`) : error;
  }
}

/**
 * Removes the directories from a file name, so that a worker that saves the document under it cannot be led outside its folder.
 */
function withoutFolders(path: string): string {
  return path.replace(/^.*[/\\]/s, '').replace(/^\.\.?$/, '');
}
