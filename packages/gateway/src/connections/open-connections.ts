/** The connections of a server, for its end. */
import type { Server as NetServer, Socket } from 'node:net';
import { stoppedMeanwhile } from '../errors.js';
import type { CallContext } from '../grpc/http2-call.js';
import { LAST_ANSWERS_MS } from '../limits.js';

/** A connection that speaks HTTP/2. */
export interface OpenConnection {
  /** Takes no new calls, and ends with the last one. */
  close(): void;
  /** Ends at once. */
  destroy(): void;
}

export class OpenConnections {
  /** Also those whose handshake is not over. */
  readonly #sockets = new Set<Socket>();
  readonly #connections = new Set<OpenConnection>();
  #onEmpty: (() => void) | undefined;

  constructor(
    private readonly server: NetServer,
    private readonly calls: Pick<CallContext, 'open' | 'runtime'>,
  ) {
    server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => {
        this.#sockets.delete(socket);
        if (this.#sockets.size === 0) this.#onEmpty?.();
      });
    });
  }

  add(connection: OpenConnection): void {
    this.#connections.add(connection);
  }

  delete(connection: OpenConnection): void {
    this.#connections.delete(connection);
  }

  /**
   * Takes no new calls and waits for the open ones. After the grace the rest is told that nobody knows their outcome:
   * a connection that is cut instead would have clients make the call again. Who does not read that is cut.
   */
  close(graceMs: number): Promise<void> {
    const { open, runtime } = this.calls;
    return new Promise((resolve) => {
      let timer = runtime.after(graceMs, () => {
        for (const call of open) call.fail(stoppedMeanwhile());
        timer = runtime.after(LAST_ANSWERS_MS, () => {
          for (const connection of this.#connections) connection.destroy();
          for (const socket of this.#sockets) socket.destroy();
        });
      });
      const ended = (): void => {
        timer.cancel();
        resolve();
      };
      // The server only waits for connections that it has accepted itself.
      this.server.close(() => {
        if (this.#sockets.size === 0) ended();
        else this.#onEmpty = ended;
      });
      for (const connection of this.#connections) connection.close();
    });
  }
}
