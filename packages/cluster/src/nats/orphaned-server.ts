/** Ends the `nats-server` that a killed broker has left behind: it still holds the ports and the files. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Runtime } from '@grevy/protocol';
import { STOP_TIMEOUT_MS } from '../limits.js';
import { connectTo } from './connection.js';
import type { ClientAccess } from './server-configuration.js';

const ANSWER_TIMEOUT_MS = 500;
const POLL_MS = 50;

/**
 * Stops a leftover server. The stored process ID may have been reused, so the process is signalled only if a server accepts this
 * directory's password.
 */
export async function stopOrphan(directory: string, runtime: Runtime): Promise<void> {
  const access = await accessOf(join(directory, 'server.conf'));
  if (access === undefined || !(await answers(access))) return;
  const pid = Number(await readFile(join(directory, 'server.pid'), 'utf8').catch(() => ''));
  if (!Number.isSafeInteger(pid) || pid <= 0) return;
  const deadlineMs = runtime.monotonicMs() + STOP_TIMEOUT_MS;
  let isRunning = signal(pid, 'SIGTERM');
  while (isRunning) {
    await new Promise<void>((resolve) => runtime.after(POLL_MS, resolve));
    isRunning = signal(pid, runtime.monotonicMs() < deadlineMs ? 0 : 'SIGKILL');
  }
}

async function accessOf(path: string): Promise<ClientAccess | undefined> {
  const text = await readFile(path, 'utf8').catch(() => '');
  const port = Number(/"listen": "127\.0\.0\.1:(\d+)"/.exec(text)?.[1]);
  const password = /"password": "([\w-]+)"/.exec(text)?.[1];
  return port > 0 && password !== undefined ? { port, password } : undefined;
}

async function answers(access: ClientAccess): Promise<boolean> {
  try {
    const connection = await connectTo(access, { isLasting: false, timeoutMs: ANSWER_TIMEOUT_MS });
    await connection.close();
    return true;
  } catch {
    return false;
  }
}

/** Sends a signal to a process, and returns whether the process exists. */
function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}
