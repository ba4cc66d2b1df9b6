// The licences of packages from outside that are in a bundle, which they want to be handed on with it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGE = /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//;

/** @param files that the bundle is made of */
export function licencesOf(files) {
  const folders = new Set(
    files.map((file) => PACKAGE.exec(file)?.[1]).filter((folder) => folder !== undefined),
  );
  return [...folders].sort().map(licenceOf).join('\n\n');
}

function licenceOf(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice|copying)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  const copyright = `Copyright ${author?.name ?? author ?? `the authors of ${name}`}`;
  return [`${name} ${version} (${license})`, ...(texts.length > 0 ? texts : [copyright])].join('\n\n');
}
