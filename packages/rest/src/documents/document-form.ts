/** Reads the multipart form of a document upload. It streams the files to the store as they arrive, and collects the metadata. */
import { documentMetadata, listOf, Place, type Read } from '@grevy/api';
import { JsonList, type JsonText } from '@grevy/protocol';
import { type FormPart, readForm } from '@grevy/runtime/multipart';
import { type BodyReader, checkIsMultipart, parseJson, type RequestBody } from '../http/request-body.js';
import { DOCUMENT_CHUNK_BYTES, MAX_DOCUMENT_METADATA_BYTES, MAX_DOCUMENTS_PER_BATCH } from '../limits.js';
import { contentTooLarge, invalidArgument, problemOfValidationErrors } from '../problem.js';
import type { DocumentMetadata } from './document-entry.js';
import type { DocumentStore } from './document-store.js';
import type { DocumentLimits } from './document-stores.js';
import type { DocumentUpload } from './document-upload.js';

export interface FormLayout {
  readonly filePart: string;
  readonly metadataPart: string;
  readonly maxFiles: number;
}

export const SINGLE_FORM: FormLayout = { filePart: 'file', metadataPart: 'metadata', maxFiles: 1 };
export const BATCH_FORM: FormLayout = {
  filePart: 'files',
  metadataPart: 'metadataList',
  maxFiles: MAX_DOCUMENTS_PER_BATCH,
};

/** Returns a reader that leaves the body unread, because the query parameters decide which store receives it. */
export function formBody({ filePart, metadataPart, maxFiles }: FormLayout): BodyReader<RequestBody> {
  const file = { type: 'string', format: 'binary' };
  return {
    contentType: 'multipart/form-data',
    isRequired: true,
    read: async (body) => {
      checkIsMultipart(body);
      return body;
    },
    shape: (components) => ({
      type: 'object',
      properties: {
        [filePart]: maxFiles === 1 ? file : { type: 'array', items: file, maxItems: maxFiles },
        [metadataPart]: (maxFiles === 1 ? documentMetadata : listOf(documentMetadata)).shape(components),
      },
      required: [filePart],
    }),
  };
}

export interface ReceivedFile {
  readonly upload: DocumentUpload;
  readonly part: FormPart;
  /** The item of the form's metadata that belongs to this file. */
  readonly metadata?: JsonText | undefined;
}

export class DocumentForm {
  readonly #files: ReceivedFile[] = [];
  /** The bytes of each part with metadata, as Latin-1 text. */
  readonly #metadataParts: string[] = [];
  #metadataBytes = 0;

  /** @param documentId the ID of the document; by default each file gets a random ID */
  constructor(
    private readonly layout: FormLayout,
    private readonly store: DocumentStore,
    private readonly limits: DocumentLimits,
    private readonly documentId?: string,
  ) {}

  /** Receives the files and passes them to `create`. Files that `create` does not turn into documents are always removed. */
  async receive<Result>(
    body: RequestBody,
    create: (files: readonly [ReceivedFile, ...ReceivedFile[]]) => Promise<Result>,
  ): Promise<Result> {
    try {
      await this.#read(body);
      const [first, ...others] = this.#withMetadata();
      if (first !== undefined) return await create([first, ...others]);
      throw invalidArgument(`Expected a file in a part named '${this.layout.filePart}', but there is none.`);
    } finally {
      await Promise.all(this.#files.map(({ upload }) => upload.discard()));
    }
  }

  async #read(body: RequestBody): Promise<void> {
    const bytes = body.stream({
      maxBytes: this.limits.maxRequestBytes,
      setting: 'spring.servlet.multipart.max-request-size',
      heldBytes: DOCUMENT_CHUNK_BYTES + MAX_DOCUMENT_METADATA_BYTES,
    });
    let upload: DocumentUpload | undefined;
    for await (const piece of readForm(body.contentType, bytes)) {
      if (piece.kind === 'part') {
        await upload?.flush();
        upload = this.#beginPart(piece.part);
      } else if (upload === undefined) {
        this.#countMetadata(piece.bytes.length);
        this.#metadataParts.push((this.#metadataParts.pop() ?? '') + piece.bytes.toString('latin1'));
      } else {
        this.#checkFileSize(upload.size + piece.bytes.length);
        await upload.write(piece.bytes);
      }
    }
    await upload?.flush();
  }

  /** Begins a part of the form. Returns the upload for a file part, or undefined for a metadata part. */
  #beginPart(part: FormPart): DocumentUpload | undefined {
    const { filePart, metadataPart, maxFiles } = this.layout;
    this.#countMetadata(part.headerBytes);
    if (part.name === metadataPart) {
      this.#metadataParts.push('');
      return undefined;
    }
    if (part.name !== filePart) {
      throw invalidArgument(
        `The part '${part.name}' would have no effect: this upload takes '${filePart}' and '${metadataPart}'.`,
      );
    }
    if (this.#files.length === maxFiles) {
      throw invalidArgument(`Expected at most ${maxFiles} of the part '${filePart}', but there are more.`);
    }
    const upload = this.store.beginUpload(this.documentId);
    this.#files.push({ upload, part });
    return upload;
  }

  #checkFileSize(size: number): void {
    const { maxFileBytes } = this.limits;
    if (size <= maxFileBytes) return;
    throw contentTooLarge(
      `A file exceeds ${maxFileBytes} bytes (setting spring.servlet.multipart.max-file-size).`,
    );
  }

  #countMetadata(bytes: number): void {
    this.#metadataBytes += bytes;
    if (this.#metadataBytes <= MAX_DOCUMENT_METADATA_BYTES) return;
    throw contentTooLarge(
      `The metadata and part headers exceed ${MAX_DOCUMENT_METADATA_BYTES} bytes (MAX_DOCUMENT_METADATA_BYTES).`,
    );
  }

  /** Pairs each file with its metadata. Some clients send the metadata as one list, and others as one part for each file. */
  #withMetadata(): readonly ReceivedFile[] {
    const { filePart, metadataPart } = this.layout;
    const parts = this.#metadataParts
      .map((text) => parseJson(Buffer.from(text, 'latin1'), `The part '${metadataPart}'`))
      .filter((json) => json !== undefined);
    if (parts.length === 0 || this.#files.length === 0) return this.#files;
    const items = parts.flatMap((json) => JsonList.of(json)?.items ?? [json]);
    if (items.length !== this.#files.length) {
      throw invalidArgument(
        `Expected '${metadataPart}' to have one item for each part '${filePart}', ` +
          `but it has ${items.length} for ${this.#files.length}.`,
      );
    }
    return this.#files.map((file, index) => ({ ...file, metadata: items[index] }));
  }
}

/**
 * Returns a file's metadata, with the headers of its form part as a fallback. The file name is empty if neither has one.
 * @throws Problem (400) if the metadata is not valid
 */
export function metadataOf(file: ReceivedFile): DocumentMetadata {
  const given = givenMetadata(file);
  return {
    contentType: firstText(given?.contentType, file.part.headers['content-type'], 'application/octet-stream'),
    fileName: firstText(given?.fileName, file.part.fileName),
    expiresAt: given?.expiresAt ?? null,
    processDefinitionId: given?.processDefinitionId ?? null,
    processInstanceKey: given?.processInstanceKey ?? null,
    customProperties: given?.customProperties ?? '{}',
  };
}

/**
 * Returns the metadata that the client gave for a file, either in the form or in a header of the file's part. The Java client
 * uses the header when it uploads several files.
 */
function givenMetadata({ part, metadata }: ReceivedFile): Read<typeof documentMetadata> | undefined {
  const header = part.headers['x-document-metadata'] ?? '';
  const json = metadata ?? parseJson(Buffer.from(header), 'The header X-Document-Metadata');
  if (json === undefined || json === 'null') return undefined;
  const place = new Place('metadata');
  const given = documentMetadata.read(json, place);
  if (place.validationErrors.length > 0) throw problemOfValidationErrors(place.validationErrors);
  return given;
}

function firstText(...texts: readonly (string | undefined)[]): string {
  return texts.find((text) => text !== undefined && text !== '') ?? '';
}
