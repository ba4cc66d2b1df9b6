/** Uploads the files that are chosen in a form, and handles the document references that variables hold for them. */
import { BASE_PATH } from '../base-path.js';
import { post, Rejection } from '../server/request.js';
import { texts } from '../texts/texts.js';
import { type Data, isData, valueAt } from './schema.js';

/**
 * The document reference of each uploaded file. It ensures that a file is uploaded only once, however often the form is
 * submitted.
 */
const references = new WeakMap<File, Data>();

export function isDocument(value: unknown): value is Data {
  return isData(value) && 'camunda.document.type' in value;
}

export function fileNameOf(document: Data): string {
  return String(valueAt(document, ['metadata', 'fileName']) ?? document['documentId']);
}

export function addressOf(document: Data): string {
  const given = ['storeId', 'contentHash'].filter((name) => typeof document[name] === 'string');
  const query = new URLSearchParams(given.map((name) => [name, String(document[name])]));
  return `${location.origin}${BASE_PATH}/v2/documents/${encodeURIComponent(String(document['documentId']))}?${query.toString()}`;
}

/** Returns an empty file that represents an already attached document in a file picker. */
export function placeholderOf(document: Data): File {
  const file = new File([], fileNameOf(document));
  references.set(file, document);
  return file;
}

export function isUploaded(file: File): boolean {
  return references.has(file);
}

/** Returns the file's document reference. Before the upload, it returns a partial reference with only the metadata. */
export function expectedReferenceOf(file: File): Data {
  return references.get(file) ?? { 'camunda.document.type': 'camunda', metadata: metadataOf(file) };
}

function metadataOf({ name, type }: File): Data {
  return { fileName: name, contentType: type || 'application/octet-stream' };
}

/** Returns the file's document reference, and uploads the file first if necessary. */
export async function referenceOf(file: File): Promise<Data> {
  const known = references.get(file);
  if (known !== undefined) return known;
  const body = new FormData();
  body.append('metadata', new Blob([JSON.stringify(metadataOf(file))], { type: 'application/json' }));
  body.append('file', file);
  try {
    const reference = await post<Data>('/documents', body);
    references.set(file, reference);
    return reference;
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    const reason =
      { 403: texts.problems.forbidden, 413: texts.problems.tooLarge }[error.status] ?? error.message;
    throw new Error(texts.form.notUploaded(file.name, reason), { cause: error });
  }
}
