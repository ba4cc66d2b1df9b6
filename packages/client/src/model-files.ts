/** The models that paths name: a file as it is named, and of a folder all processes, decisions, forms and RPA scripts below it. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { resourceNameOf } from '@grevy/protocol/resource-name';
import { MAX_DEPLOYED_FILES } from './limits.js';

export interface ModelFile {
  /** The path, with its ending in lower case: servers know the kind of a resource by that. */
  readonly name: string;
  readonly content: Uint8Array;
}

const MODEL = /\.(bpmn|dmn|form|rpa)$/i;
/** Hidden files, and the models of other people's packages. */
const SKIPPED = /^(\.|node_modules$)/;

/**
 * Reads files, and the models in folders, for a deployment.
 * @throws Error when a file cannot be read, or a folder has no models or too many
 * @example
 * await client.deployResource({ resources: await readModelFiles('models') });
 */
export async function readModelFiles(...paths: readonly string[]): Promise<ModelFile[]> {
  const files: ModelFile[] = [];
  for (const path of await findModelFiles(...paths)) {
    const content = await readFile(path).catch((cause: unknown) => {
      throw new Error(`${path} cannot be read: ${messageOf(cause)}`, { cause });
    });
    files.push({ name: resourceNameOf(path), content });
  }
  return files;
}

/**
 * The paths of the files that `readModelFiles` reads, in the order of the arguments, then of the names.
 * @throws Error when a folder has no models or too many
 */
export async function findModelFiles(...paths: readonly string[]): Promise<string[]> {
  const files: string[] = [];
  for (const path of paths) {
    const isFolder = await stat(path).then(
      (found) => found.isDirectory(),
      // Reading it will say why.
      () => false,
    );
    const found = isFolder ? await modelsIn(path) : [path];
    if (found.length === 0) throw new Error(`${path} has no files .bpmn, .dmn, .form or .rpa`);
    files.push(...found);
  }
  return files;
}

async function modelsIn(folder: string): Promise<readonly string[]> {
  const files: string[] = [];
  const folders = [folder];
  for (let next = folders.shift(); next !== undefined; next = folders.shift()) {
    const entries = await readdir(next, { withFileTypes: true });
    for (const entry of entries.toSorted((left, right) => (left.name < right.name ? -1 : 1))) {
      const path = join(next, entry.name);
      if (SKIPPED.test(entry.name)) continue;
      if (entry.isDirectory()) folders.push(path);
      else if (MODEL.test(entry.name)) files.push(path);
    }
    if (files.length > MAX_DEPLOYED_FILES) {
      throw new Error(
        `${folder} has more than ${MAX_DEPLOYED_FILES} models (MAX_DEPLOYED_FILES); deploy its folders one by one`,
      );
    }
  }
  return files;
}
