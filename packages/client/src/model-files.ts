/**
 * Finds and reads the files to deploy. A path may name a file, or a folder with processes, decisions, forms, RPA scripts and
 * linked files.
 */
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { resourceNameOfFile } from '@grevy/protocol/resource-name';
import { lossyText } from '@grevy/protocol/text';
import { MAX_DEPLOYED_FILES } from './limits.js';

export interface ModelFile {
  /**
   * The file's path, with the extension in lower case, because servers detect the resource type by it. A linked file has only its
   * base name.
   */
  readonly name: string;
  readonly content: Uint8Array;
}

const MODEL = /\.(bpmn|dmn|form|rpa)$/i;
/** Matches the entries to skip: hidden files, and `node_modules`, whose models belong to other packages. */
const SKIPPED = /^(\.|node_modules$)/;

/**
 * Reads files, and the models in folders with the files that their tasks link, for a deployment.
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
    files.push({ name: resourceNameOfFile(path, content), content });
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
      // Treat an inaccessible path as a file, so that reading it reports the error.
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
  const others: string[] = [];
  const folders = [folder];
  for (let next = folders.shift(); next !== undefined; next = folders.shift()) {
    const entries = await readdir(next, { withFileTypes: true });
    for (const entry of entries.toSorted((left, right) => (left.name < right.name ? -1 : 1))) {
      const path = join(next, entry.name);
      if (SKIPPED.test(entry.name)) continue;
      if (entry.isDirectory()) folders.push(path);
      else if (MODEL.test(entry.name)) files.push(path);
      else others.push(path);
    }
    if (files.length > MAX_DEPLOYED_FILES) {
      throw new Error(
        `${folder} has more than ${MAX_DEPLOYED_FILES} models (MAX_DEPLOYED_FILES); deploy its folders one by one`,
      );
    }
  }
  const linked = await linkedNames(others.length === 0 ? [] : files);
  return [...files, ...others.filter((path) => linked.has(basename(path)))];
}

/**
 * Returns the `resourceId`s that the BPMN files link to. An unreadable file is skipped here, and reported when it is deployed.
 */
async function linkedNames(models: readonly string[]): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  for (const path of models.filter((model) => /\.bpmn$/i.test(model))) {
    const xml = await readFile(path).then(lossyText, () => '');
    for (const [, , name = ''] of xml.matchAll(/\sresourceId\s*=\s*(["'])(.*?)\1/g))
      names.add(name.replace(/&(?:amp|#(\d\d));/g, (_, code = '38') => String.fromCharCode(Number(code))));
  }
  return names;
}
