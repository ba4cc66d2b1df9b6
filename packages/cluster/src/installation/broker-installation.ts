/**
 * Determines whether a broker belongs to the original cluster or to a cluster that was restored from a backup. If the broker
 * already has data, the data decides this and the settings do not (ADR 76).
 */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import { brokerOf, type ClusterConfiguration, hasChanged, isolatedRestoreId } from '@grevy/scaling';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { isBrokerServer } from '../secret/rotation-step.js';
import { installationOf } from './find-installation.js';
import { readGreetings } from './greetings.js';
import { refuseOriginalOfOlderCopy } from './older-copy.js';
import { isUnfinished } from './restore-id.js';

/**
 * The file that stores the restore ID, which identifies a restored cluster. The cluster configuration has this ID too, but may
 * not exist early enough: when a single broker is converted to a cluster, JetStream starts first.
 */
const FILE = 'restore-id';

export interface BrokerInstallation {
  readonly restoreId: string | undefined;
  /**
   * Whether the broker already has data of this cluster. A broker without data is not committed to it yet, and joins whichever
   * cluster its contact points belong to.
   */
  readonly isBound: boolean;
}

/**
 * Returns whether a broker belongs to the original cluster or to a restored one, and whether it already has data of that cluster.
 * @throws {ClusterError} SETTINGS if the contact points belong to a cluster that this broker must not join
 */
export async function installationOfBroker(
  settings: ClusterSettings,
  known: ClusterConfiguration,
  waiting: WaitingOptions,
): Promise<BrokerInstallation> {
  const { directory, nodeId, restoreId, bringsData = false } = settings;
  const file = join(directory, FILE);
  const hasStreams = existsSync(join(directory, 'jetstream'));
  if (!hasStreams) await rm(file, { force: true });
  if (!hasStreams && isUnfinished(restoreId)) await refuseRunningInstallation(settings, waiting);
  if (restoreId !== undefined || bringsData) return { restoreId, isBound: true };
  if (hasStreams || (hasChanged(known) && brokerOf(known, nodeId) !== undefined)) {
    await refuseOriginalOfOlderCopy(settings, known.restore, waiting);
    const noted = existsSync(file) ? (await readFile(file, 'utf8')).trim() : undefined;
    return { restoreId: isolatedRestoreId(known.restore) ?? noted, isBound: true };
  }
  const found = installationOf(await readGreetings(settings, waiting.runtime));
  return { restoreId: found?.restoreId, isBound: false };
}

/**
 * Records in the directory that the broker belongs to the restored cluster with this restore ID, if any. It must be called before
 * the `nats-server` first starts JetStream.
 */
export async function bindToInstallation(directory: string, restoreId: string | undefined): Promise<void> {
  if (restoreId !== undefined) await writeFileAtomically(join(directory, FILE), `${restoreId}\n`);
}

/**
 * Throws if one of the configured contact points is a broker that does not take part in this restore. The restore needs all
 * brokers, so it would wait for that broker forever.
 */
async function refuseRunningInstallation(settings: ClusterSettings, waiting: WaitingOptions): Promise<void> {
  const running = (await readGreetings(settings, waiting.runtime)).find(
    ({ serverName, restoreId }) => isBrokerServer(serverName) && restoreId !== settings.restoreId,
  );
  if (running === undefined) return;
  throw new ClusterError(
    'SETTINGS',
    `The contact point ${running.contactPoint} is a broker that takes no part in this restore. To replace that installation, stop ` +
      'all its brokers and their nats-server processes. To restore beside it, list only the new brokers as contact points.',
  );
}
