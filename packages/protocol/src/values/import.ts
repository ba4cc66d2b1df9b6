/**
 * IMPORT (spec 37 §4, ADR 213): the state of another installation is written while every partition is on hold. IMPORT_QUERY reads
 * the progress and the state back. Both value types are Grevy's own.
 */
import { FINDING_VERDICTS } from '../import/finding.js';
import { NO_KEY } from '../key.js';
import type { Infer, Variants } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1 } from '../schema/since.js';
import { businessIdClaim } from './business-id-claim.js';
import { INSTANCE_ENTRIES, MESSAGE_ENTRIES, RESOURCE_ENTRIES } from './import-entries.js';
import { messageSubscription } from './message-subscription.js';
import { multiInstance } from './multi-instance.js';

/**
 * The partition that imports the deployed resources. It also coordinates when all partitions are put on hold for an import or an
 * export, and when that hold ends.
 */
export const IMPORT_PARTITION_ID = 1;

/**
 * The reasons for which a partition can be on hold. RELEASING is the last phase of an import, in which it accepts no more data
 * and cannot be aborted. The indexes in this list are stored, so only append to it.
 */
export const HOLDS = ['NONE', 'IMPORT', 'RELEASING', 'EXPORT'] as const;
export type HoldKind = (typeof HOLDS)[number];

/**
 * Returns the schema of an object whose only field, `content`, holds an entry of one of the given types. The schema language has
 * no lists of variants, so lists contain these wrappers.
 */
export function itemOf<V extends Variants>(entries: V) {
  return object((field) => ({ content: field.variant(entries) }));
}

export function asItems<Entry>(entries: readonly Entry[]): { readonly content: Entry }[] {
  return entries.map((content) => ({ content }));
}

export function entriesOfItems<Entry>(items: readonly { readonly content: Entry | null }[]): Entry[] {
  return items.flatMap(({ content }) => (content === null ? [] : [content]));
}

export const instanceItem = itemOf(INSTANCE_ENTRIES);
const resourceItem = itemOf(RESOURCE_ENTRIES);
const messageItem = itemOf(MESSAGE_ENTRIES);

const finding = object((field) => ({
  kind: field.identifier(),
  verdict: field.enumeration(FINDING_VERDICTS),
  reason: field.string(),
  remedy: field.identifier(),
}));

const COLLECTIONS = { MULTI_INSTANCE: multiInstance };

export const importValue = object((field) => ({
  bundleId: field.identifier(''),
  /** In BEGIN, the highest key counter of the source. */
  highestCounter: field.long(0),
  /** In BEGUN, the number of partitions over which correlation keys are hashed. */
  routingPartitionCount: field.int(0),
  /** In a command between partitions, the key of the BEGUN event of the import that the command belongs to. */
  importKey: field.key(NO_KEY),
  /**
   * A call hierarchy (a root instance with its called instances) is imported in parts, and `rootKey`, `part`, `partCount` and
   * `entries` describe one part. In RESOURCE_IMPORTED, `entries` instead has the start timers of a process.
   */
  rootKey: field.key(NO_KEY),
  part: field.int(1),
  partCount: field.int(1),
  entries: field.listOf(instanceItem),
  /** `resources` and `messages` each have at most one item. */
  resources: field.listOf(resourceItem),
  messages: field.listOf(messageItem),
  /** The hash of the content as the client sent it. */
  hash: field.string(''),
  findings: field.listOf(finding),
  /**
   * This field and the next are set in COLLECTION_EVALUATED. `collection` is null if the model evaluates the collection again for
   * each item.
   */
  cardinality: field.int(0),
  collection: field.variant(COLLECTIONS),
  /**
   * One page of imported message subscriptions. They are sent to their partitions before the import ends and processing resumes.
   * `lastKey` is the last key of the page. `prepareKey` is the key of the PREPARE command, which the receiver acknowledges.
   */
  subscriptions: field.listOf(messageSubscription),
  lastKey: field.key(NO_KEY),
  prepareKey: field.key(NO_KEY),
  /** Reservations of unique business IDs for imported instances. They are sent in the same page as `subscriptions`. */
  claims: field.listOf(businessIdClaim, STORED_ONLY_SINCE_1_1),
}));
export type ImportValue = Infer<typeof importValue>;

export const importIntents = {
  BEGIN: command(0),
  BEGUN: event(1),
  RESOURCE: command(2),
  /** This event follows the usual CREATED events of the resource. */
  RESOURCE_IMPORTED: event(3),
  INSTANCE: command(4),
  PART_STORED: event(5),
  /**
   * A call hierarchy is imported in parts. This event carries the entries of the last part, and applying it adds the entries of
   * all parts to the state.
   */
  INSTANCE_IMPORTED: event(6),
  /**
   * The import's source did not report how many items a multi-instance body has, so the engine has evaluated the input
   * collection. The record's key is the key of that body.
   */
  COLLECTION_EVALUATED: event(7),
  MESSAGE: command(8),
  MESSAGE_IMPORTED: event(9),
  /** The same content had been imported before. */
  REPEATED: event(10),
  /** The import was rejected for the reasons in `findings`. The parts of the hierarchy that were already stored are dropped. */
  REJECTED: event(11),
  RELEASE: command(12),
  PREPARE: command(13),
  PREPARING: event(14),
  CONTINUE_PREPARING: command(15),
  OPEN_SUBSCRIPTIONS: command(16),
  SUBSCRIPTIONS_OPENED: event(17),
  PREPARED: event(18),
  FINISH: command(19),
  RELEASED: event(20),
  ABORT: command(21),
  ABORTED: event(22),
  /** Puts the partition on hold for an export. */
  HOLD: command(23),
  HELD: event(24),
  LIFT: command(25),
  LIFTED: event(26),
} as const;

/** A call hierarchy as read from the engine's state, or as much of it as fits into one page. */
const storedHierarchy = object((field) => ({
  rootKey: field.key(),
  bpmnProcessId: field.identifier(),
  tenantId: field.identifier(),
  entries: field.listOf(instanceItem),
  findings: field.listOf(finding),
  isComplete: field.boolean(true),
}));
export type StoredHierarchy = Infer<typeof storedHierarchy>;

/** The import status of one partition. `api/src/grevy/import.ts` explains the fields. */
export const partitionImportStatus = object((field) => ({
  hold: field.enumeration(HOLDS, 'NONE'),
  sinceMs: field.long(0),
  bundleId: field.identifier(''),
  isEmpty: field.boolean(false),
  isAtRest: field.boolean(false),
  position: field.long(0),
  highestKey: field.key(NO_KEY),
  resources: field.long(0),
  hierarchies: field.long(0),
  messages: field.long(0),
  incompleteHierarchies: field.long(0),
  unfinishedBatchOperations: field.long(0),
  routingPartitionCount: field.int(0),
  enforcesUniqueBusinessIds: field.boolean(false),
  runsUserTasksAsJobs: field.boolean(false),
  allowsStraightThroughLoops: field.boolean(false),
  maxBatchBytes: field.long(0),
  /** The tenants that have deployed anything. It is only set for the section STATUS. */
  tenantIds: field.identifiers(),
}));
export type PartitionImportStatus = Infer<typeof partitionImportStatus>;

const NO_STATUS = partitionImportStatus.create({});

export const importQuery = object((field) => ({
  /** The section to read. Every response includes the status, and contains nothing else unless the partition is on hold. */
  section: field.enumeration(['STATUS', 'HOLD', 'RESOURCES', 'INSTANCES', 'MESSAGES'], 'STATUS'),
  rootKeys: field.keys(),
  /** `cursorKey` and `cursorOffset` mark the start of the requested page or, in the response, of the next page. */
  cursorKey: field.key(NO_KEY),
  cursorOffset: field.long(0),
  hasMore: field.boolean(false),
  status: field.object(partitionImportStatus, NO_STATUS),
  resources: field.listOf(resourceItem),
  hierarchies: field.listOf(storedHierarchy),
  messages: field.listOf(messageItem),
}));
export type ImportQueryValue = Infer<typeof importQuery>;

/** The intents of IMPORT_QUERY. The leader responds from its state, and writes nothing to the log. */
export const importQueryIntents = { QUERY: command(0), QUERIED: event(1) } as const;
