/**
 * Detects saved files. It polls after each file system event. Between events, the interval grows with the cost of a poll, so a
 * large project uses no more CPU than a small one (ADR 305).
 */
import { dirname, relative, resolve } from 'node:path';
import { DEV_IDLE_POLL_SHARE } from '../limits.js';
import { FilePoller } from '../terminal/file-poller.js';
import type { FileEvents } from './file-events.js';

export interface WatchedFiles {
  readonly find: () => Promise<readonly string[]>;
  /** Returns whether a new file at this path in the project could be one of the watched files. */
  readonly mayInclude?: (path: string) => boolean;
}

/**
 * Returns a function for the caller's polling loop. That function calls `apply` if the files have changed and are no longer being
 * written.
 * @param events triggers an earlier poll
 */
export async function onSave(
  events: FileEvents,
  { find, mayInclude }: WatchedFiles,
  apply: () => Promise<void> | void,
): Promise<() => Promise<void>> {
  let known: ReadonlySet<string> = new Set();
  let hasEvent = false;
  let nextPollMs = 0;
  events.listen((path, isNewFolder) => {
    hasEvent ||= isNewFolder || known.has(path) || mayInclude?.(relative('.', path)) === true;
  });
  const poller = new FilePoller(async () => {
    const files = await find();
    known = withFolders(files);
    return files;
  });
  const poll = async (): Promise<string | undefined> => {
    hasEvent = false;
    const [startedMs, usage] = [performance.now(), process.cpuUsage()];
    const polled = await poller.poll();
    const { user, system } = process.cpuUsage(usage);
    // Estimate the poll's cost by the smaller measure. Elapsed time also includes waits for network drives, and CPU time also
    // includes the server's work.
    const costMs = Math.min(performance.now() - startedMs, (user + system) / 1_000);
    nextPollMs = polled === undefined ? 0 : performance.now() + costMs / DEV_IDLE_POLL_SHARE;
    return polled?.fingerprint;
  };
  await poll();
  let applied = await poll();
  return async () => {
    if (!hasEvent && performance.now() < nextPollMs) return;
    const current = await poll();
    if (current === undefined || current === applied) return;
    applied = current;
    await apply();
  };
}

/** Returns the files with all their ancestor folders, because moving a folder raises no events for the files in it. */
function withFolders(files: readonly string[]): ReadonlySet<string> {
  const paths = new Set(files.map((file) => resolve(file)));
  for (const path of paths) paths.add(dirname(path));
  return paths;
}
