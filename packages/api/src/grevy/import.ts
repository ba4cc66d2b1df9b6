/**
 * The import of running instances, and the reading of the state for `grevy import verify` and `grevy export` (spec 37 §4 and §6).
 *
 * An import is `begin`, `resources`, `instances`, `messages`, and then `release` or `abort`. An export is `hold` and `state`; the
 * source stays on hold until `lift`. Every request may be repeated. Entries have the JSON form of `entryToJson`, which
 * `JSON.parse` reads without loss.
 */
import {
  entryFromJson,
  FINDING_VERDICTS,
  INSTANCE_ENTRIES,
  MESSAGE_ENTRIES,
  RESOURCE_ENTRIES,
} from '@grevy/protocol';
import type { VariantOf, Variants } from '@grevy/protocol/schema';
import { MAX_IMPORT_ITEMS, MAX_REQUEST_ITEMS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { anyJson, choice, date, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional, type Schema } from '../schema/schema.js';

/** The paths of the import API below `/v2`. Only administrators may call them, except for `GET hold`. */
export const IMPORT_PATHS = {
  /** GET returns `importStatus`. */
  status: '/grevy/import',
  /**
   * POST takes `importBeginning` and returns `importStatus`. It fails with 409 if the server is not empty, is on another hold, or
   * has too few partitions.
   */
  begin: '/grevy/import/begin',
  /**
   * These three paths take a POST of `importedResources`, `importedInstances` or `importedMessages`, and return `importResults`.
   * They fail with 409 unless the request's bundle is being imported.
   */
  resources: '/grevy/import/resources',
  instances: '/grevy/import/instances',
  messages: '/grevy/import/messages',
  /**
   * POST takes `importEnding` and returns `importStatus`, or 409 while a hierarchy lacks parts. After a 503 or 504, the release
   * continues in the background.
   */
  release: '/grevy/import/release',
  /**
   * POST takes `importEnding` and returns `importStatus`. It deletes definitions, instances and messages, but keeps identity
   * data, cluster variables, global listeners and documents.
   */
  abort: '/grevy/import/abort',
  /**
   * GET returns `hold`. POST without a body puts the server on hold for an export. It returns `importStatus` once no commands are
   * pending, or 503 if that takes too long.
   */
  hold: '/grevy/import/hold',
  /**
   * A POST without a body lets the server resume processing after it was put on hold for an export. It returns `importStatus`.
   */
  lift: '/grevy/import/hold/lift',
  /** POST takes `stateRequest` and returns `statePage`, or 409 if the server is not on hold. */
  state: '/grevy/import/state',
} as const;

/** The reason why the server is on hold. In RELEASING, the import accepts no more entries and cannot be aborted. */
const holdKind = choice('NONE', 'IMPORT', 'RELEASING', 'EXPORT');

/**
 * The purpose of the server's hold, absent without a hold. During a hold, no timer fires, no job is activated, and commands are
 * rejected.
 */
export const holdPurpose = optional(choice<HoldPurpose>('IMPORT', 'EXPORT'));

export type HoldPurpose = 'IMPORT' | 'EXPORT';

export const hold = object({ hold: holdKind, since: nullable(date) });

export type Hold = Result<typeof hold>;

const partitionImportStatus = object({
  partitionId: integer,
  hold: holdKind,
  /** The bundle ID of the running or released import, or null if there is no such import. */
  bundleId: nullable(text),
  /** Whether the partition has had no definition, instance or message since its start, a purge or an abort. */
  isEmpty: flag,
  /** Whether no command is waiting here or is on its way to another partition. */
  isAtRest: flag,
  /** The position of the last record in the log. */
  position: int64,
  highestKey: key,
  /** The number of resources that the running or released import has stored. Every partition stores all resources. */
  resources: integer,
  hierarchies: integer,
  messages: integer,
  /** The number of instance hierarchies whose last part has not arrived yet. */
  incompleteHierarchies: integer,
  /** The number of unfinished batch operations, which an export does not include. */
  unfinishedBatchOperations: integer,
});

export const importStatus = object({
  partitions: listOf(partitionImportStatus),
  /** The number of partitions over which correlation keys and business ids are hashed. */
  routingPartitionCount: integer,
  /** This and the following fields are the server settings that a dry run of an import needs. */
  enforcesUniqueBusinessIds: flag,
  runsUserTasksAsJobs: flag,
  allowsStraightThroughLoops: flag,
  maxBatchBytes: integer,
});

export type ImportStatus = Result<typeof importStatus>;

export const importBeginning = object(
  {
    /** Any text that uniquely identifies the bundle, such as the checksum of its manifest. */
    bundleId: text,
    /**
     * The highest key of each source partition. A key consists of a partition ID and a counter. The largest counter in this list
     * is the upper limit for the counters of all imported keys.
     */
    highestKeys: listOf(key, MAX_IMPORT_ITEMS),
  },
  'refused',
);

/**
 * The request that ends an import, either by letting the imported instances run or by aborting it. If `bundleId` is given, the
 * request is rejected unless the running import is of that bundle.
 */
export const importEnding = object({ bundleId: optional(text, '') }, 'refused');

export function entryOf<V extends Variants>(entries: V): Schema<VariantOf<V>> {
  return {
    read(json, place) {
      const read = entryFromJson(entries, json);
      return read.ok ? read.entry : place.invalid(`${read.message} at [${place.path}]`);
    },
    shape: () => ({
      type: 'object',
      properties: { type: { type: 'string', enum: Object.keys(entries) } },
      required: ['type'],
      additionalProperties: true,
    }),
  };
}

/**
 * A request with resources. Their order is free, except that a process must follow the cluster variables that its start events
 * read.
 */
export const importedResources = object(
  { bundleId: text, entries: listOf(entryOf(RESOURCE_ENTRIES), MAX_IMPORT_ITEMS) },
  'refused',
);

/** One part of an instance hierarchy. The parts are sent in order, and a retry must split the hierarchy in the same way. */
const hierarchyPart = object(
  {
    rootKey: key,
    /** The number of this part, starting at 1. */
    part: optional(integer, 1),
    partCount: optional(integer, 1),
    entries: listOf(entryOf(INSTANCE_ENTRIES), MAX_REQUEST_ITEMS),
  },
  'refused',
);

/** A request with instances, which is sent after the resources. Its hierarchies may belong to different partitions. */
export const importedInstances = object(
  { bundleId: text, hierarchies: listOf(hierarchyPart, MAX_IMPORT_ITEMS) },
  'refused',
);

/** A request with messages. It is sent after the instances, because the lock of a message start event refers to an instance. */
export const importedMessages = object(
  { bundleId: text, entries: listOf(entryOf(MESSAGE_ENTRIES), MAX_IMPORT_ITEMS) },
  'refused',
);

const finding = object({ kind: text, verdict: choice(...FINDING_VERDICTS), reason: text, remedy: text });

/** The response to an import request. It has one result for each item of the request, in the same order. */
export const importResults = object({
  items: listOf(
    object({
      /** STORED means that a part other than the last was accepted. UNCHANGED means that the same content was imported before. */
      outcome: choice('IMPORTED', 'STORED', 'UNCHANGED', 'REJECTED'),
      findings: listOf(finding),
    }),
  ),
});

export type ImportResults = Result<typeof importResults>;

export const stateRequest = object(
  {
    /** The part of the state to read. RESOURCES are read from partition 1. */
    section: choice('RESOURCES', 'INSTANCES', 'MESSAGES'),
    partitionId: optional(integer, 1),
    /** The `endCursor` of the page before. */
    after: optional(text, ''),
    /**
     * Limits the page to these hierarchies, skipping those that do not exist. By default, all hierarchies of the partition are
     * listed in ascending order of root key.
     */
    rootKeys: optional(listOf(key, MAX_IMPORT_ITEMS), []),
  },
  'refused',
);

export const statePage = object({
  /** The entries of the section RESOURCES or MESSAGES. */
  entries: listOf(anyJson),
  hierarchies: listOf(
    object({
      rootKey: key,
      bpmnProcessId: text,
      tenantId: text,
      entries: listOf(anyJson),
      /** The findings about the hierarchy, such as `banned-instance` and `not-at-rest`. They are sent with its first entries. */
      findings: listOf(finding),
      /** False if the next page has further entries of this hierarchy. */
      isComplete: flag,
    }),
  ),
  /** The cursor of the next page, or null on the last page. */
  endCursor: nullable(text),
});

export type StatePage = Result<typeof statePage>;
