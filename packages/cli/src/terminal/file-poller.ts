/** Notices saved files by polling: editors that replace a file, network drives and the mounts of containers defeat file events. */
import { stat } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { stopSignal } from './stop-signals.js';

export interface FileStamp {
  /** Changes when the file is saved. */
  readonly text: string;
  readonly changedMs: number;
}

export interface PolledFiles {
  /** Changes when a file is saved, added or removed. */
  readonly fingerprint: string;
  /** Of the files that exist. */
  readonly stamps: ReadonlyMap<string, FileStamp>;
}

export class FilePoller {
  #previous: string | undefined;

  constructor(private readonly findFiles: () => Promise<readonly string[]>) {}

  /** Undefined if the files differ from the previous poll, because one of them may still be half written. */
  async poll(): Promise<PolledFiles | undefined> {
    const stamps = new Map<string, FileStamp>();
    // Whoever reads the files will fail for the same reason, and report it.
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

/** @returns a pause that resolves to true when its time is over, and to false at once from the first Ctrl-C on */
export function pauseUntilStopped(): (ms: number) => Promise<boolean> {
  const stopped = new AbortController();
  void stopSignal(() => undefined).then(() => stopped.abort());
  return (ms) => setTimeout(ms, true, { signal: stopped.signal }).catch(() => false);
}
