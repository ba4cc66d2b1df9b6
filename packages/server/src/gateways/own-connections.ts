/** The share of the connections that the gateway in the server's own process serves. */
import type { Socket } from 'node:net';
import type { ConnectionTaker } from '@grevy/gateway';

export class OwnConnections implements ConnectionTaker {
  #serve: (connection: Socket) => void = (connection) => connection.destroy();
  #connections = 0;

  /** The gateway's option `accepted`, through which it registers the function that serves a connection. */
  readonly accepted = (serve: (connection: Socket) => void): void => {
    this.#serve = serve;
  };

  get connections(): number {
    return this.#connections;
  }

  take(connection: Socket): void {
    this.#connections += 1;
    connection.once('close', () => (this.#connections -= 1));
    // The connection was accepted in paused mode, in case another process would read it.
    this.#serve(connection.resume());
  }
}
