/**
 * IMPORT RELEASE ends the hold, during which partitions only accept imported state (spec 37 §4). No step can fail, so a release
 * that has begun ends on all partitions:
 * 1. Partition 1 stops accepting entries. It sends its instances' message subscriptions and business id claims to the partitions
 *    that own them, page by page. No message is correlated yet.
 * 2. PREPARE: the other partitions do the same, and acknowledge after their last page.
 * 3. FINISH: each partition ends its hold. By now, every partition that it may send a command to has its complete state.
 */
import {
  EMPTY_DOCUMENT,
  estimateRecordSize,
  IMPORT_PARTITION_ID,
  isKey,
  NO_KEY,
  subscriptionPartition,
  VALUE_TYPES,
  type BusinessIdClaimValue,
  type ImportValue,
  type Key,
  type ValueOf,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  otherPartitions,
} from '../../behaviours/partitions/command-distribution.js';
import type { Processing } from '../../kernel/processing.js';
import { IMPORT_PAGE_BATCH_SHARE, IMPORT_PAGE_ITEMS } from '../../limits.js';
import type { CommandHandler } from '../handler.js';
import { otherBundle } from './begin.js';
import { mayHaveClaims, restoreForeignClaims, restoreOwnClaims } from './claims.js';
import {
  belongsToImport,
  distributeImport,
  followStep,
  holdStep,
  importValue,
  rejectImport,
} from './steps.js';

type Subscription = ValueOf<'MESSAGE_SUBSCRIPTION'>;

const { value: subscriptionValue } = VALUE_TYPES.MESSAGE_SUBSCRIPTION;
const NOTHING = importValue.create({});

export const releaseImport = holdStep('release an import', {
  check({ state }, { bundleId }) {
    const { status } = state.imports;
    if (status.bundleId === '' || status.hold === 'EXPORT') return { violation: 'no import is running' };
    if (status.incompleteHierarchies > 0) return { violation: 'a hierarchy lacks some of its parts' };
    return otherBundle(status, bundleId) ?? (status.hold === 'IMPORT' ? undefined : 'done');
  },
  start(processing) {
    processing.respond('IMPORT', 'PREPARING', processing.newEvent('IMPORT', 'PREPARING', NOTHING), NOTHING);
    openNextPage(processing, NOTHING);
  },
});

export const prepareRelease: CommandHandler<'IMPORT'> = {
  process(processing, command) {
    if (!belongsToImport(processing, command)) return;
    const { hold, isPrepared } = processing.state.imports.status;
    if (hold === 'IMPORT') {
      processing.event('IMPORT', 'PREPARING', command.key, NOTHING);
      return openNextPage(processing, importValue.create({ prepareKey: command.key }));
    }
    rejectImport(processing, 'Expected to prepare the release, but that has begun here already');
    if (isPrepared) acknowledgeDistribution(processing, command);
  },
};

export const continuePreparing: CommandHandler<'IMPORT'> = {
  process: (processing, { value }) => openNextPage(processing, value),
};

export const openSubscriptions: CommandHandler<'IMPORT'> = {
  process(processing, command) {
    if (!belongsToImport(processing, command)) return;
    openOwnSubscriptions(processing, command.value.subscriptions);
    restoreForeignClaims(processing, command.value.claims);
    acknowledgeDistribution(processing, command);
  },
};

export const finishRelease: CommandHandler<'IMPORT'> = {
  process: (processing, command) =>
    followStep(processing, command, () => processing.event('IMPORT', 'RELEASED', command.key, NOTHING)),
};

/** Continues the release after every partition has acknowledged a distributed IMPORT command. */
export function continueImport(processing: Processing, intent: string, value: ImportValue): void {
  if (intent === 'OPEN_SUBSCRIPTIONS') openNextPage(processing, value);
  else if (intent === 'PREPARE') endHold(processing);
}

function openNextPage(processing: Processing, { lastKey: afterKey, prepareKey }: ImportValue): void {
  const { subscriptions, claims, lastKey } = pageAfter(processing, afterKey);
  if (lastKey === afterKey) return endPreparation(processing, prepareKey);
  openOwnSubscriptions(processing, subscriptions);
  const receivers = new Set(subscriptions.map((subscription) => partitionOf(processing, subscription)));
  for (const { ownerPartitionId } of claims) receivers.add(ownerPartitionId);
  const targets = otherPartitions(processing).filter((partitionId) => receivers.has(partitionId));
  if (targets.length === 0)
    return processing.followUpInNextBatch(
      'IMPORT',
      'CONTINUE_PREPARING',
      NO_KEY,
      importValue.create({ lastKey, prepareKey }),
    );
  const { importKey } = processing.state.imports.status;
  distributeImport(
    processing,
    'OPEN_SUBSCRIPTIONS',
    processing.newKey(),
    { importKey, subscriptions, claims, lastKey, prepareKey },
    targets,
  );
}

/**
 * Returns the next page of message subscriptions and business id claims after `afterKey`, for the partitions that own them. It
 * also records the claims in this partition's own state.
 */
function pageAfter(
  processing: Processing,
  afterKey: Key,
): Pick<ImportValue, 'subscriptions' | 'claims' | 'lastKey'> {
  const { state, environment } = processing;
  const { table } = state.processMessageSubscriptions;
  const hasClaims = mayHaveClaims(processing);
  const page = {
    subscriptions: [] as Subscription[],
    claims: [] as BusinessIdClaimValue[],
    lastKey: afterKey,
  };
  const pageBytes = environment.limits.maxBatchBytes * IMPORT_PAGE_BATCH_SHARE;
  let freeBytes = pageBytes;
  const tables = hasClaims ? [table, state.elementInstances, state.messages.table] : [table];
  for (const key of firstKeys(tables.map((each) => each.keysAfter(afterKey)))) {
    const value = table.get(key)?.value;
    const subscription = value && messageSideOf(value, pageBytes);
    if (subscription !== undefined) freeBytes -= subscriptionValue.estimateSize(subscription);
    if (freeBytes < 0 && page.lastKey !== afterKey) break;
    if (subscription !== undefined) page.subscriptions.push(subscription);
    for (const claim of hasClaims ? restoreOwnClaims(processing, key) : []) {
      page.claims.push(claim);
      freeBytes -= estimateRecordSize({ valueType: 'BUSINESS_ID_CLAIM', value: claim, rejectionReason: '' });
    }
    page.lastKey = key;
  }
  return page;
}

/** Merges several ascending sequences of keys, and returns the lowest `IMPORT_PAGE_ITEMS` keys. */
function firstKeys(sequences: readonly Iterable<number>[]): readonly Key[] {
  const keys = new Set<number>();
  for (const sequence of sequences) {
    let count = 0;
    for (const key of sequence) {
      if (++count > IMPORT_PAGE_ITEMS) break;
      keys.add(key);
    }
  }
  return [...keys]
    .sort((a, b) => a - b)
    .slice(0, IMPORT_PAGE_ITEMS)
    .filter(isKey);
}

/**
 * Builds the message subscription that is opened on the partition of its correlation key. If it would exceed `pageBytes`, the
 * variables of its last correlated message are left out. They are not needed for correlation, and would only be repeated in later
 * records.
 */
function messageSideOf(value: ValueOf<'PROCESS_MESSAGE_SUBSCRIPTION'>, pageBytes: number): Subscription {
  const subscription = subscriptionValue.create(value);
  return subscriptionValue.estimateSize(subscription) <= pageBytes
    ? subscription
    : { ...subscription, variables: EMPTY_DOCUMENT };
}

function partitionOf({ environment }: Processing, { correlationKey }: Subscription): number {
  return subscriptionPartition(correlationKey, environment.partitionCount);
}

function openOwnSubscriptions(processing: Processing, page: readonly Subscription[]): void {
  const { state, environment } = processing;
  const subscriptions = page.filter(
    (subscription) =>
      partitionOf(processing, subscription) === environment.partitionId &&
      state.messageSubscriptions.find(subscription.elementInstanceKey, subscription.messageName) ===
        undefined,
  );
  const lastKey = subscriptions.map(() => processing.newKey()).at(-1) ?? NO_KEY;
  processing.event('IMPORT', 'SUBSCRIPTIONS_OPENED', lastKey, importValue.create({ subscriptions }));
}

function endPreparation(processing: Processing, prepareKey: Key): void {
  processing.event('IMPORT', 'PREPARED', NO_KEY, NOTHING);
  const { importKey } = processing.state.imports.status;
  if (processing.environment.partitionId !== IMPORT_PARTITION_ID)
    acknowledgeDistribution(processing, { valueType: 'IMPORT', intent: 'PREPARE', key: prepareKey });
  else if (otherPartitions(processing).length === 0) endHold(processing);
  else distributeImport(processing, 'PREPARE', processing.newKey(), { importKey });
}

function endHold(processing: Processing): void {
  distributeImport(processing, 'FINISH', processing.newEvent('IMPORT', 'RELEASED', NOTHING), {});
}
