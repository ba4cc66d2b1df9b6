// `npm run check`: types, linters, the formatter and the checks of this folder. Linters and formatter read the files that differ
// from main, or with `--all` every file.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { changedFiles } from '../changes.mjs';
import { TestRun } from '../test/test-run.mjs';
import { testFiles } from '../test/tiers.mjs';
import { ROOT } from '../workspace.mjs';

/** A longer list may not fit on a command line, which is shortest on Windows. */
const MAX_NAMED_FILES = process.platform === 'win32' ? 100 : 1_000;
/** A change of the rules concerns every file. */
const RULES = /^(\.oxlintrc|\.prettier|eslint\.config|package-lock)/;

const { values } = parseArgs({ options: { all: { type: 'boolean' } } });
const changed = values.all ? undefined : changedFiles()?.filter((path) => existsSync(join(ROOT, path)));
const isAll =
  changed === undefined || changed.length > MAX_NAMED_FILES || changed.some((path) => RULES.test(path));
const run = new TestRun();

/** @param pattern the changed files that the tool reads @param everything its argument for all files */
async function tool(name, args, pattern, everything) {
  const files = isAll ? [everything] : changed.filter((path) => pattern.test(path));
  if (files.length > 0) await run.script(`${name} has complaints.`, [...args, ...files]);
}

const oxlint = () =>
  tool(
    'Oxlint',
    ['node_modules/oxlint/bin/oxlint'],
    /^packages\/(exporters\/)?[^/]+\/src\/.*\.tsx?$/,
    'packages',
  );

const eslint = () =>
  tool(
    'ESLint',
    [
      ...['node_modules/eslint/bin/eslint.js', '--no-warn-ignored'],
      ...['--cache', '--cache-strategy', 'content', '--cache-location', '.cache/eslint'],
    ],
    /\.([cm]?js|tsx?)$/,
    '.',
  );

const prettier = () =>
  tool(
    'Prettier',
    [
      'node_modules/prettier/bin/prettier.cjs',
      '--check',
      '--cache',
      '--ignore-unknown',
      '--log-level',
      'warn',
    ],
    /./,
    '.',
  );

// The build checks the types of the source, and the other checks read what it has made.
if (await run.build('--check')) {
  await run.step('the checks', () =>
    Promise.all([oxlint(), eslint(), prettier(), run.job({ tier: 'check', files: testFiles('check') })]),
  );
}
await run.finish();
