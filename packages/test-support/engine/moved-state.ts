// Reads the state of a cluster of engines as the entries of an import, and imports entries into another cluster.
import {
  asItems,
  correlationKeyOfEntry,
  entriesOfItems,
  entryFromJson,
  entryToJson,
  INSTANCE_ENTRIES,
  MESSAGE_ENTRIES,
  NO_KEY,
  partitionOfKey,
  RESOURCE_ENTRIES,
  subscriptionPartition,
  VALUE_TYPES,
  type ImportEntry,
  type ImportFinding,
  type ImportQueryValue,
  type InputOf,
  type InstanceEntry,
  type Key,
  type MessageEntry,
  type ResourceEntry,
} from '@grevy/protocol';
import { queryImport } from '../../engine/src/index.js';
import type { EngineDriver } from './engine-driver.js';
import type { TestCluster } from './test-cluster.js';

export const BUNDLE_ID = 'bundle';

export interface MovedHierarchy {
  readonly rootKey: Key;
  readonly entries: InstanceEntry[];
  readonly findings: readonly ImportFinding[];
}

export interface MovedState {
  readonly highestCounter: number;
  readonly resources: readonly ResourceEntry[];
  readonly hierarchies: readonly MovedHierarchy[];
  readonly messages: readonly MessageEntry[];
}

/** Every entry passes through its JSON form. The hold is taken back afterwards, so the cluster stays as it was. */
export function exportedState({ partitions }: TestCluster): MovedState {
  const pages = (section: ImportQueryValue['section'], drivers = partitions) =>
    drivers.flatMap((driver) => [...pagesOf(driver, section)]);
  const hierarchies = new Map<Key, MovedHierarchy>();
  for (const { rootKey, entries, findings } of pages('INSTANCES').flatMap((page) => page.hierarchies)) {
    const known = hierarchies.get(rootKey) ?? { rootKey, entries: [], findings };
    hierarchies.set(rootKey, {
      ...known,
      entries: known.entries.concat(throughJson(INSTANCE_ENTRIES, entries)),
    });
  }
  return {
    highestCounter: Math.max(...partitions.map(({ state }) => state.keys.counter)),
    resources: pages('RESOURCES', partitions.slice(0, 1)).flatMap((page) =>
      throughJson(RESOURCE_ENTRIES, page.resources),
    ),
    hierarchies: [...hierarchies.values()],
    messages: pages('MESSAGES').flatMap((page) => throughJson(MESSAGE_ENTRIES, page.messages)),
  };
}

function* pagesOf(
  { engine, state }: EngineDriver,
  section: ImportQueryValue['section'],
): Generator<ImportQueryValue> {
  state.mark();
  state.imports.update({ hold: 'EXPORT' });
  let page = VALUE_TYPES.IMPORT_QUERY.value.create({ section });
  do {
    page = queryImport(engine, page, { position: 0, isIdle: true });
    yield page;
  } while (page.hasMore);
  state.rollback();
}

function throughJson<Entry extends ImportEntry>(
  schemas: Parameters<typeof entryFromJson>[0],
  items: readonly { readonly content: Entry | null }[],
): Entry[] {
  return entriesOfItems(items).map((entry) => {
    const read = entryFromJson(schemas, entryToJson(entry));
    if (!read.ok) throw new Error(read.message);
    return read.entry as Entry;
  });
}

export interface ImportAnswer {
  /** The intent of the response, or the reason of a rejection. */
  readonly outcome: string;
  readonly findings: readonly ImportFinding[];
}

/** Sends an IMPORT command, and lets the network deliver whatever the response waits for. */
export function sendImport(
  cluster: TestCluster,
  partitionId: number,
  intent: Parameters<typeof EngineDriver.prototype.send<'IMPORT'>>[1],
  fields: InputOf<'IMPORT'> = {},
): ImportAnswer {
  const driver = cluster.partition(partitionId);
  const earlier = driver.responses.length;
  driver.send('IMPORT', intent, NO_KEY, { bundleId: BUNDLE_ID, ...fields });
  cluster.deliver();
  const response = driver.responses[earlier];
  if (response?.kind !== 'accepted') return { outcome: response?.reason ?? 'no response', findings: [] };
  const { intent: outcome, valueType, value } = response.record;
  return { outcome, findings: valueType === 'IMPORT' ? value.findings : [] };
}

/** The commands from BEGIN to the last message, each as a function that sends it. */
export function importSteps(
  cluster: TestCluster,
  moved: MovedState,
  entriesPerPart = Infinity,
): (() => ImportAnswer)[] {
  const { highestCounter, resources, hierarchies, messages } = moved;
  const step =
    (...command: [number, 'BEGIN' | 'RESOURCE' | 'INSTANCE' | 'MESSAGE', InputOf<'IMPORT'>]) =>
    () =>
      sendImport(cluster, ...command);
  return [
    step(1, 'BEGIN', { highestCounter }),
    ...resources.map((entry) => step(1, 'RESOURCE', { resources: asItems([entry]) })),
    ...hierarchies.flatMap(({ rootKey, entries }) => {
      const size = Math.min(entriesPerPart, Math.max(1, entries.length));
      const partCount = Math.max(1, Math.ceil(entries.length / size));
      return Array.from({ length: partCount }, (_, index) => {
        const items = asItems(entries.slice(index * size, (index + 1) * size));
        return step(partitionOfKey(rootKey), 'INSTANCE', {
          rootKey,
          part: index + 1,
          partCount,
          entries: items,
        });
      });
    }),
    ...messages.map((entry) =>
      step(subscriptionPartition(correlationKeyOfEntry(entry), cluster.partitions.length), 'MESSAGE', {
        messages: asItems([entry]),
      }),
    ),
  ];
}

/** Imports everything without releasing it. Returns what was found, and the reasons of rejected commands. */
export function importState(cluster: TestCluster, moved: MovedState, entriesPerPart?: number): string[] {
  return importSteps(cluster, moved, entriesPerPart).flatMap((send) => {
    const { outcome, findings } = send();
    return outcome.includes(' ') ? [outcome] : findings.map(({ kind, reason }) => `${kind}: ${reason}`);
  });
}
