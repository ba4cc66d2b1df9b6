/** Parses a `multipart/form-data` body into its files and text fields. The body has already been received in full. */
import { MAX_TEXT_LENGTH } from '@grevy/api';
import { formText, MalformedFormError, readWholeForm } from '@grevy/runtime/multipart';
import { MAX_UPLOAD_PARTS } from '../limits.js';

export interface UploadedFile {
  /** Name of the form's field. */
  readonly field: string;
  readonly fileName: string;
  readonly content: Uint8Array;
}

export interface Upload {
  readonly files: readonly UploadedFile[];
  readonly texts: ReadonlyMap<string, string>;
}

/**
 * Parses a multipart form.
 * @throws MalformedFormError if the form is malformed
 */
export async function readUpload(contentType: string, bytes: Uint8Array): Promise<Upload> {
  const tooManyParts = () =>
    new MalformedFormError(`it has more than ${MAX_UPLOAD_PARTS} parts (MAX_UPLOAD_PARTS)`);
  const parts = await readWholeForm(contentType, bytes, MAX_UPLOAD_PARTS, tooManyParts);
  const files: UploadedFile[] = [];
  const texts = new Map<string, string>();
  for (const { name, fileName, headers, content } of parts) {
    if (fileName === undefined)
      texts.set(name, formText(content, `the field '${name}'`, headers['content-type']));
    else files.push({ field: name, fileName, content });
  }
  const { length } = texts.get('tenantId') ?? '';
  if (length <= MAX_TEXT_LENGTH) return { files, texts };
  throw new MalformedFormError(
    `tenantId has ${length} characters, but at most ${MAX_TEXT_LENGTH} are allowed`,
  );
}
