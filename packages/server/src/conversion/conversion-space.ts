/** Checks before a conversion that the disk has space for the streams beside the single broker's files. */
import { requireSpace } from '@grevy/broker';
import { existsSync } from 'node:fs';
import { opendir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { documentsDirectory } from '../documents/file-storage.js';
import { readModelDirectory } from '../read-model/start-read-model.js';
import type { ConversionOptions } from './conversion-options.js';

/** Matches the names of the temporary copies that an interrupted conversion leaves behind. The next attempt replaces them. */
const TEMPORARY = /^(state\.)?leaving$/;

/**
 * Checks that the disk has space for converting a single broker's data into streams.
 * @throws {InsufficientSpaceError} if the space is lacking
 */
export async function requireConversionSpace(options: ConversionOptions): Promise<void> {
  const { dataDirectory, settings, reservedBytes } = options;
  const partitions = await bytesBelow(join(dataDirectory, 'partitions'));
  const history = await bytesBelow(readModelDirectory(dataDirectory));
  const documents = await bytesBelow(documentsDirectory(dataDirectory));
  const streams = settings.existingNats === undefined ? partitions + history + documents : 0;
  // The checkpoints and the history are each uploaded from a temporary copy. Only one copy exists at a time, so only the larger
  // needs space.
  const bytes = streams + Math.max(partitions, history);
  await requireSpace({ directory: dataDirectory, bytes, reservedBytes, purpose: 'the conversion' });
}

async function bytesBelow(directory: string): Promise<number> {
  if (!existsSync(directory)) return 0;
  let bytes = 0;
  for await (const entry of await opendir(directory)) {
    if (TEMPORARY.test(entry.name)) continue;
    const path = join(directory, entry.name);
    bytes += entry.isDirectory() ? await bytesBelow(path) : (await stat(path)).size;
  }
  return bytes;
}
