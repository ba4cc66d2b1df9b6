/** `grevy init [FOLDER]`: a small TypeScript project with a model, a worker and tests. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeProject } from '../init/write-project.js';
import { formatLines } from '../terminal/format-text.js';

/** The command line runs as a bundle in the folder `dist` of the package `grevy`. */
const GREVY_FOLDER = fileURLToPath(new URL('../', import.meta.url));

export async function init(folder: string): Promise<void> {
  const files = await writeProject(folder, GREVY_FOLDER);
  const enter =
    resolve(folder) === process.cwd() ? [] : [`cd ${/^[\w./-]+$/.test(folder) ? folder : `"${folder}"`}`];
  const lines = (items: readonly string[]): string => items.map((item) => `  ${item}\n`).join('');
  process.stdout.write(
    formatLines(
      `Wrote a project into ${resolve(folder)}:\n${lines(files)}\n` +
        `Install its packages and run its tests:\n${lines([...enter, 'npm install', 'npm test'])}\n` +
        `Then run the server and the worker, each in its own terminal:\n${lines(['npx grevy start', 'npm start'])}`,
    ),
  );
}
