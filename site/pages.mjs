// The pages of the site: all of docs/, and whatever else of the repository they link to. The Markdown is copied with links
// that fit the site, so the originals stay as a Git host needs them.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const SITE = fileURLToPath(new URL('.', import.meta.url));
export const PAGES = join(SITE, '.cache/pages');
const REPOSITORY = join(SITE, '..');
const INDEX = 'docs/README.md';

/** A search finds what users need, and neither decision records nor notes for contributors. */
const SEARCHED = /^(docs\/(concepts|guides|reference)\/|README\.md|CHANGELOG\.md|examples\/)/;
/** Code comes first in this pattern, so that a link or a comment inside code is left alone. */
const CODE_COMMENT_OR_LINK = /^```[^]*?^```|`[^`\n]*`|(<!--[^]*?-->)|\]\(([^()\s]+)\)/gm;
const IMAGE = /\.(png|svg)$/;

const read = (file) => readFileSync(join(REPOSITORY, file), 'utf8').replaceAll('\r\n', '\n');

/** Where a file of the repository is on the site. Browsers would download source files, so those become text files. */
function placeOf(file) {
  const place = file.startsWith('docs/') ? file.slice('docs/'.length) : `repository/${file}`;
  if (file.endsWith('.md')) return place.replace(/README\.md$/, 'index.md');
  if (IMAGE.test(file)) return place;
  return `files/${file.replace(/\/$/, '')}${file.endsWith('.json') ? '' : '.txt'}`;
}

/** @throws if a page links to a file that does not exist */
export function stagePages() {
  rmSync(PAGES, { recursive: true, force: true });
  mkdirSync(join(PAGES, 'files'), { recursive: true });
  const manual = readdirSync(join(REPOSITORY, 'docs'), { recursive: true })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `docs/${file.replaceAll(sep, '/')}`);
  // The loop also visits the files that it adds.
  const files = new Set(['README.md', ...manual]);
  for (const file of files) {
    const source = join(REPOSITORY, file);
    const target = join(PAGES, placeOf(file));
    mkdirSync(dirname(target), { recursive: true });
    if (file.endsWith('.md')) writeFileSync(target, pageOf(file, files));
    else if (statSync(source).isDirectory())
      writeFileSync(target, [file, '', ...readdirSync(source)].join('\n'));
    else cpSync(source, target);
  }
}

/** @param files receives the files that the page links to */
function pageOf(page, files) {
  const text = read(page).replace(CODE_COMMENT_OR_LINK, (match, comment, link) => {
    if (comment !== undefined) return '';
    if (link === undefined || /^([a-z]+:|#)/.test(link)) return match;
    const [path, anchor] = link.split('#');
    const file = posix.join(posix.dirname(page), path);
    if (file.startsWith('..') || !existsSync(join(REPOSITORY, file)))
      throw new Error(`${page} links to ${link}, which is not in the repository`);
    files.add(file);
    const place = posix.relative(posix.dirname(placeOf(page)), placeOf(file));
    return `](./${place}${anchor === undefined || !file.endsWith('.md') ? '' : `#${anchor}`})`;
  });
  return `---\nsearch: ${SEARCHED.test(page)}\n---\n${text}`;
}

/** The navigation: each heading of the manual's index, with the first link of each item below it. */
export function sidebar() {
  return read(INDEX)
    .split(/^## /m)
    .slice(1)
    .map((section, index) => ({
      text: section.slice(0, section.indexOf('\n')),
      collapsed: index > 0,
      items: [...section.matchAll(/^(?:-|\d+\.) \[([^\]]+)\]\(([^)]+)\)/gm)].map(([, text, link]) => ({
        text: text.replaceAll('`', ''),
        link: routeOf(posix.join(posix.dirname(INDEX), link)),
      })),
    }))
    .filter(({ items }) => items.length > 0);
}

/** Writes `llms.txt`, an index for coding assistants, and the Markdown of the staged pages, to which it links. */
export function writeLlmsText(output, base) {
  for (const page of readdirSync(PAGES, { recursive: true }).filter((file) => file.endsWith('.md'))) {
    mkdirSync(dirname(join(output, page)), { recursive: true });
    writeFileSync(join(output, page), readFileSync(join(PAGES, page), 'utf8').replace(/^---\n.*\n---\n/, ''));
  }
  const index = readFileSync(join(output, placeOf(INDEX)), 'utf8');
  // The format has the summary as a block quote below the title.
  writeFileSync(join(output, 'llms.txt'), index.replace('\n\n', '\n\n> ').replaceAll('](./', `](${base}`));
}

export function routeOf(page) {
  return `/${placeOf(page).replace(/(index)?\.md$/, '')}`;
}
