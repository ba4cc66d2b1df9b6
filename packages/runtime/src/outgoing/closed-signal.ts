/**
 * Detects a closed socket for `nodemailer`. If the server hangs up between two commands of the handshake, that library cancels
 * its timeouts and never settles the message.
 */
import type { Socket } from 'node:net';
import { CLOSED_SOCKET_GRACE_MS } from '../limits.js';

/** Returns a signal that aborts shortly after the socket has closed, so that a reply which arrived earlier is still processed. */
export function closedSignalOf(socket: Socket): AbortSignal {
  const closed = new AbortController();
  const abort = (): void => closed.abort(new Error('The server has closed the connection'));
  socket.once('close', () => setTimeout(abort, CLOSED_SOCKET_GRACE_MS).unref());
  return closed.signal;
}
