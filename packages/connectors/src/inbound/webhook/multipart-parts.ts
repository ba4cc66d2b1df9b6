/** Splits a `multipart/form-data` body that has arrived whole. */
import { charsetOf } from '@grevy/protocol/text';
import { formText, MalformedFormError, readWholeForm } from '@grevy/runtime/multipart';
import { MAX_WEBHOOK_PARTS } from '../../limits.js';
import { charsetOfContent } from '../../text.js';
import { charsetOfForm } from './form-charset.js';
import { WebhookRejection } from './webhook-response.js';

export interface Part {
  readonly name: string;
  /** The part's file name, or undefined for a plain form field. */
  readonly fileName: string | undefined;
  /** The part's media type, with its charset if that is not UTF-8. */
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
    const fields = parts.filter(({ fileName }) => fileName === undefined);
    const named = charsetOfForm((name) => fields.find((field) => field.name === name)?.content.toString());
    return parts.map(({ name, fileName, headers: { 'content-type': ownType = '' }, content }) => {
      const mediaType = ownType.replace(/;.*/s, '').trim().toLowerCase() || 'text/plain';
      // The charset of the form applies only to its fields, because files are sent as they were saved.
      const charset =
        fileName === undefined
          ? charsetOfContent(content, ownType, charsetOf(contentType, named))
          : charsetOf(ownType);
      const type = charset === 'utf-8' ? mediaType : `${mediaType}; charset=${charset}`;
      const text = fileName === undefined ? formText(content, `the field '${name}'`, type) : undefined;
      return { name, fileName: fileName && withoutFolders(fileName), contentType: type, content, text };
    });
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
