// A server whose gateways share the port, all but one in a process of its own.
import { GrevyClient, type ClientOptions } from '@grevy/client';
import { startServer, type RunningServer } from './running-server.js';

export interface SeveralGateways extends RunningServer {
  /** Of the processes that have served so far; none for the gateway in the server's own. */
  gatewayProcesses(): readonly number[];
}

export async function startGateways(
  count: number,
  env: Readonly<Record<string, string>> = {},
): Promise<SeveralGateways> {
  const server = await startServer(['--ephemeral'], {
    GREVY_GATEWAY_PROCESSES: String(count),
    // The line that names the process of a gateway is for those who look for it.
    ZEEBE_LOG_LEVEL: 'debug',
    ...env,
  });
  return {
    ...server,
    gatewayProcesses: () =>
      [...server.output().matchAll(/gatewayProcess: (\d+)/g)].map(([, pid]) => Number(pid)),
  };
}

/** Clients with a connection each. They connect one after the other, so that they are spread evenly. */
export async function connect(
  { address }: Pick<RunningServer, 'address'>,
  count: number,
  options: ClientOptions = {},
): Promise<readonly GrevyClient[]> {
  const clients = Array.from(
    { length: count },
    () => new GrevyClient({ address, environment: {}, ...options }),
  );
  for (const client of clients) await client.topology();
  return clients;
}

export function isRunning(processId: number): boolean {
  try {
    return process.kill(processId, 0);
  } catch {
    return false;
  }
}
