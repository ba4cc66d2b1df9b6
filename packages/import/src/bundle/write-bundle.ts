/** Writes what a reader yields into a folder, one item at a time (spec 37 §1). */
import type { ResourceEntry } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { type BundleDescription, BundleError, type ListName } from './bundle.js';
import type { BundleItem, SourceReading, SourceSummary } from './bundle-item.js';
import {
  EVIDENCE_FILE,
  type Folder,
  forEachList,
  LIST_FILES,
  LIST_NAMES,
  MANIFEST_CHECKSUM_FILE,
  MANIFEST_FILE,
} from './bundle-layout.js';
import { documentLine, lineOfItem, resourceLine, type StoredFile } from './bundle-lines.js';
import { type DocumentReference, documentReferencesOf, type DocumentSource } from './document-references.js';
import { evidenceToJson } from './evidence.js';
import { FolderWriter, type ListWriter, sha256Of } from './folder-writer.js';
import { type ListChecksum, manifestFromJson, manifestToJson } from './manifest.js';

export interface WriteOptions {
  /** The source from which documents are downloaded. If it is omitted, referenced documents are only listed. */
  readonly documents?: DocumentSource | undefined;
  /** Is called after each call hierarchy, with the number of hierarchies written so far. */
  readonly onProgress?: ((hierarchies: number) => void) | undefined;
}

/**
 * Writes a bundle into a new or empty folder. After a failure, the written files are removed.
 * @throws BundleError, or the error of the reader
 */
export async function writeBundle(
  directory: string,
  reading: SourceReading,
  options: WriteOptions = {},
): Promise<BundleDescription> {
  const folder = await FolderWriter.begin(directory).catch((error: unknown) => {
    if (error instanceof BundleError) throw error;
    throw new BundleError(`The bundle cannot be written to ${directory}: ${messageOf(error)}.`);
  });
  try {
    const lists = new Map<ListName, ListWriter>();
    for (const name of LIST_NAMES) lists.set(name, await folder.list(LIST_FILES[name]));
    const writer = new BundleWriter(
      folder,
      forEachList((name) => present(lists, name)),
      options,
    );
    let next = await reading.next();
    for (; next.done !== true; next = await reading.next()) await writer.add(next.value);
    return await writer.end(next.value);
  } catch (error) {
    // Throwing the error into the reader makes it close its files and connections.
    await reading.throw(error).catch(() => undefined);
    await folder.discard().catch(() => undefined);
    throw error;
  }
}

class BundleWriter {
  readonly #documentIds = new Set<string>();

  constructor(
    private readonly folder: FolderWriter,
    private readonly lists: Readonly<Record<ListName, ListWriter>>,
    private readonly options: WriteOptions,
  ) {}

  async add(item: BundleItem): Promise<void> {
    if (item.kind === 'resource') return this.#addResource(item.entry);
    const [name, line] = lineOfItem(item);
    await this.lists[name].add(line);
    for (const reference of documentReferencesOf(item)) await this.#addDocument(reference);
    if (item.kind === 'hierarchy') this.options.onProgress?.(this.lists.hierarchies.lines);
  }

  async end(source: SourceSummary): Promise<BundleDescription> {
    const ended = new Map<ListName, ListChecksum>();
    for (const name of LIST_NAMES) ended.set(name, await this.lists[name].end());
    const lists = forEachList((name) => present(ended, name));
    const createdAt = new Date().toISOString();
    const manifest = manifestToJson({ createdAt, source, lists });
    // The manifest is parsed before it is written, so that a bundle that cannot be opened never looks finished.
    manifestFromJson(JSON.parse(manifest));
    const { sha256: id } = await this.folder.file(MANIFEST_FILE, manifest);
    const evidence =
      source.evidence && (await this.folder.file(EVIDENCE_FILE, evidenceToJson(source.evidence)));
    const secondLine = evidence === undefined ? '' : `${evidence.sha256}  ${EVIDENCE_FILE}\n`;
    await this.folder.file(MANIFEST_CHECKSUM_FILE, `${id}  ${MANIFEST_FILE}\n${secondLine}`);
    await this.folder.commit();
    return { id, createdAt, source, counts: forEachList((name) => lists[name].lines) };
  }

  async #addResource(entry: ResourceEntry): Promise<void> {
    const file =
      entry.type === 'DELETED_VERSION'
        ? undefined
        : await this.#store('resources', entry.value.value.resourceName, entry.value.value.resource);
    await this.lists.resources.add(resourceLine(entry, file));
  }

  async #addDocument(reference: DocumentReference): Promise<void> {
    const { storeId, documentId, contentHash } = reference;
    const id = JSON.stringify([storeId, documentId]);
    if (this.#documentIds.has(id)) return;
    this.#documentIds.add(id);
    let found = (await this.options.documents?.(reference)) ?? {
      missingBecause: 'No address was given from which to copy documents',
    };
    if ('content' in found && contentHash !== '' && sha256Of(found.content) !== contentHash.toLowerCase())
      found = { missingBecause: 'Its content does not have the SHA-256 hash that its reference names' };
    const stored = 'content' in found ? await this.#store('documents', documentId, found.content) : found;
    await this.lists.documents.add(documentLine(reference, stored));
  }

  /**
   * Stores a file under a unique number followed by its name. The name comes from the source, so unsafe characters are replaced.
   */
  async #store(folder: Folder, sourceName: string, content: Uint8Array): Promise<StoredFile> {
    const ending = (sourceName.split(/[/\\]/).at(-1) ?? '').replace(/[^\w.-]+/g, '_').slice(-80);
    const name = `${this.lists[folder].lines + 1}-${ending.replace(/\.+$/, '')}`;
    return { name, ...(await this.folder.file(`${folder}/${name}`, content)) };
  }
}

function present<T>(values: ReadonlyMap<ListName, T>, name: ListName): T {
  const value = values.get(name);
  if (value === undefined) throw new Error(`Expected the list ${name} to have been written`);
  return value;
}
