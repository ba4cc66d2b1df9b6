/** Reads the files of a template, together with those that all templates share. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ORDER_PROCESS } from '../example/order-process.js';
import type { TemplateName } from './templates.js';

/** The texts by their paths in the project. */
export async function templateFiles(grevyFolder: string, name: TemplateName): Promise<Map<string, string>> {
  // `grevy example` prints the same process.
  const files = new Map(name === 'order' ? [['models/order.bpmn', ORDER_PROCESS]] : []);
  for (const part of ['shared', name]) {
    const root = join(grevyFolder, 'template', part);
    for (const path of await filesBelow(root, '')) {
      // npm leaves some hidden files out of a package, so a template has `_gitignore` for `.gitignore`.
      files.set(path.replace(/^_/, '.'), await readFile(join(root, path), 'utf8'));
    }
  }
  return files;
}

async function filesBelow(root: string, prefix: string): Promise<readonly string[]> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true });
  const paths = entries.map(async (entry) =>
    entry.isDirectory() ? filesBelow(root, `${prefix}${entry.name}/`) : [prefix + entry.name],
  );
  return (await Promise.all(paths)).flat();
}
