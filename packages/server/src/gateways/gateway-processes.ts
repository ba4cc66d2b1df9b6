/**
 * Several gateways on one port, each in a process of its own: gRPC costs more than everything behind it, and one thread
 * can only use one core (ADR 79). Calls from this process, and those of `/v2`, need no connection and stay here.
 */
import { type ConnectionSpreader, type Logger, openGateway, SILENT, spreadConnections } from '@grevy/gateway';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { GATEWAY_RESTART_MS } from '../limits.js';
import { LOG_LEVELS, type LogLevel } from './gateway-messages.js';
import { GatewayProcess } from './gateway-process.js';
import { shareOf } from './share-of-limits.js';
import type { GatewaysOptions, RunningGateways } from './running-gateways.js';

/** @throws Error if the address cannot be bound, or a gateway cannot serve */
export async function startGatewayProcesses(
  options: GatewaysOptions,
  count: number,
): Promise<RunningGateways> {
  const { bus, host, port, tls, tlsFiles, settings, logger = SILENT } = options;
  const own = openGateway(options);
  const running = new Set<GatewayProcess>();
  let isClosing = false;

  let spreader: ConnectionSpreader | undefined;

  const start = {
    host,
    port,
    settings: { ...settings, connections: shareOf(own.services.settings, count) },
    tls,
    tlsFiles,
  };
  const startOne = async (): Promise<void> => {
    const gateway = await GatewayProcess.start({
      bus,
      start,
      logLevel: lowestLevel(logger),
      logger,
      workersSeen: (seen) => {
        for (const worker of seen) own.services.longPolling.workers.add(worker);
      },
    });
    running.add(gateway);
    void gateway.ended.then(() => {
      running.delete(gateway);
      if (isClosing) return;
      logger.error(
        {},
        'The process of a gateway has ended, and with it its connections; it is started again',
      );
      startAgain();
    });
  };
  const startAgain = (): void => {
    SYSTEM_RUNTIME.after(GATEWAY_RESTART_MS, () => {
      if (isClosing) return;
      startOne().catch((error: unknown) => {
        logger.error({ error }, 'A gateway cannot be started');
        startAgain();
      });
    });
  };
  const close = async (graceMs: number): Promise<void> => {
    isClosing = true;
    spreader?.close();
    await own.close(graceMs, async () => {
      await Promise.all([...running].map((gateway) => gateway.close(graceMs)));
    });
  };

  try {
    await Promise.all(Array.from({ length: count }, startOne));
    spreader = await spreadConnections({
      host,
      port,
      maxConnections: own.services.settings.connections.maxConnections,
      takers: () => [...running],
      logger,
      runtime: SYSTEM_RUNTIME,
    });
    return {
      address: spreader.address,
      services: own.services,
      calls: own.calls,
      load: own.load,
      metrics: () => Promise.all([...running].map((gateway) => gateway.metrics())),
      logLevelsChanged: () => {
        for (const gateway of running) gateway.logLevelIs(lowestLevel(logger));
      },
      close,
    };
  } catch (error) {
    await close(0);
    throw error;
  }
}

/** Undefined when nothing is logged; everything where the logger does not say. */
function lowestLevel(logger: Logger): LogLevel | undefined {
  return LOG_LEVELS.find((level) => logger.isLevelEnabled?.(level) ?? true);
}
