/**
 * Guards against parser errors of the driver `pg`. It parses in a socket listener, where an exception for a malformed message
 * would end the process.
 */
import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { messageOf } from '@grevy/protocol/message-of';

/** Turns an exception of the driver's parser into an error of the connection. Call it before the client connects. */
export function catchParserErrors(connection: EventEmitter & { readonly stream: Duplex }): void {
  const guard = (): void => {
    const { stream } = connection;
    const emit = stream.emit.bind(stream);
    stream.emit = (event: string | symbol, ...values: unknown[]): boolean => {
      try {
        return emit(event, ...values);
      } catch (cause) {
        if (event !== 'data') throw cause;
        stream.destroy(new Error(`The response cannot be read: ${messageOf(cause)}`, { cause }));
        return true;
      }
    };
  };
  guard();
  // The guard is installed again after the switch to TLS, which replaces the connection's stream.
  connection.once('sslconnect', guard);
}
