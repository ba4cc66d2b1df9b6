/**
 * Reserves a loopback port, so that the system assigns it to no other socket even while no server listens on it. The reservation
 * is an open connection to the port. Unlike a listener, such a connection does not stop `nats-server` from binding the port.
 */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

export interface ReservedPort {
  readonly port: number;
  release(): void;
}

export async function reservePort(): Promise<ReservedPort> {
  const sockets: Socket[] = [];
  const hold = (socket: Socket): void => void sockets.push(socket.unref().on('error', () => undefined));
  const listener = createServer(hold);
  try {
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const { port } = listener.address() as AddressInfo;
    const client = connect(port, '127.0.0.1');
    hold(client);
    await Promise.all([once(client, 'connect'), once(listener, 'connection')]);
    return { port, release: () => sockets.forEach((socket) => socket.destroy()) };
  } finally {
    listener.close();
  }
}
