/**
 * The temporary directory of the `nats-server` beside a standalone gateway. If the gateway is killed, a shell that waits for its
 * exit stops the server and removes the directory. If that shell is killed too, as in a container, the next gateway cleans up.
 */
import { spawn } from 'node:child_process';
import type { Runtime } from '@grevy/protocol';
import { createTemporaryDirectory, type TemporaryDirectory } from '@grevy/runtime/temporary-directory';
import { stopOrphan } from './orphaned-server.js';

/**
 * A shell script that cleans up after the gateway. `read` blocks until the gateway exits and so closes the script's input. The
 * `nats-server` can simply be killed, because that of a gateway stores no data.
 */
const CLEAN_UP = 'read -r line; kill -9 "$(cat "$1/server.pid")"; rm -rf "$1"';

/** Creates the temporary directory. Stop the `nats-server` before removing the directory. */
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
  // Errors are ignored, because Windows has no POSIX shell.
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
