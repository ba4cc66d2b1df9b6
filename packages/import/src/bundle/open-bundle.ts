/** Opens the bundle in a folder. Every file is compared with its checksum first, so damage shows before anything is sent. */
import { stat } from 'node:fs/promises';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { MAX_MANIFEST_BYTES } from '../limits.js';
import { type Bundle, BundleError, type BundleLists, type ListName } from './bundle.js';
import {
  forEachList,
  INCOMPLETE_MARKER,
  EVIDENCE_FILE,
  LIST_FILES,
  LIST_NAMES,
  MANIFEST_CHECKSUM_FILE,
  MANIFEST_FILE,
} from './bundle-layout.js';
import { LINE_READERS } from './bundle-lines.js';
import { type Evidence, evidenceFromJson } from './evidence.js';
import { FolderReader } from './folder-reader.js';
import { sha256Of } from './folder-writer.js';
import { isObject } from './json-fields.js';
import { BUNDLE_FORMAT, BUNDLE_FORMAT_VERSION, type Manifest, manifestFromJson } from './manifest.js';

/**
 * Opens and verifies a bundle.
 * @throws BundleError if the folder is not a bundle, is damaged, or has a newer format
 */
export async function openBundle(directory: string): Promise<Bundle> {
  const folder = new FolderReader(directory);
  const { id, manifest } = await readManifest(folder);
  for (const name of LIST_NAMES) await folder.verify(LIST_FILES[name], manifest.lists[name]);
  const bundle: Bundle = {
    id,
    createdAt: manifest.createdAt,
    source: manifest.source,
    counts: forEachList((name) => manifest.lists[name].lines),
    read: (name) => readList(folder, manifest, name),
  };
  const resources = bundle.read('resources')[Symbol.asyncIterator]();
  while ((await resources.next()).done !== true);
  for await (const document of bundle.read('documents')) if ('content' in document) await document.content();
  return bundle;
}

async function readManifest(folder: FolderReader): Promise<{ id: string; manifest: Manifest }> {
  const { directory } = folder;
  const noBundle = (reason: string) =>
    new BundleError(
      `${directory} is not a bundle: ${reason}. "grevy import read" and "grevy export" write bundles.`,
    );
  const stats = await stat(directory).catch(() => undefined);
  if (stats === undefined) throw noBundle('the folder does not exist');
  if (!stats.isDirectory()) throw noBundle('it is a file, but a bundle is a folder. Unpack an archive first');
  if ((await folder.sizeOf(INCOMPLETE_MARKER)) !== undefined) {
    throw new BundleError(
      `The bundle ${directory} is incomplete: it is still being written, or its writer was interrupted. Read the source again.`,
    );
  }
  if ((await folder.sizeOf(MANIFEST_FILE)) === undefined) throw noBundle(`it has no ${MANIFEST_FILE}`);
  const content = await folder.uncheckedFile(MANIFEST_FILE, MAX_MANIFEST_BYTES);
  const json = parsed(content);
  const hasChecksum = (await folder.sizeOf(MANIFEST_CHECKSUM_FILE)) !== undefined;
  const { format, formatVersion } = isObject(json) ? json : {};
  if (format !== BUNDLE_FORMAT && (json !== undefined || !hasChecksum))
    throw noBundle(`its ${MANIFEST_FILE} does not have the format "${BUNDLE_FORMAT}"`);
  if (typeof formatVersion === 'number' && formatVersion > BUNDLE_FORMAT_VERSION) {
    throw new BundleError(
      `The bundle ${directory} has the format version ${formatVersion}, but this Grevy reads only version ${BUNDLE_FORMAT_VERSION}. Use the Grevy that has written it, or a newer one.`,
    );
  }
  const id = sha256Of(content);
  const checksum = await folder.uncheckedFile(MANIFEST_CHECKSUM_FILE, MAX_MANIFEST_BYTES);
  if (!checksum.toString('latin1').toLowerCase().startsWith(id))
    throw folder.damaged(`${MANIFEST_FILE} does not match the checksum in ${MANIFEST_CHECKSUM_FILE}`);
  const evidence = await readEvidence(folder, checksum.toString('latin1').toLowerCase());
  try {
    if (json === undefined) throw new TypeError('Expected JSON');
    if (formatVersion !== BUNDLE_FORMAT_VERSION)
      throw new TypeError(`Expected the field 'formatVersion' to be ${BUNDLE_FORMAT_VERSION}`);
    const manifest = manifestFromJson(json);
    return { id, manifest: { ...manifest, source: { ...manifest.source, ...(evidence && { evidence }) } } };
  } catch (error) {
    throw invalid(folder, MANIFEST_FILE, error);
  }
}

async function readEvidence(folder: FolderReader, checksums: string): Promise<Evidence | undefined> {
  if (!checksums.includes(EVIDENCE_FILE)) return undefined;
  const content = await folder.uncheckedFile(EVIDENCE_FILE, MAX_MANIFEST_BYTES);
  if (!checksums.includes(sha256Of(content)))
    throw folder.damaged(`${EVIDENCE_FILE} does not match the checksum in ${MANIFEST_CHECKSUM_FILE}`);
  try {
    return evidenceFromJson(parsed(content));
  } catch (error) {
    throw invalid(folder, EVIDENCE_FILE, error);
  }
}

function parsed(content: Uint8Array): unknown {
  try {
    return JSON.parse(decodeText(content));
  } catch {
    return undefined;
  }
}

async function* readList<Name extends ListName>(
  folder: FolderReader,
  { lists }: Manifest,
  name: Name,
): AsyncGenerator<BundleLists[Name]> {
  const file = LIST_FILES[name];
  let number = 0;
  for await (const line of folder.lines(file, lists[name])) {
    number++;
    let item: BundleLists[Name];
    try {
      item = await LINE_READERS[name](JSON.parse(decodeText(line)), folder);
    } catch (error) {
      throw error instanceof BundleError ? error : invalid(folder, `line ${number} of ${file}`, error);
    }
    yield item;
  }
  if (number !== lists[name].lines)
    throw invalid(folder, file, `It has ${number} lines, but the manifest says ${lists[name].lines}`);
}

/** Returns the error for invalid content. The checksums match at this point, so the program that wrote the bundle is at fault. */
function invalid(folder: FolderReader, place: string, cause: unknown): BundleError {
  return new BundleError(`The bundle ${folder.directory} is not valid at ${place}: ${messageOf(cause)}.`);
}
