// `npm run release` makes nothing unless the tree is the tagged commit and the tests pass; a build knows its commit.
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { scratchClone, VERSION } from './scratch-clone.js';

const scratch = mkdtempSync(join(tmpdir(), 'grevy-release-checks-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const { directory, git, release } = scratchClone(join(scratch, 'clone'));
const COMMIT = git('rev-parse', 'HEAD');

beforeEach(() => {
  git('reset', '--hard', COMMIT);
  git('clean', '-dfx');
  git('tag', '--delete', ...git('tag').split('\n').filter(Boolean));
});

describe('npm run release', () => {
  /** Mocks, because no test here gets as far as the chart or the image. */
  const tools = join(scratch, 'tools');
  mkdirSync(tools);
  for (const tool of ['buildah', 'helm']) writeFileSync(join(tools, tool), '#!/bin/sh\n', { mode: 0o755 });
  const withTools = { PATH: tools + delimiter + process.env['PATH'], GREVY_HELM: join(tools, 'helm') };

  function expectRejection(flags: readonly string[], message: string): void {
    const { status, stderr } = release(flags, withTools);
    expect(stderr).toContain(message);
    expect(status).toBe(1);
    expect(existsSync(join(directory, 'release'))).toBe(false);
  }

  function tagWithTests(command: string): void {
    execFileSync('npm', ['pkg', 'set', `scripts.test:release=${command}`], { cwd: directory });
    git('commit', '--all', '--message=Other tests');
    git('tag', `v${VERSION}`);
  }

  it('rejects a commit without a tag, and one with the tag of another version', () => {
    expectRejection([], `needs the tag v${VERSION}. It has no tag.`);
    git('tag', 'v0.9.0');
    expectRejection(['--skip-tests'], `needs the tag v${VERSION}. It has v0.9.0.`);
  });

  it.each(['README.md', 'new-file.txt'])('rejects an uncommitted %s', (file) => {
    git('tag', `v${VERSION}`);
    appendFileSync(join(directory, file), 'more');

    expectRejection(['--skip-tests'], file);
  });

  it('rejects an unknown flag', () => {
    expectRejection(['--skip-test'], "Unknown option '--skip-test'");
  });

  it('stops when the tests fail', () => {
    tagWithTests('exit 3');

    expectRejection([], '"npm run test:release" has failed.');
  });

  it('stops when the tree changes during the tests', () => {
    tagWithTests('echo more >> README.md');

    expectRejection([], 'The working tree has changes');
  });

  it('does not resume the tests of another commit', () => {
    tagWithTests('exit 0');
    mkdirSync(join(directory, '.cache'));
    writeFileSync(join(directory, '.cache/release-progress.json'), JSON.stringify({ passed: { a: COMMIT } }));

    expectRejection(['--resume'], 'has tested another commit');
  });
});

describe('the version of a build', () => {
  const WITH_COMMIT = `${VERSION}+${COMMIT.slice(0, 8)}`;

  function versionIn(folder: string, variables = {}): string {
    mkdirSync(join(folder, 'packages/grevy/dist'), { recursive: true });
    const script = "import('./scripts/build/build-version.mjs').then((m) => m.writeBuildVersion())";
    execFileSync(process.execPath, ['-e', script], { cwd: folder, env: { ...process.env, ...variables } });
    return readFileSync(join(folder, 'packages/grevy/dist/version.txt'), 'utf8').trim();
  }

  it('has the commit, and says if a file differs from it', () => {
    expect(versionIn(directory)).toBe(WITH_COMMIT);
    appendFileSync(join(directory, 'README.md'), 'more');
    expect(versionIn(directory)).toBe(`${WITH_COMMIT}.modified`);
  });

  it('has the commit of an export', () => {
    const exported = join(scratch, 'exported');
    git('archive', '--prefix=exported/', `--output=${exported}.tar`, 'HEAD', 'package.json', 'scripts');
    execFileSync('tar', ['-xf', `${exported}.tar`], { cwd: scratch });

    expect(versionIn(exported)).toBe(WITH_COMMIT);
  });

  it('has none in a copy of the sources inside of another repository, unless it is told', () => {
    git('checkout-index', '--prefix=copy/', 'package.json', ...git('ls-files', 'scripts/build').split('\n'));
    const copy = join(directory, 'copy');

    expect(versionIn(copy)).toBe(VERSION);
    expect(versionIn(copy, { GREVY_COMMIT: COMMIT })).toBe(WITH_COMMIT);
  });
});
