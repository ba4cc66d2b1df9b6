/**
 * The directory of the cluster demo, and the shell that kills the demo's servers and removes that directory. The shell acts when
 * its input closes, so the same code cleans up after Ctrl-C, a crash and `kill -9`.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createTemporaryDirectory } from '@grevy/runtime/temporary-directory';

/**
 * Each input line lists the process groups of the running servers. A `nats-server` outlives its broker on purpose, so it is found
 * by its PID file. The directory is renamed first: a `nats-server` that has not written that file yet then cannot, and exits.
 */
const CLEAN_UP = `
trap '' HUP INT TERM
while read -r line; do groups=$line; done
for group in $groups; do kill -9 "-$group"; done
mv "$1" "$1.ended"
for file in "$1.ended"/*/nats/server.pid "$1.ended"/grevy-gateway-*/server.pid; do kill -9 "$(cat "$file")"; done
sleep 0.3
rm -rf "$1" "$1.ended"`;

export interface DemoDirectory {
  readonly path: string;
  /** Has a process killed at the end. It must lead its own process group. The returned function withdraws it. */
  killAtEnd(pid: number): () => void;
  /** Kills the processes and removes the directory. */
  end(): Promise<void>;
}

export async function createDemoDirectory(): Promise<DemoDirectory> {
  const { path, remove } = await createTemporaryDirectory({ prefix: 'grevy-demo-' });
  const cleaner = spawn('/bin/sh', ['-c', CLEAN_UP, 'grevy-cleanup', path], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { PATH: `/usr/bin:/bin:${process.env['PATH']}` },
    detached: true,
  });
  const cleaned = once(cleaner, 'exit');
  const pids = new Set<number>();
  // A write fails only if somebody has killed the shell, which is no reason to stop the demo.
  cleaner.stdin.on('error', () => undefined);
  const publish = (): void => {
    if (cleaner.stdin.writable) cleaner.stdin.write(`${[...pids].join(' ')}\n`);
  };
  return {
    path,
    killAtEnd(pid) {
      pids.add(pid);
      publish();
      return () => {
        pids.delete(pid);
        publish();
      };
    },
    async end() {
      cleaner.stdin.end();
      await cleaned;
      await remove();
    },
  };
}
