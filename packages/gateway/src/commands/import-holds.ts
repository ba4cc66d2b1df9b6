/**
 * Begins, ends and queries the hold, which pauses the engine for an import or an export (spec 37 §4). A command resolves when all
 * partitions have applied it.
 */
import {
  counterOfKey,
  IMPORT_PARTITION_ID,
  partitionOfKey,
  type CommandIntentOf,
  type HoldKind,
  type ImportQueryValue,
  type ImportValue,
  type Key,
  type PartitionImportStatus,
} from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument, rejected, unavailable } from '../errors.js';
import type { GrpcError } from '../grpc/status.js';
import { HOLD_POLL_MS, HOLD_TIMEOUT_MS, MAX_BUNDLE_ID_LENGTH } from '../limits.js';
import { administratorCommand, requireTenants } from './import-access.js';
import { newCommand } from '../routing/record-command.js';

/** The import status of every partition, in partition order. */
export type ImportStatuses = readonly (PartitionImportStatus & { readonly partitionId: number })[];

export const importStatus = administratorCommand((_request: undefined, caller, services) =>
  statusesOf(caller, services),
);

/**
 * Returns whether the cluster is on hold for an import or export. It asks partition 1, where every hold begins. It needs no
 * permission, so that any caller can see why commands are rejected.
 */
export const currentHold: UnaryCommand<undefined, Pick<PartitionImportStatus, 'hold' | 'sinceMs'>> = {
  permission: 'none',
  async execute(_request, caller, services) {
    const { hold, sinceMs } = (
      await queryPartition(IMPORT_PARTITION_ID, { section: 'HOLD' }, caller, services)
    ).status;
    return { hold, sinceMs };
  },
};

export interface BeginImport {
  readonly bundleId: string;
  /** The highest key of each partition of the source cluster. */
  readonly highestKeys: readonly Key[];
}

export const beginImport = administratorCommand(
  async ({ bundleId, highestKeys }: BeginImport, caller, services) => {
    if (bundleId === '' || bundleId.length > MAX_BUNDLE_ID_LENGTH || highestKeys.length === 0)
      throw invalidArgument(
        `Expected a bundle id of 1 to ${MAX_BUNDLE_ID_LENGTH} characters, and the highest key of each partition of the source.`,
      );
    const statuses = await statusesOf(caller, services);
    const sourcePartitions = Math.max(...highestKeys.map(partitionOfKey));
    if (sourcePartitions > statuses.length)
      throw conflict(
        'BEGIN',
        `Expected at least the ${sourcePartitions} partitions of the source, but the server has ${statuses.length}`,
      );
    // An import requires empty partitions. Partition 1 verifies this on its own when the import begins. The other partitions do
    // not, so they are checked here.
    const filled = statuses.find(
      ({ partitionId, hold, isEmpty }) => partitionId !== IMPORT_PARTITION_ID && hold === 'NONE' && !isEmpty,
    );
    if (filled !== undefined)
      throw conflict(
        'BEGIN',
        `Expected to begin an import, but partition ${filled.partitionId} has, or has had, definitions, instances or messages. Import into a new server`,
      );
    const highestCounter = Math.max(0, ...highestKeys.map(counterOfKey));
    return takeStep('BEGIN', { bundleId, highestCounter }, 'IMPORT', caller, services);
  },
);

/**
 * Finishes an import, so that the engine takes commands again. The request is the bundle id, or empty for whichever bundle is
 * being imported.
 */
export const releaseImport = administratorCommand(async (bundleId: string, caller, services) => {
  const incomplete = (await statusesOf(caller, services)).find((status) => status.incompleteHierarchies > 0);
  if (incomplete !== undefined)
    throw conflict(
      'RELEASE',
      `Expected to release an import, but a hierarchy of partition ${incomplete.partitionId} lacks some of its parts. Apply the bundle again`,
    );
  return takeStep('RELEASE', { bundleId }, 'NONE', caller, services);
});

export const abortImport = administratorCommand((bundleId: string, caller, services) =>
  takeStep('ABORT', { bundleId }, 'NONE', caller, services),
);

export const liftHold = administratorCommand((_request: undefined, caller, services) =>
  takeStep('LIFT', {}, 'NONE', caller, services),
);

/**
 * Pauses the engine for an export, and waits until all partitions are idle. They count as idle once two consecutive polls see the
 * same positions, because a single poll could miss a command in transit between partitions.
 */
export const holdForExport = administratorCommand(async (_request: undefined, caller, services) => {
  let before = await takeStep('HOLD', {}, 'EXPORT', caller, services);
  return pollUntil('at rest', caller, services, (statuses) => {
    const isAtRest = statuses.every(
      ({ isAtRest, position }, index) =>
        isAtRest && before[index]?.isAtRest === true && before[index].position === position,
    );
    before = statuses;
    return isAtRest;
  });
});

export async function queryPartition(
  partitionId: number,
  fields: Partial<ImportQueryValue>,
  caller: Caller,
  { commands }: CommandServices,
): Promise<ImportQueryValue> {
  const command = newCommand('IMPORT_QUERY', 'QUERY', fields);
  return (await commands.sendTo(partitionId, command, caller)).value;
}

/**
 * Returns the import status of every partition. An import pauses the engine for all tenants, so this also checks that the caller
 * belongs to all of them.
 */
async function statusesOf(caller: Caller, services: CommandServices): Promise<ImportStatuses> {
  const statusOf = async (partitionId: number) => ({
    ...(await queryPartition(partitionId, {}, caller, services)).status,
    partitionId,
  });
  // Partition 1 is queried first and alone, because that query waits until the gateway knows the list of partitions.
  const first = await statusOf(IMPORT_PARTITION_ID);
  requireTenants(caller, first.tenantIds);
  const others =
    services.partitions.current()?.ids.filter((partitionId) => partitionId !== IMPORT_PARTITION_ID) ?? [];
  return [first, ...(await Promise.all(others.map(statusOf)))];
}

async function takeStep(
  intent: CommandIntentOf<'IMPORT'>,
  fields: Partial<ImportValue>,
  hold: HoldKind,
  caller: Caller,
  services: CommandServices,
): Promise<ImportStatuses> {
  const command = newCommand('IMPORT', intent, fields);
  requireTenants(caller, (await queryPartition(IMPORT_PARTITION_ID, {}, caller, services)).status.tenantIds);
  await services.commands.sendTo(IMPORT_PARTITION_ID, command, caller);
  const goal = hold === 'NONE' ? 'running again' : 'on hold';
  return pollUntil(goal, caller, services, (all) => all.every((status) => status.hold === hold));
}

async function pollUntil(
  goal: string,
  caller: Caller,
  services: CommandServices,
  isReached: (statuses: ImportStatuses) => boolean,
): Promise<ImportStatuses> {
  const { runtime } = services;
  const deadline = runtime.monotonicMs() + HOLD_TIMEOUT_MS;
  for (;;) {
    const statuses = await statusesOf(caller, services);
    if (isReached(statuses)) return statuses;
    if (caller.gone || runtime.monotonicMs() >= deadline)
      throw unavailable(
        `The request was accepted, but not all partitions are ${goal} yet. Repeat it to wait longer.`,
      );
    await new Promise<void>((resolve) => runtime.after(HOLD_POLL_MS, resolve));
  }
}

function conflict(intent: CommandIntentOf<'IMPORT'>, reason: string): GrpcError {
  return rejected({ intent, rejectionType: 'INVALID_STATE', reason });
}
