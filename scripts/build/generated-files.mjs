// Writes the small modules that lead from one place in an archive to another.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';

export function writeGenerated(file, ...lines) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${lines.join('\n')}\n`);
}

/** What the module `importer` writes to import the module `imported`. Both are paths without an ending. */
export function specifierOf(importer, imported) {
  const path = relative(dirname(importer), imported).replaceAll(sep, '/');
  return `${path.startsWith('.') ? '' : './'}${path}.js`;
}

/** Tells Node.js and TypeScript that the modules below the folder are CommonJS. */
export function markAsCommonJs(folder) {
  writeGenerated(`${folder}/package.json`, '{ "type": "commonjs" }');
}
