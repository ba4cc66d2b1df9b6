/** Notices saved files by polling: editors that replace a file, network drives and the mounts of containers defeat file events. */
import { stat } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { stopSignal } from './stop-signals.js';

export interface FileStamp {
  /** A text that changes whenever the file is saved. */
  readonly text: string;
  readonly changedMs: number;
}

export interface PolledFiles {
  /** A text that changes whenever a file is saved, added or removed. */
  readonly fingerprint: string;
  /** The stamps of the files that exist, by path. */
  readonly stamps: ReadonlyMap<string, FileStamp>;
}

export class FilePoller {
  #previous: string | undefined;

  constructor(private readonly findFiles: () => Promise<readonly string[]>) {}

  /**
   * Returns the state of the files, or undefined if it differs from the previous poll, because a file may still be half written.
   */
  async poll(): Promise<PolledFiles | undefined> {
    const stamps = new Map<string, FileStamp>();
    // An error only becomes part of the fingerprint. The code that reads the files will meet the same error and report it.
    const found = await this.findFiles().catch(String);
    for (const path of typeof found === 'string' ? [] : found) {
      const state = await stat(path).catch(() => undefined);
      if (state?.isFile() !== true) continue;
      stamps.set(path, { text: `${state.size} ${state.mtimeMs} ${state.ctimeMs}`, changedMs: state.ctimeMs });
    }
    const fingerprint = JSON.stringify([found, [...stamps]]);
    const isSettled = fingerprint === this.#previous;
    this.#previous = fingerprint;
    return isSettled ? { fingerprint, stamps } : undefined;
  }
}

/** Returns a function that sleeps and then resolves to true. After the first Ctrl-C, it resolves to false at once. */
export function pauseUntilStopped(): (ms: number) => Promise<boolean> {
  const stopped = new AbortController();
  void stopSignal(() => undefined).then(() => stopped.abort());
  return (ms) => setTimeout(ms, true, { signal: stopped.signal }).catch(() => false);
}
