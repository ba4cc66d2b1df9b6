/** Tracks the connections of a server, so that it can close them gracefully at shutdown. */
import type { Server as NetServer, Socket } from 'node:net';
import { stoppedMeanwhile } from '../errors.js';
import type { CallContext } from '../grpc/http2-call.js';
import { LAST_ANSWERS_MS } from '../limits.js';

/** A connection that speaks HTTP/2. */
export interface OpenConnection {
  /** Stops accepting new calls, and closes the connection after its last call. */
  close(): void;
  /** Closes the connection immediately. */
  destroy(): void;
}

export class OpenConnections {
  /** All open sockets, including those that have not finished their handshake. */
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
   * Stops accepting calls, and waits for the open ones. After `graceMs`, the remaining calls fail with an unknown outcome,
   * because clients would retry them if the connection just broke. Connections still open after `LAST_ANSWERS_MS` more are
   * destroyed.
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
      // `server.close` waits only for connections that the server accepted itself, so also wait for those that were passed to it.
      this.server.close(() => {
        if (this.#sockets.size === 0) ended();
        else this.#onEmpty = ended;
      });
      for (const connection of this.#connections) connection.close();
    });
  }
}
