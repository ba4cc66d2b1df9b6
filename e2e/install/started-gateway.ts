// A server that an application starts with the `grevy` that it has installed.
import type { ChildProcess } from 'node:child_process';
import type { Application } from '@grevy/test-support/install/application';
import type { NodeVersion } from '@grevy/test-support/install/node-versions';

/** Each as `host:port`. */
export interface Addresses {
  readonly gateway: string;
  readonly rest: string;
}

/** Calls `use` while a server runs in the application's folder, on free ports. */
export async function withServer<T>(
  application: Application,
  node: NodeVersion | undefined,
  use: (addresses: Addresses) => Promise<T>,
): Promise<T> {
  const ports = ['--port', '0', '--management-port', '0', '--rest-port', '0'];
  const data = ['--data', `data-${node?.version ?? 'current'}`];
  const server = application.start(node, 'grevy', 'start', '--host', '127.0.0.1', ...ports, ...data);
  try {
    const output = await outputUntil(server, 'Broker is ready!');
    return await use({ gateway: addressIn(output, GATEWAY), rest: addressIn(output, REST) });
  } finally {
    await stop(server);
  }
}

/** Address of the gateway, once the server is ready. Rejects with what it printed if it ends before. */
export async function gatewayOf(server: ChildProcess): Promise<string> {
  return addressIn(await outputUntil(server, 'Broker is ready!'), GATEWAY);
}

/** What a program has printed when it prints the text. Rejects with that if it ends before. */
export function outputUntil(program: ChildProcess, text: string): Promise<string> {
  let output = '';
  return new Promise((resolve, reject) => {
    const onText = (printed: string): void => {
      output += printed;
      if (output.includes(text)) resolve(output);
    };
    program.stdout?.setEncoding('utf8').on('data', onText);
    program.stderr?.setEncoding('utf8').on('data', onText);
    program.once('error', reject);
    program.once('close', (code) => reject(new Error(`${program.spawnfile} ended with ${code}:\n${output}`)));
  });
}

/** Stops a program as Ctrl-C does. @returns its exit code */
export async function stop(program: ChildProcess): Promise<number | null> {
  if (program.exitCode === null && program.signalCode === null) {
    await new Promise((resolve) => program.once('close', resolve).kill('SIGINT'));
  }
  return program.exitCode;
}

const GATEWAY = /Gateway \(gRPC\): (\S+:\d+)/;
const REST = /API \/v2 \(HTTP\): (\S+:\d+)/;

function addressIn(output: string, pattern: RegExp): string {
  const address = pattern.exec(output)?.[1];
  if (address === undefined) throw new Error(`The server has printed nothing like ${pattern}:\n${output}`);
  return address;
}
