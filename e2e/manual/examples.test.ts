// Follows every page of the manual from top to bottom, as a reader does who has installed the packed archives.
import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import {
  applicationWith,
  TOOLS,
  userEnvironment,
  type Application,
} from '@grevy/test-support/install/application';
import { packed } from '@grevy/test-support/install/archives';
import { brokenLinks, readText } from '@grevy/test-support/repository/repository';
import {
  APPLICATION_GUIDE,
  CLIENTS_GUIDE,
  examplesOf,
  PACKAGE_READMES,
  USER_PAGES,
  type Example,
} from '@grevy/test-support/repository/pages';
import { Terminal } from './terminal.js';

/** By file of settings: the one warning that its page explains. */
const ANNOUNCED_WARNINGS = {
  'keycloak.yaml': expect.stringMatching(/^grevy: \S+clientIdClaim is client_id\..*\n$/),
};

const TIMEOUT_MS = 600_000;
/** What these commands show trails the command before them, so a reader would try them again. */
const QUERY = /grevy (status|instances?|incidents|timers)\b|^tail |\/records /;
const NEEDS_SERVER = /new GrevyClient\((?!\{ transport)|grevy (user|deploy|job-policy|instances|erase)|curl /;

const PROJECT = JSON.stringify({ private: true, type: 'module', dependencies: { grevy: '2.2.0' } });
const TSCONFIG = JSON.stringify({
  compilerOptions: { strict: true, module: 'nodenext', target: 'es2022', lib: ['esnext'], types: ['node'] },
  include: ['*/*.ts'],
});

let application: Application;
beforeAll(async () => {
  const archives = await packed('grevy', 'client', 'testing');
  application = await applicationWith([
    ...archives,
    ...TOOLS,
    '@opentelemetry/api@1.10.0',
    'pg@8.23.1',
    'zod@4.7.4',
  ]);
}, 900_000);
afterAll(() => application.remove());

const folderOf = (page: string): string => page.replace(/\.md$/, '').replaceAll('/', '-');

async function follow(example: Example, terminal: Terminal, directory: string): Promise<void> {
  switch (example.kind) {
    case 'file':
      await appendFile(join(directory, example.name), terminal.adapted(example.text));
      if (example.name.endsWith('.yaml') && !example.name.endsWith('contract.yaml')) {
        const checked = await terminal.run(`grevy config --config ${example.name}`);
        const stderr = ANNOUNCED_WARNINGS[example.name] ?? '';
        expect(checked, example.name).toMatchObject({ exitCode: 0, stderr });
      }
      return;
    case 'program': {
      await writeFile(join(directory, 'example.ts'), example.text);
      const { stdout, ...rest } = await terminal.run('node --import tsx example.ts');
      expect(rest, example.text).toEqual({ exitCode: 0, stderr: '' });
      expect(stdout.trimEnd(), example.text).toBe(example.output);
      return;
    }
    case 'command': {
      const type = async (): Promise<void> => {
        const { exitCode, stdout, stderr } = await terminal.run(example.text);
        const transcript = `$ ${example.text}\n${stdout}${stderr}`;
        expect(exitCode, transcript).toBe(example.exitCode);
        // curl succeeds even if the REST API responds with a problem.
        expect(stdout, transcript).not.toContain('"about:blank"');
        expect(terminal.matches(stdout, example.output ?? '…'), transcript).toBe(true);
      };
      return QUERY.test(example.text) ? vi.waitFor(type, { timeout: 30_000, interval: 500 }) : type();
    }
    case 'background':
      return terminal.start(example.commands);
  }
}

it.each(
  USER_PAGES.filter(
    (page) => ![APPLICATION_GUIDE, CLIENTS_GUIDE].includes(page) && examplesOf(page).length > 0,
  ),
)('runs the examples of %s', { timeout: TIMEOUT_MS }, async (page) => {
  const examples = examplesOf(page);
  const directory = join(application.directory, folderOf(page));
  await mkdir(directory);
  await writeFile(join(directory, 'package.json'), PROJECT);
  const path = [join(application.directory, 'node_modules/.bin'), process.env['PATH']].join(delimiter);
  const terminal = await Terminal.open(directory, { ...userEnvironment(), PATH: path }, readText(page));
  onTestFinished(() => terminal.close());

  const startsServer = examples.some(
    (example) => example.kind === 'background' && /grevy start|npm run dev/.test(example.commands.join()),
  );
  const needsServer = examples.some((example) => 'text' in example && NEEDS_SERVER.test(example.text));
  if (needsServer && !startsServer) await terminal.start(['grevy start']);

  for (const example of examples) await follow(example, terminal, directory);
});

it('compiles the TypeScript examples in strict mode', { timeout: TIMEOUT_MS }, async () => {
  const files: Record<string, string> = { 'types/package.json': PROJECT, 'types/tsconfig.json': TSCONFIG };
  for (const page of USER_PAGES) {
    for (const [index, example] of examplesOf(page).entries()) {
      if (example.kind !== 'program' && example.kind !== 'file') continue;
      const path = `types/${folderOf(page)}/${example.kind === 'file' ? example.name : `${index}.ts`}`;
      files[path] = (files[path] ?? '') + example.text;
    }
  }
  await application.write(files);

  expect(await application.run(undefined, 'tsc', '--project', 'types', '--noEmit', '--skipLibCheck')).toBe(
    '',
  );
});

it('has no broken link in the installed pages', () => {
  const installed = join(application.directory, 'node_modules/grevy');
  const pages = USER_PAGES.filter((page) => !PACKAGE_READMES.includes(page));

  expect(pages.flatMap((page) => brokenLinks(page, installed))).toEqual([]);
});
