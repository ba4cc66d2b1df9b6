// The files that a change touches, as Git knows them.
import { spawnSync } from 'node:child_process';
import { ROOT } from './workspace.mjs';

/** The lines that Git prints; undefined if it fails or is not installed. */
function git(...args) {
  const options = { cwd: ROOT, encoding: 'utf8', maxBuffer: 2 ** 26 };
  const { status, stdout } = spawnSync('git', ['-c', 'core.quotePath=false', ...args], options);
  return status === 0 ? stdout.split('\n').filter((line) => line !== '') : undefined;
}

export const headCommit = () => git('rev-parse', 'HEAD')?.[0];

export const hasWholeHistory = () => git('rev-parse', '--is-shallow-repository')?.[0] === 'false';

/** The files, committed or not, that these paths or patterns of Git name. */
export const filesMatching = (paths) =>
  git('ls-files', '--cached', '--others', '--exclude-standard', '--', ...paths);

/** Changed, new and deleted files, committed or not; undefined if the history does not have the base. */
function changedSince(base) {
  const tracked = base && git('diff', '--name-only', '--no-renames', base, '--');
  return tracked && [...tracked, ...git('ls-files', '--others', '--exclude-standard')];
}

/** A clean clone of main cannot tell which commits are new, so those of this many hours before the last one count as new. */
const RECENT_HOURS = 6;

/** The change against main, or the recent commits if there is none; undefined without the history. */
export function recentlyChangedFiles() {
  const changed = changedFiles();
  if (changed?.length > 0) return changed;
  const beforeSeconds = Number(git('log', '-1', '--format=%ct')?.[0]) - RECENT_HOURS * 3600;
  return changedSince(git('rev-list', '-1', '--first-parent', `--min-age=${beforeSeconds}`, 'HEAD')?.[0]);
}

/** The change against `GREVY_BASE`, or against the commit at which this branch left main; undefined without that history. */
export function changedFiles() {
  const given = process.env.GREVY_BASE;
  const bases = (given ? [given] : ['origin/main', 'main']).map(
    (name) => git('merge-base', name, 'HEAD')?.[0],
  );
  const base = bases.find((commit) => commit !== undefined);
  if (given && base === undefined) throw new Error(`GREVY_BASE names no commit of this history: ${given}`);
  return changedSince(base);
}
