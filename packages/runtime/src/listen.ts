/** Binds a server to an address. As in Zeebe, `0.0.0.0` means all addresses of the machine, including IPv6 addresses. */
import { once } from 'node:events';
import type { Server } from 'node:net';
import { messageOf } from '@grevy/protocol/message-of';

export interface ListenAddress {
  readonly host: string;
  readonly port: number;
}

/** The error codes of binding to `::` on a machine without IPv6. */
const NO_IPV6 = ['EAFNOSUPPORT', 'EADDRNOTAVAIL'];

/**
 * Makes the server listen on an address, and resolves to the bound port.
 * @throws Error that names the address and has the system's `code`, if it cannot be bound
 */
export async function listen(server: Server, { host, port }: ListenAddress): Promise<number> {
  try {
    if (host !== '0.0.0.0') return await bind(server, { host, port });
    return await bind(server, { host: '::', port }).catch((error: unknown) => {
      if (!NO_IPV6.includes(codeOf(error))) throw error;
      return bind(server, { host, port });
    });
  } catch (error) {
    const authority = `${host.includes(':') ? `[${host}]` : host}:${port}`;
    const cause = messageOf(error);
    throw Object.assign(new Error(`Cannot listen on ${authority}: ${cause}`, { cause: error }), {
      code: codeOf(error),
    });
  }
}

async function bind(server: Server, address: ListenAddress): Promise<number> {
  await once(server.listen(address), 'listening');
  const bound = server.address();
  return typeof bound === 'object' && bound !== null ? bound.port : address.port;
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
