/** The size of a file, for the checks of free space and for progress. */
import { statSync } from 'node:fs';

/** 0 for a file that does not exist. */
export function fileBytes(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
}
