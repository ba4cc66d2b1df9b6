/** `grevy init [FOLDER]`: a TypeScript project with models, workers and tests. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type TemplateName, TEMPLATES } from '../../init/templates.js';
import { writeProject } from '../../init/write-project.js';
import { formatLines } from '../../terminal/format-text.js';

/** The command line runs as a bundle in the folder `dist` of the package `grevy`. */
const GREVY_FOLDER = fileURLToPath(new URL('../', import.meta.url));

export async function init(folder: string, template: TemplateName): Promise<void> {
  const files = await writeProject(folder, GREVY_FOLDER, template);
  const { nextStep, nextCommands } = TEMPLATES[template];
  const enter =
    resolve(folder) === process.cwd() ? [] : [`cd ${/^[\w./-]+$/.test(folder) ? folder : `"${folder}"`}`];
  const lines = (items: readonly string[]): string => items.map((item) => `  ${item}\n`).join('');
  process.stdout.write(
    formatLines(
      `Wrote a project into ${resolve(folder)}:\n${lines(files)}\n` +
        `Install its packages and run its tests:\n${lines([...enter, 'npm install', 'npm test'])}\n` +
        `${nextStep}:\n${lines(nextCommands)}`,
    ),
  );
}
