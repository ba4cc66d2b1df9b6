// Writes the version with its commit, such as `1.0.0+316c0804`, beside the bundles. It is in no bundle, so a commit rebuilds nothing.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));
/** For `grevy --version`, and for the monitor in both of its places. */
const FOLDERS = ['packages/grevy/dist', 'packages/grevy/dist/monitor', 'packages/server/dist/monitor'];
const COMMIT = /^[0-9a-f]{8}/;

export function writeBuildVersion() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const metadata = [...sourceOfBuild(), ...(process.env.GREVY_TRIAL_BUILD ? ['trial'] : [])];
  const text = metadata.length > 0 ? `${version}+${metadata.join('.')}\n` : `${version}\n`;
  for (const folder of FOLDERS.filter((each) => existsSync(join(root, each)))) {
    const file = join(root, folder, 'version.txt');
    if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
  }
}

/** The commit, and `modified` if tracked files differ from it. Empty if nothing tells. */
function sourceOfBuild() {
  // Sources without a history may lie inside of another repository.
  const head = existsSync(join(root, '.git')) ? COMMIT.exec(git('rev-parse', 'HEAD')) : null;
  if (head !== null) {
    const changes = git('--no-optional-locks', 'status', '--porcelain', '--untracked-files=no');
    return changes === '' ? [head[0]] : [head[0], 'modified'];
  }
  // `git archive` writes the commit into this file. The Dockerfile passes the variable on.
  const archived = readFileSync(new URL('archived-commit.txt', import.meta.url), 'utf8');
  return COMMIT.exec(archived) ?? COMMIT.exec(process.env.GREVY_COMMIT ?? '') ?? [];
}

/** Empty if Git fails or is not installed. */
const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout ?? '';
