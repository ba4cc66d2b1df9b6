/**
 * Writes the files of a new project. An existing `package.json` is merged with the template's, and no other file is overwritten.
 */
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { CommandFailure } from '../terminal/failure.js';
import { prettyJson } from '../terminal/output.js';
import { grevyDependency } from './grevy-dependency.js';
import { projectManifest, type Manifest } from './project-manifest.js';
import { templateFiles } from './template-files.js';
import type { TemplateName } from './templates.js';

const MANIFEST = 'package.json';
/**
 * The files that are skipped if they already exist, as they often do in a new repository. The project works with any content in
 * them.
 */
const OPTIONAL = ['README.md', 'AGENTS.md', 'grevy-types.d.ts', '.gitignore', '.gitattributes'];

/**
 * Writes the project's files, and returns their names.
 * @param grevyFolder the folder of the `grevy` package, which contains the templates
 * @throws CommandFailure before anything is written, if the folder contains another project
 */
export async function writeProject(
  folder: string,
  grevyFolder: string,
  template: TemplateName,
): Promise<readonly string[]> {
  const existing = await readManifest(folder);
  const files = await templateFiles(grevyFolder, template);
  for (const file of OPTIONAL) if (existsSync(join(folder, file))) files.delete(file);
  files.delete(MANIFEST);
  await checkFolder(folder, existing, [...files.keys()]);

  const grevy = await grevyDependency(folder, existing, grevyFolder);
  const proposed = await readManifest(join(grevyFolder, 'template', template));
  files.set(MANIFEST, prettyJson(projectManifest(basename(resolve(folder)), proposed, existing, grevy)));

  for (const [file, text] of files) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), text);
  }
  return [...files.keys()].sort();
}

async function checkFolder(folder: string, existing: Manifest, files: readonly string[]): Promise<void> {
  if (!existsSync(folder)) return;
  const advice = 'Nothing was written. Name a new folder: grevy init my-project';
  const entries = await readdir(folder).catch((cause: unknown) => {
    throw new CommandFailure(`${folder} is not a readable folder. ${advice}`, { cause });
  });
  const taken = files.map((file) => join(folder, file)).filter((path) => existsSync(path));
  if (taken.length > 0) throw new CommandFailure(`The project would replace ${taken.join(', ')}. ${advice}`);
  const hasCode = entries.some((entry) => entry === 'src' || entry === 'lib' || entry.endsWith('.js'));
  if (hasCode && existing.type !== 'module') {
    throw new CommandFailure(
      `The project needs "type": "module", which could break the code in ${resolve(folder)}. ${advice}`,
    );
  }
}

async function readManifest(folder: string): Promise<Manifest> {
  const file = join(folder, MANIFEST);
  if (!existsSync(file)) return {};
  try {
    const manifest: unknown = JSON.parse(decodeText(await readFile(file)));
    if (typeof manifest === 'object' && manifest !== null && !Array.isArray(manifest)) return manifest;
    throw new Error('it is not a JSON object');
  } catch (cause) {
    throw new CommandFailure(`${file} cannot be read: ${messageOf(cause)}`, {
      cause,
    });
  }
}
