/** `nodemailer` never settles a message if the server hangs up between two commands of the handshake, and its timeouts end too. */
import type { Socket } from 'node:net';
import { CLOSED_SOCKET_GRACE_MS } from '../limits.js';

/** Is aborted a moment after the socket has closed, so that a reply which has arrived before still counts. */
export function closedSignalOf(socket: Socket): AbortSignal {
  const closed = new AbortController();
  const abort = (): void => closed.abort(new Error('The server has closed the connection'));
  socket.once('close', () => setTimeout(abort, CLOSED_SOCKET_GRACE_MS).unref());
  return closed.signal;
}
