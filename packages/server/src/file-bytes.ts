/** The size of a file, for the checks of free space and for progress. */
import { statSync } from 'node:fs';

/** Returns the size of a file, or 0 if it does not exist. */
export function fileBytes(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
}
