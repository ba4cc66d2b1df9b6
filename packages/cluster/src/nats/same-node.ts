/** The data of a broker belongs to its node id: under another one its replicas would count as those of somebody else. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { brokerName } from './server-configuration.js';

/** @throws {ClusterError} SETTINGS */
export async function refuseOtherNode({ directory, nodeId }: ClusterSettings): Promise<void> {
  // A broker that was refused has left a configuration, but no data.
  if (!existsSync(join(directory, 'jetstream'))) return;
  const configuration = await readFile(join(directory, 'server.conf'), 'utf8').catch(() => '');
  const name = /"server_name": "([^"]*)"/.exec(configuration)?.[1];
  if (name === undefined || name === brokerName(nodeId)) return;
  throw new ClusterError(
    'SETTINGS',
    `The data in ${directory} is that of ${name}, and this broker has node id ${nodeId}. Start it with its old node id, or with an empty data directory.`,
  );
}
