// `npm run release`: tests the tagged commit, and makes all files of its release in `release/` (ADR 250). It publishes nothing.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '../workspace.mjs';
import { buildImage, pullBaseImages } from './image.mjs';
import { outputOf, ReleaseFailure, run } from './programs.mjs';
import { taggedCommit } from './tagged-commit.mjs';

const OPTIONS = {
  'skip-tests': { type: 'boolean' },
  resume: { type: 'boolean' },
  'node-image': { type: 'string' },
  'nats-image': { type: 'string' },
};
const HELM = process.env.GREVY_HELM ?? 'helm';
const TRIAL_NOTICE = 'This is a trial build: npm run test:release was not run. Do not publish it.';

try {
  release(parseArgs({ options: OPTIONS }).values);
} catch (error) {
  if (!(error instanceof ReleaseFailure || error.code?.startsWith('ERR_PARSE_ARGS'))) throw error;
  console.error(`No release was made. ${error.message}`);
  process.exitCode = 1;
}

function release(options) {
  const tagged = taggedCommit();
  const isTrial = options['skip-tests'] === true;
  const name = isTrial ? `${tagged.version}-trial` : tagged.version;
  const target = join(ROOT, 'release', name);
  if (existsSync(target)) throw new ReleaseFailure(`${target} exists already. Move or remove it first.`);
  // The tests take hours, so whatever the later steps need is checked before them.
  outputOf(HELM, ['version']);
  const baseImages = pullBaseImages({ NODE_IMAGE: options['node-image'], NATS_IMAGE: options['nats-image'] });
  if (!isTrial) test(tagged, options.resume === true);

  const unfinished = `${target}.unfinished`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  const scratch = mkdtempSync(join(tmpdir(), 'grevy-release-'));
  try {
    makeFiles({ ...tagged, name, isTrial, baseImages }, scratch, unfinished);
    if (isTrial) writeFileSync(join(unfinished, 'TRIAL.txt'), `${TRIAL_NOTICE}\n`);
    writeChecksums(unfinished);
    renameSync(unfinished, target);
  } finally {
    for (const folder of [scratch, unfinished]) rmSync(folder, { recursive: true, force: true });
  }
  console.log(`\n${relative(ROOT, target)} has:\n  ${readdirSync(target).sort().join('\n  ')}`);
  if (isTrial) console.log(`\n${TRIAL_NOTICE}`);
}

function test({ commit }, resumes) {
  const progress = join(ROOT, '.cache/release-progress.json');
  if (resumes && existsSync(progress)) {
    const { passed } = JSON.parse(readFileSync(progress, 'utf8'));
    if (Object.values(passed).some((passedAt) => passedAt !== commit))
      throw new ReleaseFailure('The last run has tested another commit, so it cannot be resumed.');
  }
  // With CI set, a test that is skipped for a missing tool fails the run.
  run('npm', ['run', 'test:release', ...(resumes ? ['--', '--resume'] : [])], { env: { CI: 'true' } });
  if (taggedCommit().commit !== commit) throw new ReleaseFailure('The commit has changed during the tests.');
}

/** Builds a fresh export of the commit, so that neither ignored files nor an old `node_modules` get into the release. */
function makeFiles(build, scratch, target) {
  const { commit, commitSeconds, name, isTrial } = build;
  const source = join(scratch, 'source');
  mkdirSync(source);
  run('git', ['archive', '--output', `${source}.tar`, commit]);
  run('tar', ['-xf', `${source}.tar`], { cwd: source });
  const env = { SOURCE_DATE_EPOCH: String(commitSeconds), GREVY_TRIAL_BUILD: isTrial ? 'true' : '' };
  const inSource = { cwd: source, env };
  run('npm', ['ci', '--no-audit', '--no-fund', '--ignore-scripts', '--include=dev'], inSource);
  run('npm', ['run', 'build'], inSource);
  run(process.execPath, ['scripts/release/pack.mjs', target], inSource);
  const versions = ['--version', name, '--app-version', name];
  run(HELM, ['package', 'container/chart', ...versions, '--destination', scratch], inSource);
  // Helm gives the chart the same file name as npm gives the package.
  writeFileSync(join(target, `grevy-chart-${name}.tgz`), readFileSync(join(scratch, `grevy-${name}.tgz`)));
  buildImage(build, { source, scratch, target });
  run(process.execPath, ['scripts/release/check-dependencies.mjs', 'outdated'], inSource);
}

/** In the format of `sha256sum --check`. */
function writeChecksums(folder) {
  const hashOf = (file) =>
    createHash('sha256')
      .update(readFileSync(join(folder, file)))
      .digest('hex');
  const lines = readdirSync(folder)
    .sort()
    .map((file) => `${hashOf(file)}  ${file}\n`);
  writeFileSync(join(folder, 'SHA256SUMS'), lines.join(''));
}
