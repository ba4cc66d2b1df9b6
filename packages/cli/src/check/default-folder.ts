/** Finds the folder in which a command looks for models if it is given no path. */
import { stat } from 'node:fs/promises';

const DEFAULT_FOLDER = 'models';

export async function orDefaultFolder(given: readonly string[]): Promise<readonly string[]> {
  if (given.length > 0) return given;
  return [(await isFolder(DEFAULT_FOLDER)) ? DEFAULT_FOLDER : '.'];
}

/** Returns whether the path is a folder, or undefined if the path does not exist. */
export async function isFolder(path: string): Promise<boolean | undefined> {
  return (await stat(path).catch(() => undefined))?.isDirectory();
}
