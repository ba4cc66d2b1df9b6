/** Connects to a Kafka broker, after checking that connectors are allowed to reach its address. */
import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { connect as connectTls, type SecureContext } from 'node:tls';
import type { Endpoint, Network } from '@grevy/connectors';

/**
 * The Kafka library needs a socket synchronously, but the address check is asynchronous. This stream stands in for the socket
 * until that is connected.
 */
export class BrokerSocket extends Duplex {
  #socket: Socket | undefined;

  async open(
    network: Network,
    endpoint: Endpoint,
    usesTls: boolean,
    secureContext?: SecureContext,
  ): Promise<void> {
    const plain = await network.connect(endpoint);
    if (this.destroyed) {
      plain.destroy();
      throw new Error('The connection was closed.');
    }
    const { host } = endpoint;
    plain.setKeepAlive(true).setNoDelay(true);
    const socket = usesTls
      ? connectTls({ socket: plain, host, secureContext, ...(isIP(host) === 0 && { servername: host }) })
      : plain;
    this.#socket = socket;
    socket.on('data', (chunk) => this.push(chunk));
    socket.on('end', () => this.push(null));
    socket.on('error', (error: Error) => this.destroy(error));
    if (usesTls) await once(socket, 'secureConnect');
  }

  unref(): void {
    this.#socket?.unref();
  }

  override _read(): void {
    // Nothing is needed here, because the Kafka library always consumes incoming data at once, so the socket is never paused.
  }

  override _write(chunk: Buffer, _encoding: string, done: (error?: Error | null) => void): void {
    if (this.#socket === undefined) done(new Error('The connection is not open.'));
    else this.#socket.write(chunk, done);
  }

  /**
   * Closes the socket at once. That is safe, because the Kafka library ends a connection only when it awaits no more responses.
   */
  override _final(done: () => void): void {
    done();
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket?.destroy();
    done(error);
  }
}
