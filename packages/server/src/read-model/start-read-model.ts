/** Starts the read model of a server, with what it has missed while it was off, and lets it tell of incidents. */
import type { BrokerLogger, PartitionDirectories } from '@grevy/broker';
import { startReadModel, type StartedReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { join } from 'node:path';
import type { ReadModelSettings } from '../configuration/read-model-options.js';
import { IncidentLog } from '../logging/incident-log.js';
import { fillGapOfLocalLog } from './fill-gap.js';

/** @param dataDirectory of the server; undefined keeps it in memory */
export async function startReadModelIn(
  settings: ReadModelSettings,
  dataDirectory: string | undefined,
  partitions: readonly PartitionDirectories[],
  logger: BrokerLogger,
): Promise<StartedReadModel> {
  const directory = dataDirectory === undefined ? undefined : historyDirectory(dataDirectory);
  const started = await openReadModelIn(settings, directory, logger);
  const incidents = new IncidentLog(logger, () => SYSTEM_RUNTIME.now());
  started.onIncidents((notification) => {
    incidents.report(notification);
  });
  for (const [index, directories] of partitions.entries()) {
    await fillGapOfLocalLog(started, index + 1, directories);
  }
  return started;
}

export function historyDirectory(dataDirectory: string): string {
  return join(dataDirectory, 'read-model');
}

export async function openReadModelIn(
  settings: ReadModelSettings,
  directory: string | undefined,
  logger: BrokerLogger,
): Promise<StartedReadModel> {
  const started = await startReadModel({ directory, ...settings, runtime: SYSTEM_RUNTIME });
  if (started.damagedFile !== undefined) {
    logger.error(
      { file: started.damagedFile },
      'The read model was damaged and has been moved aside; a new one shows what runs and what the log still has',
    );
  }
  return started;
}
