/**
 * Checks that a broker's data belongs to its node ID. Under another ID, its replicas would count as those of a different broker.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';

/** The name of the server that has written the JetStream data in the directory; undefined when there is none. */
export async function dataOwnerOf(directory: string): Promise<string | undefined> {
  // Check for the data first. A broker that was refused by the cluster leaves a configuration file behind, but has written no
  // data.
  if (!existsSync(join(directory, 'jetstream'))) return undefined;
  const configuration = await readFile(join(directory, 'server.conf'), 'utf8').catch(() => '');
  return /"server_name": "([^"]*)"/.exec(configuration)?.[1];
}

/**
 * Throws if the data in the directory belongs to a broker with another node ID.
 * @throws {ClusterError} SETTINGS
 */
export function refuseOtherNode({ directory, nodeId }: ClusterSettings, dataOwner: string | undefined): void {
  if (dataOwner === undefined || /^broker-(\d+)(?:-|$)/.exec(dataOwner)?.[1] === String(nodeId)) return;
  throw new ClusterError(
    'SETTINGS',
    `The data in ${directory} is that of ${dataOwner}, and this broker has node id ${nodeId}. Start it with its old node id, or with an empty data directory.`,
  );
}
