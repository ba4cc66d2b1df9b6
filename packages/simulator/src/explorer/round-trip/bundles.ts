/** Reads an import bundle from an explored product, in each way that users can: from records, from searches, or by an export. */
import {
  type Bundle,
  bundleInMemory,
  exportServer,
  liftHold,
  readRecords,
  readSearches,
  readWhole,
} from '@grevy/import';
import {
  type AnyRecord,
  entryDifferences,
  isListUpdate,
  LATEST_RECORD_FORMAT,
  NO_KEY,
  recordInFormat,
  type ResourceEntry,
  UpdatedLists,
} from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { Violation } from '../oracle.js';
import type { Product } from '../product.js';
import type { Reader } from '../scenario.js';
import { sourceOf } from './damaged-sources.js';
import { connectionTo } from './product-connection.js';

export async function readBundle(product: Product, reader: Reader): Promise<Bundle> {
  const connection = connectionTo(product);
  if (reader === 'export') {
    const bundle = await bundleInMemory(exportServer(connection));
    await liftHold(connection);
    return bundle;
  }
  const runningInstances = runningInstancesOf(product);
  const recorded = await bundleInMemory(
    readRecords(sourceOf(exportedRecords(product)), { runningInstances }),
  );
  if (reader === 'records') return recorded;
  const searched = await bundleInMemory(readSearches(connection, { nowMs: product.nowMs }));
  const isSearchable = notErasedIn(product);
  compareDefinitions(
    (await readWhole(recorded, 'resources')).filter(isSearchable),
    (await readWhole(searched, 'resources')).filter(isSearchable),
  );
  // The search API shows no messages and only some deployed resources, so both are taken from the log records instead. The
  // imported installation then has everything that it needs to behave like the source.
  const isUnsearchable = (name: string) => name === 'resources' || name === 'messages';
  const rejected = (await readWhole(searched, 'hierarchies')).filter(({ entries }) => entries.length === 0);
  const rejectedKeys = new Set(rejected.map(({ rootKey }) => rootKey));
  const messages = (await readWhole(recorded, 'messages')).filter(
    ({ type, value }) => type !== 'START_LOCK' || !rejectedKeys.has(value.processInstanceKey),
  );
  return {
    ...searched,
    counts: { ...searched.counts, resources: recorded.counts.resources, messages: messages.length },
    async *read(name) {
      for await (const item of (isUnsearchable(name) ? recorded : searched).read(name))
        if (name !== 'messages' || messages.some((message) => message === item)) yield item;
    },
  };
}

export function runningInstancesOf(product: Product): number {
  return rowsOf(product, (state) => state.elementInstances).filter(
    ({ value }) => value.bpmnElementType === 'PROCESS',
  ).length;
}

/** The events as an exporter of the newest format gets them. */
export function exportedRecords(product: Product): readonly AnyRecord[] {
  const lists = new UpdatedLists();
  return product.records.flatMap((stored) => {
    if (isListUpdate(stored)) lists.apply(stored);
    const whole = isListUpdate(stored) ? lists.wholeRecordOf(stored) : stored;
    return (whole?.recordType === 'EVENT' ? recordInFormat(LATEST_RECORD_FORMAT, whole) : undefined) ?? [];
  });
}

/**
 * Returns a filter for import entries. It drops the DELETED_VERSION entries of processes whose history was deleted too. The
 * search API cannot show those versions, so an import bundle that is built from searches lacks them.
 */
function notErasedIn({ records }: Product): (entry: ResourceEntry) => boolean {
  const erasedKeys = new Set(
    records.flatMap(({ valueType, intent, value }) =>
      valueType === 'HISTORY_DELETION' && intent === 'DEFINITION_DELETED' ? [value.resourceKey] : [],
    ),
  );
  const erased = records.flatMap(({ valueType, value }) =>
    valueType === 'PROCESS' && erasedKeys.has(value.processDefinitionKey) ? [value] : [],
  );
  return ({ type, value }) =>
    type !== 'DELETED_VERSION' ||
    !erased.some(({ bpmnProcessId, tenantId }) => bpmnProcessId === value.id && tenantId === value.tenantId);
}

function compareDefinitions(recorded: readonly ResourceEntry[], searched: readonly ResourceEntry[]): void {
  const [difference] = entryDifferences(recorded.flatMap(searchablePart), searched.flatMap(searchablePart));
  if (difference !== undefined)
    throw new Violation('round trip: searches show the definitions that the records have', difference);
}

function searchablePart(entry: ResourceEntry): readonly ResourceEntry[] {
  const { type, value } = entry;
  if (type === 'PROCESS')
    return [{ type, value: { ...value, startTimers: [], value: { ...value.value, deploymentKey: NO_KEY } } }];
  if (type !== 'DECISION_REQUIREMENTS')
    return type === 'DELETED_VERSION' && value.resourceType === 'PROCESS' ? [entry] : [];
  const decisions = value.decisions.map((each) => ({ ...each, deploymentKey: NO_KEY }));
  return [{ type, value: { ...value, decisions, value: { ...value.value, namespace: '' } } }];
}
