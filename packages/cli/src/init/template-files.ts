/** Reads the files of a template, together with those that all templates share. */
import { modelTypesOf } from '@grevy/bpmn/data-flow';
import { parseContract } from '@grevy/gateway/model-check/contract/read-contract';
import { modelDataOf, readModels } from '@grevy/gateway/model-check/read-models';
import { NODE_MAJOR } from '@grevy/protocol/grevy-version';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ORDER_PROCESS } from '../example/order-process.js';
import { feelRuntime } from '../feel/feel-runtime.js';
import { formatDeclarations } from '../types/declarations.js';
import type { TemplateName } from './templates.js';

const CONTRACT = 'models/contract.yaml';

/** Returns the contents of the template's files, by their paths in the project. */
export async function templateFiles(grevyFolder: string, name: TemplateName): Promise<Map<string, string>> {
  // The model of the `order` template comes from a constant instead of a template file, because `grevy example` prints it too.
  const files = new Map(name === 'order' ? [['models/order.bpmn', ORDER_PROCESS]] : []);
  for (const part of ['shared', name]) {
    const root = join(grevyFolder, 'template', part);
    for (const path of await filesBelow(root, '')) {
      const text = await readFile(join(root, path), 'utf8');
      // npm leaves some hidden files out of a package, so a template has `_gitignore` for `.gitignore`.
      files.set(path.replace(/^_/, '.'), text.replaceAll('NODE_MAJOR', NODE_MAJOR));
    }
  }
  return files.set('grevy-types.d.ts', await typesOf(files));
}

/** Generates the same file as `grevy types`, so that an editor knows the names from the start. */
async function typesOf(files: ReadonlyMap<string, string>): Promise<string> {
  const paths = [...files.keys()].filter((path) => /\.(bpmn|dmn|form)$/.test(path)).sort();
  const models = paths.map((path) => ({ path, name: path, content: Buffer.from(files.get(path) ?? '') }));
  const { contract } = await parseContract(CONTRACT, files.get(CONTRACT) ?? '');
  return formatDeclarations(modelTypesOf(modelDataOf(readModels(models, feelRuntime(undefined)), contract)));
}

async function filesBelow(root: string, prefix: string): Promise<readonly string[]> {
  const entries = await readdir(join(root, prefix), { withFileTypes: true });
  const paths = entries.map(async (entry) =>
    entry.isDirectory() ? filesBelow(root, `${prefix}${entry.name}/`) : [prefix + entry.name],
  );
  return (await Promise.all(paths)).flat();
}
