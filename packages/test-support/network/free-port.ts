/** Ports for servers that cannot choose one themselves, or that have to come back at the same address. */
import { once } from 'node:events';
import { createServer } from 'node:net';

/** The ranges lie below the default ports and below those that the system hands out. */
const FIRST_PORT = 14_000;
const RANGES = 4;
const PORTS_PER_RANGE = 3_000;

/** A port is unbound until its server starts, and during a restart. So each file that runs at the same time has its own range. */
const range = Number(process.env['GREVY_TEST_SLOT'] ?? process.env['VITEST_POOL_ID'] ?? 0) % RANGES;
/** Starts at random, because other runs of the tests may share the machine. */
let offset = Math.floor(Math.random() * PORTS_PER_RANGE);

export async function freePort(): Promise<number> {
  for (;;) {
    offset = (offset + 1) % PORTS_PER_RANGE;
    const port = FIRST_PORT + range * PORTS_PER_RANGE + offset;
    if (await isFree(port)) return port;
  }
}

export function freePorts(count: number): Promise<readonly number[]> {
  return Promise.all(Array.from({ length: count }, freePort));
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
    return true;
  } catch {
    return false;
  } finally {
    server.close();
  }
}
