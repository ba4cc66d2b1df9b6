/**
 * The temporary directory of the `nats-server` beside a standalone gateway. Neither outlives a gateway that is killed: a shell
 * that waits for the end of the gateway removes both. Where that is killed too, as in a container, the next gateway does.
 */
import { spawn } from 'node:child_process';
import type { Runtime } from '@grevy/protocol';
import { createTemporaryDirectory, type TemporaryDirectory } from '@grevy/runtime/temporary-directory';
import { stopOrphan } from './orphaned-server.js';

/** Its input ends when the gateway does. The server keeps nothing that it would have to save. */
const CLEAN_UP = 'read -r line; kill -9 "$(cat "$1/server.pid")"; rm -rf "$1"';

/** Stop the `nats-server` before you remove it. */
export async function createGatewayDirectory(runtime: Runtime, parent?: string): Promise<TemporaryDirectory> {
  const { path, remove } = await createTemporaryDirectory({
    prefix: 'grevy-gateway-',
    parent,
    onAbandoned: (abandoned) => stopOrphan(abandoned, runtime),
  });
  const cleaner = spawn('/bin/sh', ['-c', CLEAN_UP, 'grevy-cleanup', path], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  // Windows has no such shell.
  cleaner.on('error', () => undefined);
  cleaner.unref();
  return {
    path,
    async remove() {
      cleaner.kill('SIGKILL');
      await remove();
    },
  };
}
