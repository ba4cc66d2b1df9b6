// The commands with which the tutorial installs the archive and the tools of a new project, with npm and with pnpm.
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { applicationIn, applicationWith } from '@grevy/test-support/install/application';
import { packed } from '@grevy/test-support/install/archives';
import { scriptWith } from '@grevy/test-support/repository/pages';
import { expectFirstInstance } from './first-instance.js';

const PNPM = 'pnpm@12.32.0';
const TIMEOUT_MS = 900_000;

let archive: string;
let directory: string;
beforeAll(async () => {
  [archive] = await packed('grevy');
  directory = await mkdtemp(join(tmpdir(), 'grevy-tutorial-'));
}, TIMEOUT_MS);
afterAll(() => rm(directory, { recursive: true }), TIMEOUT_MS);

const blockWith = (part: string) =>
  scriptWith('docs/guides/getting-started.md', part).replace('/path/to', `'${dirname(archive)}'`);
const CREATE_PROJECT = ['grevy init', 'npm install\n'];

it('gives a server and a project whose tests pass with npm', { timeout: TIMEOUT_MS }, async () => {
  await applicationIn(directory).runScript(blockWith('npm init -y'));
  const shop = applicationIn(join(directory, 'shop'));
  await expectFirstInstance(shop);

  await shop.runScript(CREATE_PROJECT.map(blockWith).join(''));

  expect(await shop.runScript('npm test')).toMatch(/Tests +\d+ passed/);
});

it('gives the same with pnpm', { timeout: TIMEOUT_MS }, async () => {
  const tools = await applicationWith([PNPM]);
  onTestFinished(() => tools.remove(), TIMEOUT_MS);
  await mkdir(join(directory, 'pnpm-shop'));
  const shop = applicationIn(join(directory, 'pnpm-shop'), {
    // The tutorial is typed in a terminal. In CI, pnpm would refuse to add the new project's tools to the lockfile.
    CI: 'false',
    // `pnpm init` names the newest release, which pnpm would download and run in place of the pinned one.
    pnpm_config_pm_on_fail: 'ignore',
    XDG_CACHE_HOME: tools.directory,
    XDG_DATA_HOME: tools.directory,
    XDG_STATE_HOME: tools.directory,
  });
  const withPnpm = (script: string) =>
    shop.runScript(`PATH='${join(tools.directory, 'node_modules/.bin')}'${delimiter}$PATH\n${script}`);
  await withPnpm(blockWith('pnpm init'));
  await expectFirstInstance(shop);

  const rest = CREATE_PROJECT.map(blockWith).join('');
  await withPnpm(rest.replace(/^npm /gm, 'pnpm ').replace(/^npx /gm, 'pnpm exec '));

  expect(await withPnpm('pnpm test')).toMatch(/Tests +\d+ passed/);
});
