// The licences of the third-party packages in a bundle, which have to be passed on with it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeGenerated } from './generated-files.mjs';
import { ROOT } from './libraries.mjs';

/** @param packages their folders, from the root of the clone */
export function writeLicences(directory, packages, file = 'third-party-licences.txt') {
  // Packages with the same text, such as those of one publisher, are listed together above it.
  const titlesByText = new Map();
  for (const folder of [...packages].sort()) {
    const { title, text } = licenceOf(join(ROOT, folder));
    titlesByText.set(text, new Set(titlesByText.get(text)).add(title));
  }
  const sections = [...titlesByText].map(([text, titles]) => `${[...titles].join('\n')}\n\n${text}`);
  if (sections.length > 0) writeGenerated(join(directory, file), sections.join(`\n\n${'-'.repeat(80)}\n\n`));
}

function licenceOf(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = textsOf(folder, /^(licen[cs]e|notice|copying|third.party)/i);
  const title = `${name} ${version} (${license ?? 'see below'})`;
  if (texts.length > 0) return { title, text: texts.join('\n\n') };
  // Some packages have their licence at the end of the README, and some only name it.
  const [readme = ''] = textsOf(folder, /^readme/i);
  const [inReadme] = /^Copyright [^]*Permission [^]*/m.exec(readme) ?? [];
  const copyright = `Copyright ${author?.name ?? author ?? `the authors of ${name}`}`;
  return {
    title,
    text: inReadme ?? `${copyright}\nThe terms are at https://spdx.org/licenses/${license}.html`,
  };
}

function textsOf(folder, fileName) {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && fileName.test(entry.name))
    .map((entry) => readFileSync(join(folder, entry.name), 'utf8').trim());
}
