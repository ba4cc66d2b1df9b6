/**
 * Finds the instances of a process definition or the evaluations of a decision graph, so that they can be deleted with the
 * resource.
 */
import type { Access, BatchOperationItem, ResourceHistory, Runtime } from '@grevy/protocol';
import { SELECTION_WAIT_MS } from '../limits.js';
import type { EntityKind, Filter } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { equals, IS_RUNNING, selectItems } from './select-items.js';
import { hasWholeSelection, showsBatchOperation } from './shown-batch-operation.js';

/** The last durable position of each partition that has a leader, and how many partitions there are. */
export interface LogEnds {
  readonly partitionCount: number;
  readonly partitions: readonly { readonly partitionId: number; readonly position: number }[];
}

export function resourceHistoryOf(
  readModel: ReadModel,
  logEnds: () => Promise<LogEnds>,
  runtime: Runtime,
): ResourceHistory {
  return {
    async kindOf(resourceKey, access) {
      await catchUp(readModel, await logEnds());
      const { ofProcess, ofGraph } = filtersOf(resourceKey);
      const has = (kind: EntityKind, filter: Filter) => hasAny(readModel, kind, filter, access);
      // Instances are searched too. They outlive their deleted definition if the batch operation that was deleting them was
      // canceled.
      if ((await has('process-definitions', ofProcess)) || (await has('process-instances', ofProcess)))
        return 'process';
      // A search does not find a deleted decision requirements graph. So the key counts as a graph's key if the history still has
      // a DMN file or decision evaluations for it.
      const file = { kind: 'decision-requirements', key: resourceKey } as const;
      const isGraph =
        (await readModel.ask('definition-resource', file, access)) !== undefined ||
        (await has('decision-instances', ofGraph));
      return isGraph ? 'decisions' : 'unknown';
    },
    async itemsOf(resourceKey, access) {
      await catchUp(readModel, await logEnds());
      const { ofProcess, ofGraph } = filtersOf(resourceKey);
      const items: BatchOperationItem[] = [];
      // A key belongs to only one resource, so one of the two selections is empty.
      for (const selection of [
        selectItems(readModel, 'DELETE_PROCESS_INSTANCE', ofProcess, access),
        selectItems(readModel, 'DELETE_DECISION_INSTANCE', ofGraph, access),
      ]) {
        for await (const page of selection) items.push(...page);
      }
      return items;
    },
    async hasRunningInstances(resourceKey, access) {
      await catchUp(readModel, await logEnds());
      const filters = [filtersOf(resourceKey).ofProcess, IS_RUNNING];
      return hasAny(readModel, 'process-instances', { kind: 'all', filters }, access);
    },
    showsDeletion: (batchOperationKey, itemCount) =>
      showsBatchOperation(readModel, batchOperationKey, hasWholeSelection(itemCount), runtime),
  };
}

function filtersOf(resourceKey: string): { readonly ofProcess: Filter; readonly ofGraph: Filter } {
  return {
    ofProcess: equals('processDefinitionKey', resourceKey),
    ofGraph: equals('decisionRequirementsKey', resourceKey),
  };
}

async function hasAny(
  readModel: ReadModel,
  kind: EntityKind,
  filter: Filter,
  access: Access,
): Promise<boolean> {
  const page = { kind: 'offset', from: 0, limit: 1 } as const;
  return (await readModel.search(kind, { filter, sort: [], page }, access)).items.length > 0;
}

/**
 * Waits until the read model has reached these positions.
 * @throws {ReadModelUnavailableError} if that takes too long
 */
export async function catchUp(readModel: ReadModel, { partitionCount, partitions }: LogEnds): Promise<void> {
  if (partitions.length < partitionCount) {
    throw new ReadModelUnavailableError('A partition has no leader at present.');
  }
  const reached = await Promise.all(
    partitions.map(({ partitionId, position }) =>
      readModel.reached(partitionId, position, SELECTION_WAIT_MS),
    ),
  );
  if (!reached.every(Boolean))
    throw new ReadModelUnavailableError('The read model has not caught up in time.');
}
