/** Starts the connectors that the flags describe. Only the commands that run connectors load this file. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  type Connector,
  type ConnectorsOptions,
  type InboundConnector,
  type Log,
  type RunningConnectors,
  startConnectors,
} from '@grevy/connectors';
import { reportOf, UsageFailure } from '../terminal/failure.js';
import type { ConnectorFlags } from './connector-options.js';

/**
 * Converts the flags to the options of the connectors.
 * @throws UsageFailure if a flag is invalid, or a module cannot be loaded
 */
export async function optionsOfFlags(flags: ConnectorFlags): Promise<ConnectorsOptions> {
  if (
    flags.secrets !== undefined &&
    statSync(flags.secrets, { throwIfNoEntry: false })?.isDirectory() !== true
  ) {
    throw new UsageFailure(`--secrets needs a directory, but '${flags.secrets}' is none.`);
  }
  const own = (await Promise.all((flags.module ?? []).map(connectorsOfModule))).flat();
  return {
    allow: flags.allow,
    isListedOnly: flags.listedOnly,
    secretsDirectory: flags.secrets,
    secretHosts: secretHostsOf(flags.secretHost ?? []),
    connectors: own.filter((connector) => 'execute' in connector),
    inboundConnectors: own.filter((connector) => 'listen' in connector),
    types: flags.type,
    tenantIds: flags.tenant,
    concurrency: flags.concurrency,
    ehloName: flags.ehloName,
    webhookHost: flags.webhookHost,
    webhookPort: flags.webhookPort,
    webhookPublicUrl: flags.webhookUrl,
    webhookTenants: flags.webhookTenant,
  };
}

/**
 * Starts the connectors.
 * @throws UsageFailure if an option is invalid
 */
export async function launchConnectors(options: ConnectorsOptions, log: Log): Promise<RunningConnectors> {
  const connectors = await startConnectors({ ...options, log }).catch((error: unknown) => {
    throw error instanceof TypeError ? new UsageFailure(error.message, { cause: error }) : error;
  });
  const { allow = [], isListedOnly = false } = options;
  const reachable = [...(isListedOnly ? [] : ['public addresses']), ...allow].join(', ');
  log.info(`Connectors: ${connectors.types.join(', ')}`);
  log.info(`Connectors may call: ${reachable || 'nothing'} (--allow)`);
  const webhookUrl = connectors.webhookUrl();
  if (webhookUrl !== undefined) log.info(`Webhooks: ${webhookUrl}/inbound/`);
  if (connectors.managementUrl !== undefined)
    log.info(`Probes and metrics: ${connectors.managementUrl}/actuator/`);
  return connectors;
}

function secretHostsOf(entries: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const hosts = new Map<string, readonly string[]>();
  for (const entry of entries) {
    const [, name, list] = /^([^=]+)=(.+)$/.exec(entry) ?? [];
    if (name === undefined || list === undefined) {
      throw new UsageFailure(
        `--secret-host needs NAME=HOST, such as ERP_TOKEN=erp.example.com, but got '${entry}'.`,
      );
    }
    hosts.set(name, [...(hosts.get(name) ?? []), ...list.split(',').map((host) => host.trim())]);
  }
  return Object.fromEntries(hosts);
}

async function connectorsOfModule(file: string): Promise<readonly (Connector | InboundConnector)[]> {
  let exported: Readonly<Record<string, unknown>>;
  try {
    exported = (await import(pathToFileURL(resolve(file)).href)) as typeof exported;
  } catch (error) {
    throw new UsageFailure(`Cannot load --module ${file}: ${reportOf(error).message}`, { cause: error });
  }
  // The exports of a CommonJS module are the fields of its default export.
  const values = [...Object.values(exported), ...Object.values<unknown>({ ...(exported.default ?? {}) })];
  const connectors = [...new Set(values.flat())].filter(isConnector);
  if (connectors.length > 0) return connectors;
  throw new UsageFailure(
    `--module ${file} exports no connector. Export what defineConnector() of grevy/connectors returns.`,
  );
}

function isConnector(value: unknown): value is Connector | InboundConnector {
  return (
    typeof value === 'object' &&
    value !== null &&
    'type' in value &&
    'inputs' in value &&
    ('execute' in value || 'listen' in value)
  );
}
