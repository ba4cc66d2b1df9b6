/** Finds the files whose changes `grevy dev` applies. */
import { findModelFiles } from '@grevy/client';
import { findContractFiles } from '@grevy/gateway/model-check/contract/read-contract';
import { readdir } from 'node:fs/promises';
import { basename, join, resolve, sep } from 'node:path';
import { MAX_WATCHED_FILES } from '../limits.js';
import { UsageFailure } from '../terminal/failure.js';
import type { WatchedFiles } from './on-save.js';

/**
 * Matches the source files whose change restarts the application. Other files are ignored, because the application may write them
 * and would restart endlessly.
 */
const SOURCE_FILE =
  /\.(?:[cm]?[jt]sx?|py|java|kts?|scala|groovy|go|rs|cs|fs|rb|php|exs?|sh|ps1)$|^src[\\/].*\.(?:json|ya?ml|properties|sql)$/;
const NOT_RUN = /\.(?:d|test|spec)\.[cm]?[jt]sx?$/;
/**
 * Matches the folders of build output, dependencies and tests. Inside `src` these names are not skipped, because they could name
 * packages.
 */
const OTHER_FOLDER =
  /^(?!src[\\/])(?:.*[\\/])?(?:dist|build|out|target|obj|vendor|site-packages|coverage|tests?|grevy-data)$/;
/** Hidden files, the temporary files of editors, and installed packages. */
const SKIPPED_NAME = /^[.#]|(?:~|\.tmp|___)$|^(?:node_modules|__pycache__)$/;

export function modelsAndContract(paths: readonly string[]): WatchedFiles {
  return {
    find: async () => {
      const models = await findModelFiles(...paths);
      return [...models, ...(await findContractFiles(models))];
    },
    mayInclude: (path) => /\.(?:bpmn|dmn|form|rpa)$|contract\.\w+$/i.test(path),
  };
}

export function sourceFiles(named: readonly string[] | undefined): WatchedFiles {
  return {
    find: () => findSourceFiles(named),
    mayInclude: (path) =>
      named?.some((folder) => resolve(path).startsWith(resolve(folder) + sep)) ?? isSourceFile(path),
  };
}

export function isSourceFolder(path: string): boolean {
  return !SKIPPED_NAME.test(basename(path)) && !OTHER_FOLDER.test(path);
}

function isSourceFile(path: string): boolean {
  return SOURCE_FILE.test(path) && !NOT_RUN.test(path);
}

/**
 * Lists the files to watch for a restart of the application.
 * @param named the files and folders to watch in full; if undefined, the project's source files are watched
 */
export async function findSourceFiles(named: readonly string[] | undefined): Promise<readonly string[]> {
  const files = [...(named ?? ['package.json'])];
  const folders = [...(named ?? ['.'])];
  for (const folder of folders) {
    for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
      if (SKIPPED_NAME.test(entry.name)) continue;
      const path = join(folder, entry.name);
      const isSource = entry.isDirectory() ? isSourceFolder(path) : isSourceFile(path);
      if (isSource || named !== undefined) (entry.isDirectory() ? folders : files).push(path);
    }
    if (files.length + folders.length > MAX_WATCHED_FILES)
      throw new UsageFailure(
        `There are more than ${MAX_WATCHED_FILES} files and folders to watch (MAX_WATCHED_FILES). Name fewer with --watch.`,
      );
  }
  return files;
}
