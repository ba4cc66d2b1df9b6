/**
 * Declares how each part of a server behaves in a restored copy, which changes nothing outside its data directories (ADR 76).
 * Each part gets its targets from an option, so the compiler demands a row for each new option.
 */
import { ConfigurationFile } from '@grevy/broker';
import { type ConfigurationSource, isCopy } from '@grevy/scaling';
import type { EmbeddedOptions } from '../embedded-options.js';
import type { ServerOptions } from '../server-options.js';

/**
 * - `kept`: the part only responds to callers, reads, or writes the installation's own data.
 * - `off`: the server starts without the option.
 * - `guarded`: the part also runs in gateways, which learn of a copy from the topology, so it checks each effect itself.
 */
type InCopy = 'kept' | 'off' | 'guarded';

const IN_COPY: Readonly<Record<keyof ServerOptions | keyof EmbeddedOptions, InCopy>> = {
  /** The exporters include the ones for traces and for the webhooks of alarms. */
  exporters: 'off',
  recordsFile: 'off',
  postgresql: 'off',
  /** The notifications include alerts. */
  notifications: 'off',
  /**
   * Backups are off, including their schedule and retention. Even listing the store would mark the original's running backups
   * with the same node ID as failed.
   */
  backups: 'off',
  /** A copy only reads shared document stores: see `documents/shared-storage.ts`. */
  documents: 'guarded',
  /** The gateway gives connectors no jobs, and its topology stops their listeners: see `gateway/src/restored-copy.ts`. */
  gateway: 'guarded',
  /** The REST API makes outgoing calls only for sign-ins, and only for sessions that began in the copy. */
  rest: 'kept',
  /** A copy has its own brokers, because a restore rejects streams that hold other records. */
  cluster: 'kept',
  broker: 'kept',
  readModel: 'kept',
  dataDirectory: 'kept',
  erasureDeadlineMs: 'kept',
  partitionCount: 'kept',
  recordsFileFormat: 'kept',
  isRecordsFileFormatImplied: 'kept',
  retentionWarnings: 'kept',
  host: 'kept',
  port: 'kept',
  advertisedHost: 'kept',
  advertisedPort: 'kept',
  brokerVersion: 'kept',
  managementHost: 'kept',
  managementPort: 'kept',
  managementBasePath: 'kept',
  managementToken: 'kept',
  managementHostNames: 'kept',
  isEndpointEnabled: 'kept',
  environment: 'kept',
  logger: 'kept',
  gatewayLogger: 'kept',
  managementLogger: 'kept',
  loggers: 'kept',
  stopped: 'kept',
};

export function optionsOfCopy<Options extends EmbeddedOptions>(options: Options): Options {
  const off = Object.entries(IN_COPY).filter(([, rule]) => rule === 'off');
  return { ...options, ...Object.fromEntries(off.map(([name]) => [name, undefined])) };
}

/**
 * Whether the server starts as a restored copy.
 * @param joined the cluster's configuration, if any. It takes precedence, because a new or emptied broker has learnt it from the
 * other brokers.
 */
export async function startsAsCopy(
  dataDirectory: string | undefined,
  joined: ConfigurationSource | undefined,
): Promise<boolean> {
  if (joined !== undefined) return isCopy(joined.current);
  return dataDirectory !== undefined && isCopy(await ConfigurationFile.stored(dataDirectory));
}
