// A search server as the target of an exporter, of which the process and the connections can be killed at any moment.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('search-target-process.mjs', import.meta.url));

export class SearchTarget {
  /** Documents that have arrived, repeated ones included. */
  received = 0;
  #process: ChildProcess | undefined;
  #port = 0;
  readonly #sockets = new Set<Socket>();

  /** Where the exporter connects; it stays when the process behind it is another one. */
  readonly #entrance = createServer((near) => {
    const far = connect(this.#port, '127.0.0.1');
    for (const [socket, other] of [
      [near, far],
      [far, near],
    ] as const) {
      this.#sockets.add(socket);
      socket.pipe(other);
      socket.on('error', () => undefined);
      socket.on('close', () => {
        this.#sockets.delete(socket);
        other.destroy();
      });
    }
  });

  private constructor(private readonly file: string) {}

  static async start(file: string): Promise<SearchTarget> {
    const target = new SearchTarget(file);
    await target.#run();
    target.#entrance.listen(0, '127.0.0.1');
    await once(target.#entrance, 'listening');
    return target;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#entrance.address() as AddressInfo).port}`;
  }

  /** `kill -9`, and another process in its place. */
  async kill(): Promise<void> {
    await this.#end();
    await this.#run();
  }

  /** What is on its way in either direction is lost. */
  cutConnections(): void {
    for (const socket of this.#sockets) socket.resetAndDestroy();
  }

  async stop(): Promise<void> {
    this.#entrance.close();
    this.cutConnections();
    await this.#end();
  }

  /** All that was ever said of each document, by its id. */
  async documents(): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
    const documents = new Map<string, Set<string>>();
    const kept = await readFile(this.file, 'utf8');
    // One that was cut off has no sequence at its end.
    for (const [, id = '', document = ''] of kept.matchAll(
      /^\{"index":\{.*"_id":"([^"]+)".*\}\}\n(\{.*,"sequence":\d+\})$/gm,
    ))
      documents.set(id, (documents.get(id) ?? new Set()).add(document));
    return documents;
  }

  async #run(): Promise<void> {
    const child = spawn(process.execPath, [PROGRAM, this.file], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#process = child;
    const lines = createInterface({ input: child.stdout });
    const [port] = (await once(lines, 'line')) as [string];
    this.#port = Number(port);
    lines.on('line', (count) => (this.received += Number(count)));
  }

  async #end(): Promise<void> {
    const ended = this.#process && once(this.#process, 'exit');
    this.#process?.kill('SIGKILL');
    await ended;
  }
}
