/** Reads and writes the record of cluster membership in the directory of a `nats-server`. */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import { isClusterDimensions, dimensionsOf, type ClusterDimensions } from '@grevy/scaling';

const RECORD_FILE = 'admitted.json';
/** Where `nats-server` keeps the voters of its cluster. It bootstraps a new cluster when the file is missing. */
const VOTERS_FILE = join('jetstream', 'SYS', '_js_', '_meta_', 'peers.idx');

export interface AdmissionRecord {
  /** Whether the server has run with JetStream in a cluster. */
  readonly hasData: boolean;
  /** The dimensions with which the cluster was created; undefined until the cluster has confirmed them. */
  readonly createdWith: ClusterDimensions | undefined;
}

export async function readAdmissionRecord(directory: string): Promise<AdmissionRecord> {
  const file = join(directory, RECORD_FILE);
  if (!existsSync(join(directory, VOTERS_FILE))) {
    // The JetStream data is gone, so the admission record is outdated and is removed. A leftover record would let the broker skip
    // the admission to the next cluster that it joins.
    await rm(file, { force: true });
    return { hasData: false, createdWith: undefined };
  }
  // If the record is unreadable, the broker queries the other brokers instead.
  const recorded = await readFile(file, 'utf8')
    .then((text): unknown => JSON.parse(text))
    .catch(() => undefined);
  return { hasData: true, createdWith: isClusterDimensions(recorded) ? recorded : undefined };
}

export function writeAdmissionRecord(directory: string, createdWith: ClusterDimensions): Promise<void> {
  return writeFileAtomically(join(directory, RECORD_FILE), `${JSON.stringify(dimensionsOf(createdWith))}\n`);
}
