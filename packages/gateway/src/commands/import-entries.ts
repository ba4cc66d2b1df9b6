/**
 * Sends the content of an import to the partitions (spec 37 §4). Each item of a request is one command with a result of its own.
 * The commands are idempotent, so a client repeats the whole request after any failure.
 */
import {
  asItems,
  correlationKeyOfEntry,
  IMPORT_PARTITION_ID,
  missingPartitionFinding,
  partitionOfKey,
  tooLargeFinding,
  type CommandIntentOf,
  type ImportFinding,
  type ImportValue,
  type InstanceEntry,
  type Key,
  type MessageEntry,
  type ResourceEntry,
} from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices } from '../command.js';
import { clientGone, RejectionError } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { MAX_IMPORT_COMMANDS_IN_FLIGHT } from '../limits.js';
import { administratorCommand, requireTenantsOf } from './import-access.js';
import { newCommand } from '../routing/record-command.js';

export interface ImportResult {
  readonly outcome: 'IMPORTED' | 'STORED' | 'UNCHANGED' | 'REJECTED';
  readonly findings: readonly ImportFinding[];
}

interface Entries<Entry> {
  readonly bundleId: string;
  readonly entries: readonly Entry[];
}

export interface HierarchyPart {
  readonly rootKey: Key;
  readonly part: number;
  readonly partCount: number;
  readonly entries: readonly InstanceEntry[];
}

export const importResources = administratorCommand(
  ({ bundleId, entries }: Entries<ResourceEntry>, caller, services) => {
    requireTenantsOf(caller, entries);
    // Use a single queue to send the resources one at a time, because parsing a model can be slow.
    return sendInQueues(
      entries,
      () => 0,
      caller,
      (entry) =>
        send(IMPORT_PARTITION_ID, 'RESOURCE', { bundleId, resources: asItems([entry]) }, caller, services),
    );
  },
);

export const importInstances = administratorCommand(
  (
    { bundleId, parts }: { readonly bundleId: string; readonly parts: readonly HierarchyPart[] },
    caller,
    services,
  ) => {
    for (const { entries } of parts) requireTenantsOf(caller, entries);
    return sendInQueues(
      parts,
      ({ rootKey }) => rootKey,
      caller,
      async ({ entries, ...part }) => {
        const partitionId = partitionOfKey(part.rootKey);
        if (services.partitions.current()?.ids.includes(partitionId) === false)
          return { outcome: 'REJECTED', findings: [missingPartitionFinding(part.rootKey)] };
        return send(
          partitionId,
          'INSTANCE',
          { bundleId, ...part, entries: asItems(entries) },
          caller,
          services,
        );
      },
    );
  },
);

export const importMessages = administratorCommand(
  ({ bundleId, entries }: Entries<MessageEntry>, caller, services) => {
    requireTenantsOf(caller, entries);
    return sendInQueues(
      entries,
      (_entry, index) => index,
      caller,
      async (entry) => {
        const partitionId = await services.commands.partitionOfMessage(correlationKeyOfEntry(entry), caller);
        return send(partitionId, 'MESSAGE', { bundleId, messages: asItems([entry]) }, caller, services);
      },
    );
  },
);

/**
 * Sends the items of each queue in order, and several queues concurrently. A failure ends its own queue, and no further queue is
 * started. The other running queues continue.
 */
async function sendInQueues<Item>(
  items: readonly Item[],
  queueOf: (item: Item, index: number) => number,
  caller: Caller,
  sendItem: (item: Item) => Promise<ImportResult>,
): Promise<readonly ImportResult[]> {
  const queues = new Map<number, (readonly [number, Item])[]>();
  items.forEach((item, index) => {
    const name = queueOf(item, index);
    queues.set(name, [...(queues.get(name) ?? []), [index, item]]);
  });
  const results: ImportResult[] = [];
  const waiting = [...queues.values()].reverse();
  const work = async (): Promise<void> => {
    try {
      for (let queue = waiting.pop(); queue !== undefined; queue = waiting.pop()) {
        for (const [index, item] of queue) {
          if (caller.gone) throw clientGone();
          results[index] = await sendItem(item);
        }
      }
    } finally {
      waiting.length = 0;
    }
  };
  await Promise.all(Array.from({ length: MAX_IMPORT_COMMANDS_IN_FLIGHT }, work));
  return results;
}

const OUTCOMES: Readonly<Record<string, ImportResult['outcome']>> = {
  RESOURCE_IMPORTED: 'IMPORTED',
  INSTANCE_IMPORTED: 'IMPORTED',
  MESSAGE_IMPORTED: 'IMPORTED',
  PART_STORED: 'STORED',
  REPEATED: 'UNCHANGED',
};

async function send(
  partitionId: number,
  intent: CommandIntentOf<'IMPORT'>,
  fields: Partial<ImportValue>,
  caller: Caller,
  { commands, settings }: CommandServices,
): Promise<ImportResult> {
  const command = newCommand('IMPORT', intent, fields);
  try {
    const response = await commands.sendTo(partitionId, command, caller);
    return { outcome: OUTCOMES[response.intent] ?? 'REJECTED', findings: response.value.findings };
  } catch (error) {
    // A partition refuses a command that exceeds the maximum size of a record batch.
    const isTooLarge =
      error instanceof GrpcError &&
      !(error instanceof RejectionError) &&
      error.code === StatusCode.INVALID_ARGUMENT;
    if (!isTooLarge) throw error;
    return { outcome: 'REJECTED', findings: [tooLargeFinding(settings.maxMessageSizeBytes)] };
  }
}
