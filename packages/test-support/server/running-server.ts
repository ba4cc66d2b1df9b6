// A server in a process of its own, on free ports.
import type { ChildProcess } from 'node:child_process';
import { startProgram } from '../processes/run-program.js';

/** Flags of a server that takes any ports which are free. */
export const FREE_PORTS = [
  '--host',
  '127.0.0.1',
  '--port',
  '0',
  '--management-port',
  '0',
  '--rest-port',
  '0',
];

/** A standalone gateway listens before it reaches a broker. Those of earlier releases say that they are ready then. */
const LISTENING = /(Broker|Gateway) is ready!|The gateway is waiting for the brokers/;

export interface RunningServer {
  readonly process: ChildProcess;
  /** `host:port` of the gateway. */
  readonly address: string;
  readonly port: number;
  readonly managementAddress: string;
  /** `host:port` of the API `/v2`; empty when it is not served. */
  readonly restAddress: string;
  /** What it has printed so far. */
  output(): string;
  /** Exit code, once it has ended. */
  readonly ended: Promise<number | null>;
  /** Sends a signal and waits for the end. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

/** @param entry `main.js` of another version */
export function startServer(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  command: 'start' | 'gateway' = 'start',
  entry?: string,
  node?: string,
): Promise<RunningServer> {
  return whenReady(startProgram('grevy', [command, ...FREE_PORTS, ...args], env, entry, node));
}

export interface EngineSettings {
  readonly port?: number;
  /** In memory without it. */
  readonly dataDirectory?: string;
  /** `{partition}` in it becomes the partition id. */
  readonly recordsFile?: string;
  readonly partitionCount?: number;
}

/** For tests of gRPC and the engine alone, which would pay for a read model without asking it anything. */
export function startWithoutHistory(settings: EngineSettings = {}, env = {}): Promise<RunningServer> {
  const { port = 0, dataDirectory, recordsFile, partitionCount = 1 } = settings;
  const args = [
    ...['--no-read-model', '--port', String(port)],
    ...(dataDirectory === undefined ? ['--ephemeral'] : ['--data', dataDirectory]),
    ...(recordsFile === undefined ? [] : ['--records', recordsFile]),
  ];
  return startServer(args, {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(partitionCount),
    ZEEBE_BROKER_GATEWAY_NETWORK_HTTP2: process.env['GREVY_HTTP2'] ?? 'own',
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    ...env,
  });
}

/** Resolves when the log says that the broker is ready; rejects with the output if it ends before. */
export function whenReady(child: ChildProcess): Promise<RunningServer> {
  let output = '';
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  return new Promise((resolve, reject) => {
    const onText = (text: string): void => {
      output += text;
      const gateway = /Gateway \(gRPC\): (\S+:\d+)/.exec(output)?.[1];
      const management = /Management \(HTTP\): (\S+:\d+)/.exec(output)?.[1];
      if (!LISTENING.test(output) || gateway === undefined || management === undefined) return;
      resolve({
        process: child,
        address: gateway,
        port: Number(gateway.split(':').at(-1)),
        managementAddress: management,
        restAddress: /API \/v2 \(HTTPS?\): (\S+:\d+)/.exec(output)?.[1] ?? '',
        output: () => output,
        ended,
        stop: (signal = 'SIGINT') => {
          child.kill(signal);
          return ended;
        },
      });
    };
    child.stdout?.setEncoding('utf8').on('data', onText);
    child.stderr?.setEncoding('utf8').on('data', onText);
    void ended.then((exitCode) => reject(new Error(`The server ended with ${exitCode}:\n${output}`)));
  });
}
