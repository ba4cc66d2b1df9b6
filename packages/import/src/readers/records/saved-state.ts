/**
 * Saves the state that an import has reconstructed from the source system's records, so that a later read can continue from it.
 * The source system has to be stopped for the final read, which then needs to process only the newest records.
 */
import { createHash } from 'node:crypto';
import { type FileHandle, open, rm } from 'node:fs/promises';
import { deserialize, serialize } from 'node:v8';
import { CLIENT_VERSION } from '@grevy/client';
import { type EntryOf, INSTANCE_ENTRIES, MESSAGE_ENTRIES, RESOURCE_ENTRIES } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { rename } from '@grevy/runtime/rename';
import { BUNDLE_WRITE_LENGTH } from '../../limits.js';
import { UnreadableSource } from '../../records/record-source.js';
import type { ResourceData } from '../deployed-resources.js';
import type { RunningInstance } from '../running-instances.js';
import { FoldedState, type GlobalData } from './folded-state.js';

/** A part of the saved state. The file has a header followed by these parts, each prefixed with its length. */
type Part =
  | { readonly kind: 'global'; readonly global: GlobalData; readonly resources: ResourceData }
  | { readonly kind: 'instance'; readonly instance: RunningInstance }
  | { readonly kind: 'message'; readonly message: EntryOf<'BUFFERED_MESSAGE'> }
  | { readonly kind: 'end'; readonly sha256: string };

const LENGTH_BYTES = 4;
const OWNER_ONLY = 0o600;

/**
 * Returns the file's header. It has a hash of the version and the entry schemas, so that only a matching build reads the file.
 */
function header(): Buffer {
  const entries = JSON.stringify([INSTANCE_ENTRIES, RESOURCE_ENTRIES, MESSAGE_ENTRIES]);
  return Buffer.from(
    `grevy import progress ${createHash('sha256')
      .update(CLIENT_VERSION + entries)
      .digest('hex')}\n`,
  );
}

/**
 * Saves the state atomically, so that an interrupted attempt leaves the previous file intact. The file contains personal data.
 */
export async function saveState(path: string, state: FoldedState): Promise<void> {
  const temporary = `${path}.new`;
  try {
    await rm(temporary, { force: true });
    const file = await open(temporary, 'wx', OWNER_ONLY);
    try {
      await writeParts(file, state);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(temporary, path);
  } catch (cause) {
    await rm(temporary, { force: true }).catch(() => undefined);
    throw new UnreadableSource(`The progress cannot be saved in ${path}: ${messageOf(cause)}.`, { cause });
  }
}

async function writeParts(file: FileHandle, state: FoldedState): Promise<void> {
  const hash = createHash('sha256');
  let pending = [header()];
  let pendingBytes = 0;
  for (const part of partsOf(state, () => hash.copy().digest('hex'))) {
    const bytes = serialize(part);
    const length = Buffer.alloc(LENGTH_BYTES);
    length.writeUInt32LE(bytes.length);
    hash.update(bytes);
    pending.push(length, bytes);
    pendingBytes += bytes.length;
    if (pendingBytes < BUNDLE_WRITE_LENGTH && part.kind !== 'end') continue;
    await file.writeFile(Buffer.concat(pending));
    [pending, pendingBytes] = [[], 0];
  }
}

function* partsOf(
  { global, resources, instances, messages }: FoldedState,
  hashSoFar: () => string,
): Generator<Part, void> {
  yield { kind: 'global', global, resources: resources.data };
  for (const instance of instances.all()) yield { kind: 'instance', instance };
  for (const message of messages.values()) yield { kind: 'message', message };
  yield { kind: 'end', sha256: hashSoFar() };
}

/**
 * Loads the saved state, or returns a new state if the file does not exist.
 * @throws UnreadableSource if the file is damaged or from another build
 */
export async function loadState(path: string): Promise<FoldedState> {
  let file: FileHandle | undefined;
  try {
    file = await open(path);
    return await readParts(file);
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 'ENOENT') return new FoldedState();
    const advice = 'Name another file with --progress to read all records again.';
    throw new UnreadableSource(`The progress in ${path} cannot be used: ${messageOf(cause)}. ${advice}`, {
      cause,
    });
  } finally {
    await file?.close();
  }
}

async function readParts(file: FileHandle): Promise<FoldedState> {
  let { size: remaining } = await file.stat();
  const read = async (length: number): Promise<Buffer> => {
    if ((remaining -= length) < 0) throw new Error('it breaks off');
    return (await file.read(Buffer.alloc(length), 0, length, null)).buffer;
  };
  const expected = header();
  if (remaining < expected.length || !expected.equals(await read(expected.length)))
    throw new Error('this version of Grevy has not written it');
  const hash = createHash('sha256');
  for (let state = new FoldedState(); ;) {
    const bytes = await read((await read(LENGTH_BYTES)).readUInt32LE());
    const part = deserialize(bytes) as Part;
    if (part.kind === 'end') {
      if (part.sha256 === hash.digest('hex')) return state;
      throw new Error('it is damaged');
    }
    hash.update(bytes);
    if (part.kind === 'global') state = new FoldedState(part.global, part.resources);
    else if (part.kind === 'instance') state.instances.restore(part.instance);
    else state.messages.set(part.message.key, part.message);
  }
}
