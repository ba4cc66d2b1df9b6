// A search server that takes everything at once, in a process of its own so that its work is not counted. Needs Python 3.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('./target.py', import.meta.url));

/** `SEARCH_URL` names a real server to measure instead. */
export async function startTarget() {
  if (process.env.SEARCH_URL !== undefined) return { url: process.env.SEARCH_URL, stop: () => undefined };
  const target = spawn('python3', [PROGRAM], { stdio: ['pipe', 'pipe', 'inherit'] });
  const [port] = await once(target.stdout, 'data');
  return { url: `http://127.0.0.1:${String(port).trim()}`, stop: () => target.kill() };
}
