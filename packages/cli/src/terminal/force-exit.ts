/** Ends the process whatever its threads are doing. */
import { spawn } from 'node:child_process';
import { MAX_EXIT_MS } from '../limits.js';
import { ExitCode } from './failure.js';

/** The watchdog's input closes when its parent has exited, so it never kills another process that has got the same ID. */
const WATCHDOG = `setTimeout(() => process.kill(${process.pid}, 'SIGKILL'), ${MAX_EXIT_MS});
process.stdin.on('close', () => process.exit()).resume();`;

/**
 * Exits with a failure. `process.exit` waits for all worker threads, so one that hangs in a native call would keep the process
 * alive. No timer of this process runs by then, which is why a child process has to kill it.
 */
export function forceExit(): never {
  try {
    const env = { ...process.env, NODE_OPTIONS: '' };
    spawn(process.execPath, ['-e', WATCHDOG], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
      windowsHide: true,
      env,
    });
  } finally {
    process.exit(ExitCode.FAILURE);
  }
}
