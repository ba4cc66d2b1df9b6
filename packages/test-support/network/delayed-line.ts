// A TCP proxy for one test that delays the server's responses, so that they are on their way when the client acts.
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

export interface DelayedLine {
  readonly address: string;
  /** Resolves when the server has sent this text, which the line then still holds. */
  holds(text: string): Promise<void>;
  /** Ends the open connections. New ones are accepted. */
  cut(): void;
}

export async function delayedLineTo(port: number, delayMs: number): Promise<DelayedLine> {
  const sockets: Socket[] = [];
  let onResponse: ((data: Buffer) => void) | undefined;
  const server = createServer((inbound) => {
    const outbound = connect(port, '127.0.0.1');
    sockets.push(inbound, outbound);
    inbound.on('error', () => outbound.destroy()).pipe(outbound);
    outbound
      .on('error', () => inbound.destroy())
      .on('data', (data: Buffer) => {
        setTimeout(() => inbound.write(data), delayMs);
        onResponse?.(data);
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const cut = (): void => {
    for (const socket of sockets.splice(0)) socket.destroy();
  };
  onTestFinished(() => {
    cut();
    server.close();
  });
  return {
    address: `127.0.0.1:${server.address().port}`,
    holds: (text) => new Promise((resolve) => (onResponse = (data) => data.includes(text) && resolve())),
    cut,
  };
}
