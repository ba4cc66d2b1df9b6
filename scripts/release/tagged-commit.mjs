// Checks that the working tree is exactly the commit that is tagged with the version.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../workspace.mjs';
import { outputOf, ReleaseFailure } from './programs.mjs';

const git = (...args) => outputOf('git', args);

/** @throws ReleaseFailure if a file differs from the commit, or the commit lacks the tag */
export function taggedCommit() {
  const changes = git('status', '--porcelain', '--untracked-files=normal');
  if (changes !== '') throw new ReleaseFailure(`The working tree has changes:\n${changes}`);
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const tags = git('tag', '--points-at', 'HEAD').split('\n').filter(Boolean);
  if (!tags.includes(`v${version}`)) {
    const found = tags.length === 0 ? 'no tag' : tags.join(', ');
    throw new ReleaseFailure(
      `The version is ${version}, so the commit needs the tag v${version}. It has ${found}.`,
    );
  }
  const [commit, seconds] = git('log', '-1', '--no-show-signature', '--format=%H %ct').split(' ');
  return { version, commit, commitSeconds: Number(seconds) };
}
