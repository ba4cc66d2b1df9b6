/** The files of forms, and their references in variables. */
import { BASE_PATH } from '../base-path.js';
import { post, Rejection } from '../server/request.js';
import { texts } from '../texts/texts.js';
import { type Data, isData, valueAt } from './schema.js';

/** A file is uploaded once, however often the form is submitted. */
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

/** An empty file that stands in a file picker for a document that is attached already. */
export function placeholderOf(document: Data): File {
  const file = new File([], fileNameOf(document));
  references.set(file, document);
  return file;
}

export function isUploaded(file: File): boolean {
  return references.has(file);
}

/** The reference that the file has, or as much of it as is known before the upload. */
export function expectedReferenceOf(file: File): Data {
  return references.get(file) ?? { 'camunda.document.type': 'camunda', metadata: metadataOf(file) };
}

function metadataOf({ name, type }: File): Data {
  return { fileName: name, contentType: type || 'application/octet-stream' };
}

/** Uploads the file unless the server has it. */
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
    const reason = error.status === 413 ? texts.problems.tooLarge : error.message;
    throw new Error(texts.form.notUploaded(file.name, reason), { cause: error });
  }
}
