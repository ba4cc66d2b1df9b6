// Ports for servers. The range lies above that of the tests, and below that of outgoing connections, which could otherwise take a
// port before its server has started.
import { once } from 'node:events';
import { createServer } from 'node:net';

const FIRST_PORT = 28_000;
const PORTS = 4_000;
let offset = Math.floor(Math.random() * PORTS);

export async function freePort() {
  offset = (offset + 1) % PORTS;
  const port = FIRST_PORT + offset;
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if (error.code === 'EADDRINUSE') return freePort();
    throw error;
  }
  await once(server.close(), 'close');
  return port;
}
