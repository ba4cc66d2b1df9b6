// Checks the links of the built site, because the generator looks at neither anchors nor the navigation.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

const ORIGIN = 'https://site.invalid';

/** @returns a line for each link that leads to no file below `base`, or to no element of its page */
export function deadLinks(folder, base) {
  const pages = new Map(
    readdirSync(folder, { recursive: true })
      .filter((file) => file.endsWith('.html'))
      .map((file) => [file.replaceAll(sep, '/'), readFileSync(join(folder, file), 'utf8')]),
  );
  const isAlive = ({ origin, pathname, hash }) => {
    if (origin !== ORIGIN) return true;
    if (!pathname.startsWith(base)) return false;
    const file = decodeURIComponent(pathname.replace(/\/$/, '/index.html').slice(base.length));
    if (hash === '') return existsSync(join(folder, file));
    return pages.get(file)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`) === true;
  };
  return [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/<(?:a|img) [^>]*?\b(?:href|src)="([^"]*)"/g)]
      .filter(([, link]) => !isAlive(new URL(link, ORIGIN + base + page)))
      .map(([, link]) => `${page}: ${link}`),
  );
}
