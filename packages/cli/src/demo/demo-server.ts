/** Starts the demo's server, which listens on loopback, has no data directory, and ignores the user's settings (ADR 250). */
import { serverLog, startServer, type Server } from '@grevy/server';
import { loadConfiguration } from '@grevy/server/configuration';
import { CommandFailure, reportOf } from '../terminal/failure.js';

export const DEMO_HOST = '127.0.0.1';
/** The demo takes none of the usual ports, so that no application mistakes it for the real server. */
const DEFAULT_REST_PORT = 8090;

export interface DemoPorts {
  readonly port: number | undefined;
  readonly restPort: number | undefined;
}

/**
 * Starts an ephemeral server with a controlled clock.
 * @throws CommandFailure when a port that the user has named is taken
 */
export async function startDemoServer({ port = 0, restPort }: DemoPorts): Promise<Server> {
  const { server: settings, log } = loadConfiguration({
    environment: { ZEEBE_LOG_LEVEL: 'warn', GREVY_MONITOR_PLAY: 'true' },
    flags: {
      '--ephemeral': 'true',
      '--controlled-clock': 'true',
      '--host': DEMO_HOST,
      '--port': String(port),
      '--rest-port': String(restPort ?? DEFAULT_REST_PORT),
      '--management-port': '0',
    },
  });
  const rest = settings.rest && { ...settings.rest, mayUseOtherPort: restPort === undefined };
  const logger = serverLog(log, process.stderr).logger('grevy.demo');
  try {
    return await startServer({ ...settings, rest, logger });
  } catch (error) {
    const { message } = reportOf(error);
    const advice = /EADDRINUSE|EACCES/.test(message)
      ? '\nWithout --port and --rest-port, the demo finds free ports.'
      : '';
    throw new CommandFailure(message + advice, { cause: error });
  }
}
