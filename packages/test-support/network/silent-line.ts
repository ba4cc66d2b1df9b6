/** A line to the gateway that can go silent, or stand still: nothing passes, nothing is closed. */
import { type AddressInfo, type Socket, connect as connectTcp, createServer } from 'node:net';

export class SilentLine {
  private readonly sockets: Socket[] = [];
  private silent = false;

  private constructor(private readonly server: ReturnType<typeof createServer>) {}

  static async to(address: string): Promise<SilentLine> {
    const [host = '', port = ''] = address.split(':');
    const server = createServer((inbound) => {
      const outbound = connectTcp(Number(port), host);
      line.sockets.push(inbound, outbound);
      inbound.on('error', () => undefined).on('data', (data) => line.silent || outbound.write(data));
      outbound.on('error', () => undefined).on('data', (data) => line.silent || inbound.write(data));
    });
    const line = new SilentLine(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return line;
  }

  get address(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  goSilent(): void {
    this.silent = true;
  }

  /** As a client that is paused: what is sent waits. */
  standStill(): void {
    for (const socket of this.sockets) socket.pause();
  }

  /** Bytes of the first client that wait while the line stands still. */
  get heldFromClient(): number {
    return this.sockets[0]?.readableLength ?? 0;
  }

  goOn(): void {
    for (const socket of this.sockets) socket.resume();
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
    this.server.close();
  }
}
