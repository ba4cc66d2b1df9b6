/** Whether exporting of a partition is paused, kept across restarts in `.exporterPaused` (spec 04 §A7). */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { whenMissing } from '@grevy/log';
import type { ExportingOperation } from '@grevy/management';
import { removeFileDurably, writeFileAtomically } from '../data-directory/atomic-file.js';

export type PausablePhase = 'EXPORTING' | 'PAUSED' | 'SOFT_PAUSED';

export const PHASE_AFTER: Readonly<Record<ExportingOperation['kind'], PausablePhase>> = {
  'pause-exporting': 'PAUSED',
  'soft-pause-exporting': 'SOFT_PAUSED',
  'resume-exporting': 'EXPORTING',
};

const FILE_NAME = '.exporterPaused';

/** Reads whether exporting is paused. A missing file means that it is running, and an empty file means that it is paused. */
export async function readPauseFile(partitionDirectory: string): Promise<PausablePhase> {
  const path = join(partitionDirectory, FILE_NAME);
  const content = await readFile(path, 'utf8').catch(whenMissing(undefined));
  switch (content?.trim()) {
    case undefined:
      return 'EXPORTING';
    case '':
    case 'PAUSED':
      return 'PAUSED';
    case 'SOFT_PAUSED':
      return 'SOFT_PAUSED';
    default:
      throw new Error(`${path} must contain PAUSED or SOFT_PAUSED, or not exist.`);
  }
}

export function writePauseFile(partitionDirectory: string, phase: PausablePhase): Promise<void> {
  const path = join(partitionDirectory, FILE_NAME);
  return phase === 'EXPORTING' ? removeFileDurably(path) : writeFileAtomically(path, phase);
}
