import type { ChildProcess } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Stops a process until it gets SIGCONT. Linux hands SIGSTOP to one thread, and the others run on until that one has been
 * scheduled. On a busy machine, that is long enough to answer a request.
 */
export async function freezeProcess(child: ChildProcess): Promise<void> {
  child.kill('SIGSTOP');
  const threads = `/proc/${child.pid}/task`;
  while (existsSync(threads) && readdirSync(threads).some((id) => isRunning(`${threads}/${id}/status`)))
    await sleep(5);
}

function isRunning(statusFile: string): boolean {
  try {
    return !/^State:\s+[TtZX]/m.test(readFileSync(statusFile, 'utf8'));
  } catch {
    // The thread has ended.
    return false;
  }
}
