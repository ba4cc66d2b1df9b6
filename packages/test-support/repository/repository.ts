import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { headingsOf, linksOf } from './markdown.js';

const REPOSITORY = fileURLToPath(new URL('../../../', import.meta.url));
const NOT_OURS = new Set(['node_modules', 'dist', 'facts']);

export const readText = (path: string, root = REPOSITORY): string => readFileSync(join(root, path), 'utf8');

/** Files below a directory whose names end so; paths from the top of the repository. */
export function filesBelow(directory: string, ending: RegExp): readonly string[] {
  return readdirSync(join(REPOSITORY, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = `${directory}/${entry.name}`;
    if (entry.isDirectory()) return NOT_OURS.has(entry.name) ? [] : filesBelow(path, ending);
    return ending.test(entry.name) ? [path] : [];
  });
}

/** The links of a page that lead to no file, or to no heading of it. Addresses of other sites are not followed. */
export function brokenLinks(path: string, root = REPOSITORY): readonly string[] {
  return linksOf(readText(path, root))
    .filter((target) => !/^[a-z]+:/.test(target))
    .filter((target) => {
      const [file = '', anchor] = target.split('#');
      const linked = file === '' ? path : join(dirname(path), file);
      if (!existsSync(join(root, linked))) return true;
      return (
        anchor !== undefined &&
        !headingsOf(readText(linked, root)).some((heading) => heading.anchor === anchor)
      );
    });
}
