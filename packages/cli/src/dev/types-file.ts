/** Finds the file in which a project keeps the output of `grevy types`. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { GENERATED_MARK } from '../types/declarations.js';
import { isSourceFolder } from './watched-files.js';

const DEFAULT_FILE = 'grevy-types.d.ts';
/** Matches the `--out` argument of `grevy types` in the raw text of `package.json`, where double quotes are escaped. */
const OUT_OF_SCRIPT = /grevy types\b[^&|;"]*?--out[ =]+(?:\\"(.+?)\\"|'(.+?)'|([^\s"&|;]+))/;

/** Returns the path of the project's types file, or undefined if the project does not use TypeScript. */
export async function findTypesFile(): Promise<string | undefined> {
  const [, quoted, singleQuoted, bare] = OUT_OF_SCRIPT.exec(await textOf('package.json')) ?? [];
  const usual = [DEFAULT_FILE, 'tsconfig.json'].some(existsSync) ? DEFAULT_FILE : undefined;
  return quoted ?? singleQuoted ?? bare ?? (await findGenerated()) ?? usual;
}

async function findGenerated(): Promise<string | undefined> {
  const folders = ['.'];
  for (const folder of folders) {
    // Skip nested projects, because their generated types describe other models.
    if (folder !== '.' && existsSync(join(folder, 'package.json'))) continue;
    for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && isSourceFolder(path)) folders.push(path);
      else if (/\.[cm]?ts$/.test(path) && (await textOf(path)).trimStart().startsWith(GENERATED_MARK))
        return path;
    }
  }
  return undefined;
}

function textOf(path: string): Promise<string> {
  return readFile(path, 'utf8').catch(() => '');
}
