/**
 * Reads the running instances of a source from the state dumps of its partitions (spec 37 §2 A, ADR 217). Each dump is streamed
 * twice: first for what all partitions share, and then for its instances, so that only one partition is in memory at a time.
 */
import { stat } from 'node:fs/promises';
import { IMPORT_PARTITION_ID, type Key, makeKey, partitionOfKey } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { SourcePartition, SourceReading } from '../../bundle/bundle-item.js';
import { evidenceOfState } from '../../completeness/source-evidence.js';
import { jsonItemsOf } from '../../records/json-items.js';
import { reasonOf } from '../../records/record-files.js';
import { UnreadableSource } from '../../records/record-source.js';
import { finding } from '../findings.js';
import { MessageSides } from '../message-sides.js';
import { ModelFiles } from '../model-files.js';
import { NewKeys } from '../new-keys.js';
import { SuppliedModels } from '../supplied-models.js';
import { DumpRow } from './dump-row.js';
import { DumpedInstallation, type DumpedPartition, GLOBAL_ROWS } from './global-rows.js';
import { DumpedInstances, INSTANCE_ROWS } from './instance-rows.js';
import { joinRows } from './join-rows.js';
import { SKIPPED_FAMILIES } from './skipped-families.js';

const COLUMN_FAMILY = /^\{\s*"cf"\s*:\s*"([A-Z0-9_]+)"/;
const OTHER_SOURCE =
  'Nothing has been guessed. Check that zdb has the version of Zeebe, or read exported records instead.';

/** Returns whether a file begins like a state dump. An unreadable file gives false. */
export async function isStateDump(path: string): Promise<boolean> {
  try {
    if (!(await stat(path)).isFile()) return false;
    for await (const { text } of jsonItemsOf(path)) return COLUMN_FAMILY.test(text);
  } catch {
    // The error is ignored, because the reader of records then reports what is wrong with the file.
  }
  return false;
}

/**
 * Reads the state dumps of all partitions as bundle items.
 * @param positions the last processed position of each partition of the paused source, or undefined for a trial run
 */
export async function* readStateDumps(
  paths: readonly string[],
  positions: ReadonlyMap<number, number> | undefined,
  models: ModelFiles = new ModelFiles(),
): SourceReading {
  const installation = new DumpedInstallation();
  const { resources, findings } = installation;
  const dumps: DumpedPartition[] = [];
  for (const path of paths) {
    const dump = { path, highestKey: undefined, lastPosition: undefined, definitionKeys: new Set<Key>() };
    dumps.push(dump);
    await readRows(path, GLOBAL_ROWS, (read, row) => read(row, installation, dump));
  }
  const partitions = checkedPartitions(dumps, installation.partitionCount, positions);
  if (positions === undefined)
    findings.push(finding('unchecked-position', 'The dumps may be older than the state of the source.'));
  markDeletions(installation, partitions[0]?.dump);

  const sides = new MessageSides(installation.messageSides);
  const usedKeys = new Set<Key>();
  for (const { dump } of partitions) {
    const dumped = new DumpedInstances(resources);
    await readRows(dump.path, INSTANCE_ROWS, (read, row) => read(row, dumped));
    try {
      findings.push(...joinRows(dumped));
    } catch (cause) {
      throw new UnreadableSource(`${dump.path} is not complete: ${messageOf(cause)}. ${OTHER_SOURCE}`, {
        cause,
      });
    }
    for (const key of dumped.instances.definitionKeys()) usedKeys.add(key);
    yield* dumped.instances.items(resources, (instance) => sides.join(instance));
    for (const value of dumped.messages.values())
      yield { kind: 'message', entry: { type: 'BUFFERED_MESSAGE', value } };
  }
  const keys = new NewKeys();
  for (const { highestKey } of partitions) keys.see(highestKey);
  new SuppliedModels(resources, models, () => keys.next(IMPORT_PARTITION_ID)).addReferenced();
  findings.push(
    ...sides.remainingFindings(),
    ...(yield* resources.items(usedKeys)),
    ...(yield* installation.identities.items()),
  );
  return {
    reader: 'state-dump',
    version: '',
    partitions: partitions.map(({ partitionId, lastPosition }) => ({
      partitionId,
      lastPosition,
      highestKey: keys.highestOf(partitionId),
    })),
    routingPartitionCount: installation.routingPartitionCount ?? partitions.length,
    findings,
    evidence: evidenceOfState(partitions.length, resources.data.unverified),
  };
}

/** Streams a dump, and parses only the rows for which `readers` has a reader. */
async function readRows<Reader>(
  path: string,
  readers: Readonly<Partial<Record<string, Reader>>>,
  call: (reader: Reader, row: DumpRow) => void,
): Promise<void> {
  try {
    if (!(await stat(path)).isFile()) throw new Error('a dump is read twice, so it has to be a file');
    for await (const { text, place } of jsonItemsOf(path)) {
      const family = COLUMN_FAMILY.exec(text)?.[1];
      if (family === undefined)
        throw new UnreadableSource(`${path} is not the output of "zdb state list": ${place} is no row.`);
      if (!(family in GLOBAL_ROWS || family in INSTANCE_ROWS || SKIPPED_FAMILIES.has(family)))
        throw new UnreadableSource(
          `${path} has rows of the unknown column family ${family} (${place}). ${OTHER_SOURCE}`,
        );
      const reader = readers[family];
      try {
        if (reader !== undefined) call(reader, new DumpRow(text));
      } catch (cause) {
        throw new UnreadableSource(
          `A row of ${family} in ${path} cannot be read (${place}): ${messageOf(cause)}. ${OTHER_SOURCE}`,
          { cause },
        );
      }
    }
  } catch (cause) {
    if (cause instanceof UnreadableSource) throw cause;
    throw new UnreadableSource(`${path} cannot be read: ${reasonOf(cause)}.`, { cause });
  }
}

/**
 * Determines the partition of each dump from the keys in it. A dump without keys has no instances, so it is assigned to any
 * remaining partition that has the same log position.
 */
function checkedPartitions(
  dumps: readonly DumpedPartition[],
  routedCount: number,
  positions: ReadonlyMap<number, number> | undefined,
): readonly (SourcePartition & { readonly dump: DumpedPartition })[] {
  const byId = new Map<number, DumpedPartition>();
  for (const dump of dumps) {
    if (dump.highestKey === undefined) continue;
    const other = byId.get(partitionOfKey(dump.highestKey));
    if (other !== undefined)
      throw new UnreadableSource(
        `${other.path} and ${dump.path} are dumps of the same partition. Give one for each.`,
      );
    byId.set(partitionOfKey(dump.highestKey), dump);
  }
  const keyless = dumps.filter(({ highestKey }) => highestKey === undefined);
  const count = Math.max(dumps.length, routedCount, ...byId.keys(), ...(positions?.keys() ?? []));
  return Array.from({ length: count }, (_, index) => {
    const partitionId = index + 1;
    const reported = positions?.get(partitionId);
    const fitting = Math.max(
      0,
      keyless.findIndex(({ lastPosition = -1 }) => lastPosition === reported),
    );
    const dump = byId.get(partitionId) ?? keyless.splice(fitting, 1)[0];
    if (dump === undefined)
      throw new UnreadableSource(
        `The source has ${count} partitions, and the dump of partition ${partitionId} is missing.`,
      );
    const { path, lastPosition, highestKey } = dump;
    if (highestKey === undefined && partitionId === 1)
      throw new UnreadableSource(
        `${path} has no row of the column family KEY. Print the whole state with "zdb state list".`,
      );
    if (positions !== undefined && reported === undefined)
      throw new UnreadableSource(
        `The position of partition ${partitionId} is missing. Give the positions of every broker.`,
      );
    if (reported !== undefined && reported !== (lastPosition ?? -1)) {
      throw new UnreadableSource(
        `${path} has the state at position ${lastPosition ?? -1}, but partition ${partitionId} has processed up to ${reported}. ` +
          'Take a snapshot on its paused leader with POST /actuator/partitions/takeSnapshot, and print that one.',
      );
    }
    return { partitionId, lastPosition, highestKey: highestKey ?? makeKey(partitionId, 0), dump };
  });
}

/**
 * Marks the definitions that partition 1 lacks as being deleted. Partition 1 gets every deployment first, so it can lack a
 * definition only because it has deleted it, while other partitions have not done so yet.
 */
function markDeletions({ resources }: DumpedInstallation, first: DumpedPartition | undefined): void {
  for (const [key, { type }] of resources.data.entries)
    if (type === 'PROCESS' && first?.definitionKeys.has(key) === false) resources.data.deleting.add(key);
}
