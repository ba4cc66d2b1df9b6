// A clone of the last commit, in which a test may tag, commit and release.
import { execFileSync, spawnSync } from 'node:child_process';
import { ROOT } from '@grevy/test-support/install/archives';
import { userEnvironment } from '@grevy/test-support/install/application';
import { readText } from '@grevy/test-support/repository/repository';

export const VERSION: string = JSON.parse(readText('package.json')).version;

export function scratchClone(directory: string) {
  execFileSync('git', ['clone', '--quiet', '--no-tags', '--depth=1', `file://${ROOT}`, directory]);
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  return {
    directory,
    git: (...args: string[]) =>
      execFileSync('git', [...author, ...args], { cwd: directory, encoding: 'utf8' }).trim(),
    release: (flags: readonly string[], variables: NodeJS.ProcessEnv = {}) =>
      spawnSync('npm', ['run', '--silent', 'release', '--', ...flags], {
        cwd: directory,
        env: { ...userEnvironment(), ...variables },
        encoding: 'utf8',
        maxBuffer: 2 ** 26,
      }),
  };
}
