/** Starts the server of `grevy dev`, and tells people and the application how to reach it. */
import type { Log, RunningConnectors } from '@grevy/connectors';
import { formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import { openToOthers, serverLog, type Server, type ServerOptions } from '@grevy/server';
import { DevelopmentServer } from '@grevy/server/development';
import { openedAddress, startFailure } from '../commands/server/start.js';
import { clientVariables } from './client-variables.js';
import { printLine } from './dev-output.js';
import type { DevSettings } from './dev-settings.js';
import { ProblemReport } from './problem-report.js';
import { applyEnvironment, shellEnvironment } from './process-environment.js';

export interface StartedServer {
  readonly server: DevelopmentServer;
  readonly connectors: RunningConnectors | undefined;
  readonly report: ProblemReport;
  readonly applicationVariables: NodeJS.ProcessEnv;
}

/**
 * Starts the development server.
 * @param previous the server before a restart; its ports are reused in place of port 0, so that open pages and links keep working
 * @throws CommandFailure if a port or the data directory is in use
 */
export async function startDevServer(
  settings: DevSettings,
  previous: Server | undefined,
): Promise<StartedServer> {
  const { server: options, log, notices, envFiles, environment, credentials, signInHints } = settings;
  applyEnvironment(environment);
  const logs = serverLog(log);
  const startConnectors = await prepareDevConnectors(settings);
  const server = await DevelopmentServer.start({
    ...options,
    port: options.port || (previous?.gatewayAddress.port ?? 0),
    rest: options.rest && { ...options.rest, port: options.rest.port || (previous?.restAddress?.port ?? 0) },
    logger: withoutReported(logs.logger('grevy.server')),
    loggers: logs.levels,
  }).catch((error: unknown) => {
    throw startFailure(error, options);
  });
  const { gatewayAddress, restAddress = gatewayAddress } = server.running;
  const { tls, contextPath = '' } = options.rest ?? {};
  const restUrl = `${tls === undefined ? 'http' : 'https'}://${formatEndpoint(openedAddress(restAddress))}${contextPath}`;
  const hasGatewayTls = options.gateway?.tls !== undefined;
  const lines = [
    ...notices,
    openToOthers(options) ?? [],
    `Gateway (gRPC): ${formatEndpoint(gatewayAddress)}`,
    `Monitor: ${restUrl}/operate`,
    `Task list: ${restUrl}/tasklist`,
    ...signInHints,
    await passwordNotices(settings, server, restUrl),
  ];
  printLine(lines.flat().join('\n'));
  const connectors = await startConnectors?.(server.running).catch(async (error: unknown) => {
    await server.running.stop();
    throw error;
  });
  return {
    server,
    connectors,
    report: new ProblemReport(server, `${restUrl}/operate`),
    applicationVariables: {
      NODE_ENV: 'development',
      ...envFiles.addedTo({
        ...shellEnvironment(),
        GREVY_DEV: 'true',
        ...credentials,
        ...clientVariables({ gatewayAddress, hasGatewayTls, restUrl }, environment),
      }),
    },
  };
}

/**
 * Returns a notice if the stored password of the application's or the connectors' user differs from the settings. The settings
 * only create users, so a changed password would otherwise lock a program out without explanation.
 */
async function passwordNotices(
  { programUsers }: DevSettings,
  server: DevelopmentServer,
  restUrl: string,
): Promise<readonly string[]> {
  const notices: string[] = [];
  for (const { username, password } of programUsers) {
    // A failure to read the identity data is ignored here, because the program reports it when it signs in.
    if (await server.hasOtherPassword(username, password).catch(() => false))
      notices.push(
        `The user '${username}' keeps an earlier password, so the one in the settings is rejected. ` +
          `To apply it, set it at ${restUrl}/admin, or stop grevy dev and delete .dev/data, which also deletes all instances.`,
      );
  }
  return notices;
}

async function prepareDevConnectors({ options, server, environment, connectorCredentials }: DevSettings) {
  if (options.connectors !== true) return undefined;
  const { prepareConnectors } = await import('../connectors/beside-server.js');
  const log: Log = { debug: () => undefined, info: printLine, warn: printLine, error: printLine };
  // If an initial user may run connectors, they sign in as that user. An OAuth client in the environment is then not passed on,
  // because it is meant for the application.
  const ofUser = connectorCredentials && {
    ...connectorCredentials,
    ZEEBE_CA_CERTIFICATE_PATH: environment['ZEEBE_CA_CERTIFICATE_PATH'],
  };
  return prepareConnectors(options, server, log, environment, ofUser);
}

/** Drops the server's warnings about incidents and models, which the command prints itself with a link or a line number. */
function withoutReported(logger: ServerOptions['logger']): ServerOptions['logger'] {
  return {
    trace: (fields, message) => logger.trace(fields, message),
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn: (fields, message) => {
      if (!('incidentKey' in fields || 'resourceName' in fields)) logger.warn(fields, message);
    },
    error: (fields, message) => logger.error(fields, message),
    isLevelEnabled: (level) => logger.isLevelEnabled?.(level) ?? true,
  };
}
