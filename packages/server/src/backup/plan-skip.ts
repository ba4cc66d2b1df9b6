/**
 * Chooses the key and position from which a partition continues after it has lost records (ADR 76). Each choice is saved in the
 * backup store, which survives the loss of the data directories, as an empty object `key-floors/<partition>/<floor>`.
 */
import { Readable } from 'node:stream';
import { floorOfSkip, type PartitionEnd, type Skip } from '@grevy/broker';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { COMPATIBLE_VERSION } from '../compatible-version.js';
import { readManifests } from './manifest.js';
import { type BackupSettings, openBackupStore } from './open-backup-store.js';

export interface SkipOptions {
  readonly backups: BackupSettings | undefined;
  /**
   * The lowest key counter that the setting `grevy.data.keysAbove` allows. It is passed separately, because the log does not
   * reflect a setting that was changed after its last surviving record.
   */
  readonly lowestKeyCounter?: number | undefined;
  /**
   * Whether the server is a restored copy. A copy only reads the backup store, because that store belongs to the original server.
   */
  readonly isCopy?: boolean | undefined;
  /** Receives progress messages. */
  readonly report: (text: string) => void;
}

/**
 * After a restore or a loss of records, a partition skips ahead so that it does not reuse keys and positions. This chooses how
 * far it skips, and records that in the backup store. A store that is read-only or down only causes a warning.
 * @throws the errors of `floorOfSkip`
 */
export async function planSkip(
  end: PartitionEnd,
  { backups, lowestKeyCounter = 0, isCopy = false, report }: SkipOptions,
): Promise<Skip> {
  const { partitionId } = end;
  const store = backups && openBackupStore(backups);
  const prefix = `key-floors/${partitionId}/`;
  const warn = (error: unknown): readonly never[] => {
    report(
      `The backup store cannot keep track of the keys of partition ${partitionId}, so only the clock keeps them apart from those of other restores: ${messageOf(error)}`,
    );
    return [];
  };
  const names = (await store?.list(prefix).catch(warn)) ?? [];
  const manifests = store === undefined ? [] : await readManifests(store, partitionId).catch(warn);
  const highest = [
    ...names.map((name) => Number(name.slice(prefix.length))),
    ...manifests.map((each) => (each.partitionId === partitionId ? (each.checkpointPosition ?? 0) : 0)),
  ]
    .filter(Number.isSafeInteger)
    .reduce((one, other) => Math.max(one, other), Math.max(end.position, end.keyCounter, lowestKeyCounter));
  const timestamp = SYSTEM_RUNTIME.now();
  const floor = floorOfSkip(highest, timestamp);
  if (!isCopy) await store?.write(prefix + String(floor), Readable.from([])).catch(warn);
  return { ...end, floor, timestamp, brokerVersion: COMPATIBLE_VERSION };
}
