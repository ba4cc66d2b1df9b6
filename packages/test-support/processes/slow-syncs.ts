// Slow or hanging syncs of a process and its children, including `nats-server`. It needs Linux 5.19 and a C compiler.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const HANGING_MS = 3_600_000;

export class SlowSyncs {
  private constructor(private readonly directory: string) {}

  /** Undefined where the instrument does not work. */
  static build(): SlowSyncs | undefined {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-slow-sync-'));
    process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
    const program = join(directory, 'slow-sync');
    spawnSync('cc', [
      '-std=c23',
      '-pthread',
      '-o',
      program,
      fileURLToPath(new URL('slow-sync.c', import.meta.url)),
    ]);
    return spawnSync(program, ['/dev/null', 'true']).status === 0 ? new SlowSyncs(directory) : undefined;
  }

  /** A program to start in place of `node` for a broker. The process keeps its PID. */
  nodeOf(nodeId: number): string {
    const script = join(this.directory, `node-${nodeId}`);
    const words = [join(this.directory, 'slow-sync'), this.#controlOf(nodeId), process.execPath];
    writeFileSync(script, `#!/bin/sh\nexec '${words.join("' '")}' "$@"\n`, { mode: 0o755 });
    return script;
  }

  /** Also applies to the syncs that are waiting, so 0 ends a hang. */
  setDelay(nodeId: number, delayMs: number): void {
    const control = this.#controlOf(nodeId);
    writeFileSync(`${control}.new`, String(Math.round(delayMs)));
    renameSync(`${control}.new`, control);
  }

  #controlOf(nodeId: number): string {
    return join(this.directory, `delay-${nodeId}`);
  }
}
