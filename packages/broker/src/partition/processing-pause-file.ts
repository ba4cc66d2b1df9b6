/** Stores across restarts whether a partition's processing is paused, as the presence or absence of a file (spec 15 §11). */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { whenMissing } from '@grevy/log';
import { removeFileDurably, writeFileAtomically } from '../data-directory/atomic-file.js';

const FILE_NAME = '.processorPaused';

export async function isProcessingPaused(partitionDirectory: string): Promise<boolean> {
  return stat(join(partitionDirectory, FILE_NAME)).then(() => true, whenMissing(false));
}

export async function storeProcessingPaused(partitionDirectory: string, isPaused: boolean): Promise<void> {
  const path = join(partitionDirectory, FILE_NAME);
  if (isPaused) await writeFileAtomically(path, '');
  else await removeFileDurably(path);
}
