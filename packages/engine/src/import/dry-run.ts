/** The dry run of an import: the engine's own validation in memory, without a log (spec 37 §6). */
import {
  asItems,
  correlationKeyOfEntry,
  counterOfKey,
  missingPartitionFinding,
  tooLargeFinding,
  IMPORT_KEY_GAP,
  IMPORT_PARTITION_ID,
  LATEST_FEATURE_LEVEL,
  NO_KEY,
  partitionOfKey,
  subscriptionPartition,
  type AnyRecord,
  type ImportFinding,
  type ImportValue,
  type InstanceEntry,
  type Key,
  type MessageEntry,
  type ResourceEntry,
  type ValueOf,
  PLAIN_ENVELOPE,
} from '@grevy/protocol';
import { Chains } from '../chains/chains.js';
import { importHierarchy } from '../commands/import/instance.js';
import { writeResource } from '../commands/import/resource.js';
import { importValue } from '../commands/import/steps.js';
import { Batch, fitsIntoBatch } from '../kernel/batch.js';
import type { EngineEnvironment } from '../kernel/environment.js';
import { NO_JOB_STREAMS } from '../kernel/job-streams.js';
import { LoopCaches } from '../kernel/loop-caches.js';
import { Processing } from '../kernel/processing.js';
import { DEFAULT_LIMITS } from '../limits.js';
import { EngineState } from '../state/engine-state.js';
import { Findings } from './findings.js';
import { checkMessage } from './validation/check-message.js';
import { checkResource } from './validation/check-resource.js';

/** The settings of the server that will receive the import, as `GET /v2/grevy/import` reports them. */
export interface DryRunTarget {
  readonly partitionCount: number;
  readonly routingPartitionCount: number;
  /** The highest key of each partition of the source. */
  readonly highestKeys: readonly Key[];
  readonly nowMs: number;
  readonly enforcesUniqueBusinessIds?: boolean;
  readonly runsUserTasksAsJobs?: boolean;
  readonly allowsStraightThroughLoops?: boolean;
  readonly maxBatchBytes?: number;
  /** The target's cluster variables, which the names and timers of start events may read. */
  readonly clusterVariables?: readonly ValueOf<'CLUSTER_VARIABLE'>[];
}

/**
 * Validates the entries of an import. An empty list of findings means that the entry can be imported exactly. The dry run forgets
 * each instance after checking it, so it misses two errors that the server would reject: a key that two call hierarchies share,
 * and a message start lock whose instance is missing.
 */
export interface ImportDryRun {
  /** Validates a resource. All resources must be passed before the first hierarchy. */
  resource(entry: ResourceEntry): readonly ImportFinding[];
  hierarchy(rootKey: Key, entries: readonly InstanceEntry[]): readonly ImportFinding[];
  message(entry: MessageEntry): readonly ImportFinding[];
}

export function startImportDryRun(target: DryRunTarget): ImportDryRun {
  const state = new EngineState(IMPORT_PARTITION_ID);
  const { maxBatchBytes = DEFAULT_LIMITS.maxBatchBytes, routingPartitionCount } = target;
  const fits = (fields: Partial<ImportValue>, copies = 1) =>
    fitsIntoBatch(
      { valueType: 'IMPORT', value: importValue.create(fields), rejectionReason: '' },
      maxBatchBytes / copies,
    );

  /**
   * Runs a validation as if on the given partition. All partitions can share one state, because every change is rolled back,
   * except for the resources, which all partitions have anyway.
   */
  function onPartition<Result>(
    partitionId: number,
    isKept: boolean,
    process: (processing: Processing) => Result,
  ): Result {
    state.mark();
    const batch = new Batch(1, 0, target.nowMs, 1, Number.MAX_SAFE_INTEGER);
    const environment = environmentOf(target, partitionId, maxBatchBytes);
    const result = process(
      new Processing(
        state,
        environment,
        batch,
        COMMAND,
        undefined,
        new Map(),
        new LoopCaches(),
        new Chains({ environment }),
      ),
    );
    if (isKept) state.commit();
    else state.rollback();
    return result;
  }

  onPartition(IMPORT_PARTITION_ID, true, (processing) => {
    const highestCounter = Math.max(0, ...target.highestKeys.map(counterOfKey));
    state.featureLevel.raise(LATEST_FEATURE_LEVEL);
    processing.event('LOWEST_KEY', 'RAISED', NO_KEY, {
      counter: highestCounter + IMPORT_KEY_GAP,
      previousCounter: 0,
    });
    processing.newEvent('IMPORT', 'BEGUN', importValue.create({ highestCounter, routingPartitionCount }));
    for (const value of target.clusterVariables ?? [])
      processing.newEvent('CLUSTER_VARIABLE', 'CREATED', value);
  });

  return {
    resource(entry) {
      // With several partitions, the resource must fit into a batch twice: partition 1 writes it once for itself and once for
      // distribution.
      if (!fits({ resources: asItems([entry]) }, target.partitionCount > 1 ? 2 : 1))
        return [tooLargeFinding(maxBatchBytes)];
      return onPartition(IMPORT_PARTITION_ID, true, (processing) => {
        const checked = checkResource(processing, entry);
        if (checked instanceof Findings) return checked.all;
        writeResource(processing, checked, '');
        return [];
      });
    },

    hierarchy(rootKey, entries) {
      const partitionId = partitionOfKey(rootKey);
      if (partitionId < 1 || partitionId > target.partitionCount) return [missingPartitionFinding(rootKey)];
      const items = asItems(entries);
      if (!fits({ entries: items }) && !items.every((item) => fits({ entries: [item] })))
        return [tooLargeFinding(maxBatchBytes)];
      return onPartition(
        partitionId,
        false,
        (processing) => importHierarchy(processing, importValue.create({ rootKey, entries: items })).all,
      );
    },

    message(entry) {
      if (!fits({ messages: asItems([entry]) })) return [tooLargeFinding(maxBatchBytes)];
      const partitionId = subscriptionPartition(correlationKeyOfEntry(entry), routingPartitionCount);
      return onPartition(partitionId, false, (processing) => checkMessage(processing, entry, false).all);
    },
  };
}

function environmentOf(target: DryRunTarget, partitionId: number, maxBatchBytes: number): EngineEnvironment {
  return {
    partitionId,
    partitionCount: target.routingPartitionCount,
    brokerVersion: COMMAND.brokerVersion,
    limits: { ...DEFAULT_LIMITS, maxBatchBytes },
    enforcesUniqueBusinessIds: target.enforcesUniqueBusinessIds === true,
    runsUserTasksAsJobs: target.runsUserTasksAsJobs === true,
    allowsStraightThroughLoops: target.allowsStraightThroughLoops === true,
    jobStreams: NO_JOB_STREAMS,
    zone: 'UTC',
    random: () => 0,
  };
}

/** A placeholder for the current command in every step. No rule reads it. */
const COMMAND: AnyRecord = {
  ...PLAIN_ENVELOPE,
  position: 0,
  key: NO_KEY,
  timestamp: 0,
  recordType: 'COMMAND',
  valueType: 'IMPORT',
  intent: 'INSTANCE',
  brokerVersion: '0.0.0',
  partitionId: IMPORT_PARTITION_ID,
  value: importValue.create({}),
};
