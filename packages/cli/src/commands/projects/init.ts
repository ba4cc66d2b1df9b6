/** `grevy init [FOLDER]`: a TypeScript project with models, workers and tests. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { shellWord } from '@grevy/api/shell-word';
import { type TemplateName, TEMPLATES } from '../../init/templates.js';
import { writeProject } from '../../init/write-project.js';
import { formatLines } from '../../terminal/format-text.js';

/** The command line runs as a bundle in the folder `dist` of the package `grevy`. */
const GREVY_FOLDER = fileURLToPath(new URL('../', import.meta.url));

export async function init(folder: string, template: TemplateName): Promise<void> {
  const files = await writeProject(folder, GREVY_FOLDER, template);
  const { nextStep, nextCommands } = TEMPLATES[template];
  const enter = resolve(folder) === process.cwd() ? [] : [`cd ${shellWord(folder)}`];
  const lines = (items: readonly string[]): string => items.map((item) => `  ${item}\n`).join('');
  // `pnpm init` names pnpm in `devEngines`, and npm rejects every command in such a project.
  const manager = existsSync(join(folder, 'pnpm-lock.yaml')) ? 'pnpm' : 'npm';
  const commands = (items: readonly string[]): string =>
    lines(items.map((item) => item.replace(/^npm/, manager)));
  process.stdout.write(
    formatLines(
      `Wrote a project into ${resolve(folder)}:\n${lines(files)}\n` +
        `Install its packages and run its tests:\n${commands([...enter, 'npm install', 'npm test'])}\n` +
        `${nextStep}:\n${commands(nextCommands)}`,
    ),
  );
}
