/** Passes accepted client connections to the gateway in the server's own process, and counts the open ones. */
import type { Socket } from 'node:net';
import type { ConnectionTaker } from '@grevy/gateway';

export class OwnConnections implements ConnectionTaker {
  #serve: (connection: Socket) => void = (connection) => connection.destroy();
  #connections = 0;

  /** Pass this as the gateway's `accepted` option. The gateway then calls it to register its handler for connections. */
  readonly accepted = (serve: (connection: Socket) => void): void => {
    this.#serve = serve;
  };

  get connections(): number {
    return this.#connections;
  }

  take(connection: Socket): void {
    this.#connections += 1;
    connection.once('close', () => (this.#connections -= 1));
    // The connection is resumed here. It was accepted in paused mode, because it might have been handed to another process.
    this.#serve(connection.resume());
  }
}
