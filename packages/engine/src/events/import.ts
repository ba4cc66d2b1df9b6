/** IMPORT events (spec 37 §4, ADR 213). */
import { entriesOfItems, isKey, NO_BYTES, NO_KEY, type EntryOf, type Key } from '@grevy/protocol';
import { UNTOUCHED_TABLES } from '../import/table-rules.js';
import type { EngineState } from '../state/engine-state.js';
import { NO_IMPORT } from '../state/imports.js';
import { numberedVersions } from '../state/numbered-versions.js';
import { processVersions, tenantScoped } from '../state/process-definition.js';
import type { Applier } from './applier.js';
import { writeHierarchy } from './imported-hierarchy.js';
import { messageSubscriptionCreated } from './message-subscription.js';
import { inputCollectionEvaluated } from './multi-instance.js';
import { timerCreated } from './timer.js';

export const importBegun: Applier<'IMPORT'> = ({ imports }, key, value, sinceMs) => {
  const { bundleId, highestCounter, routingPartitionCount } = value;
  const begun = {
    bundleId,
    highestCounter,
    routingPartitionCount,
    importKey: key,
    lastStepKey: key,
    sinceMs,
  };
  imports.update({ ...NO_IMPORT, ...begun, hold: 'IMPORT' });
};

export const resourceImported: Applier<'IMPORT'> = (
  state,
  key,
  { hash, entries, resources },
  timestampMs,
) => {
  keepReceipt(state, key, hash);
  state.imports.update({ resources: state.imports.status.resources + 1 });
  for (const { type, value } of entriesOfItems(entries)) {
    if (type === 'TIMER') timerCreated(state, value.key, value.value, timestampMs);
  }
  for (const { type, value } of entriesOfItems(resources))
    if (type === 'DELETED_VERSION') raiseVersion(state, value);
};

function keepReceipt({ imports }: EngineState, key: Key, hash: string): void {
  if (key !== NO_KEY) imports.receipts.put(key, { hashes: [hash], partCount: 1 });
}

/**
 * Applies the import of a version that was deleted in the source. It raises the highest version number of the process, form or
 * resource, so that the deleted version's number is not used again. The command handler has checked that no higher version
 * exists.
 */
function raiseVersion(
  state: EngineState,
  { resourceType, id, tenantId, version }: EntryOf<'DELETED_VERSION'>,
): void {
  const name = tenantScoped(tenantId, id);
  if (resourceType === 'PROCESS') {
    const versions = state.processVersions.get(name) ?? processVersions.create({});
    // Clear the checksum of the latest version, as deleting that version would do. Otherwise the next deployment of this process
    // could be mistaken for a duplicate.
    state.processVersions.put(name, { ...versions, highestVersion: version, latestChecksum: NO_BYTES });
    return;
  }
  const table = resourceType === 'FORM' ? state.formVersions : state.resourceVersions;
  const versions = table.get(name) ?? numberedVersions.create({});
  table.put(name, { ...versions, latestVersion: version });
}

export const partStored: Applier<'IMPORT'> = (
  { imports },
  key,
  { rootKey, part, partCount, entries, hash },
) => {
  if (part === 1) {
    imports.dropPartsOf(rootKey);
    imports.update({ incompleteHierarchies: imports.status.incompleteHierarchies + 1 });
  }
  imports.parts.insert(key, { rootKey, entries });
  imports.receipts.put(rootKey, {
    hashes: [...(imports.receipts.get(rootKey)?.hashes ?? []), hash],
    partCount,
  });
};

export const instanceImported: Applier<'IMPORT'> = (state, rootKey, { partCount, entries, hash }) => {
  const { imports } = state;
  const stored = partCount === 1 ? [] : imports.storedEntriesOf(rootKey);
  const hashes = partCount === 1 ? [] : imports.receipts.getOrThrow(rootKey).hashes;
  imports.dropPartsOf(rootKey);
  writeHierarchy(state, rootKey, [...stored, ...entriesOfItems(entries)]);
  imports.receipts.put(rootKey, { hashes: [...hashes, hash], partCount });
  imports.update({ hierarchies: imports.status.hierarchies + 1 });
};

export const collectionEvaluated: Applier<'IMPORT'> = (
  state,
  bodyKey,
  { cardinality, collection },
  timestampMs,
) => {
  state.elementInstances.put(bodyKey, { ...state.instanceOf(bodyKey), loopCardinality: cardinality });
  if (collection !== null) inputCollectionEvaluated(state, bodyKey, collection.value, timestampMs);
};

export const messageImported: Applier<'IMPORT'> = (state, key, { hash, messages }) => {
  keepReceipt(state, key, hash);
  state.imports.update({ messages: state.imports.status.messages + 1 });
  for (const { type, value } of entriesOfItems(messages)) {
    if (type === 'START_LOCK')
      state.messageStartEventSubscriptions.locks.insert(value.processInstanceKey, value);
    else
      state.messages.table.insert(value.key, {
        value: value.value,
        correlatedProcessIds: value.correlatedProcessIds,
      });
  }
};

export const importRejected: Applier<'IMPORT'> = ({ imports }, _key, { rootKey }) => {
  if (rootKey !== NO_KEY) imports.dropPartsOf(rootKey);
};

export const importPreparing: Applier<'IMPORT'> = ({ imports }, lastStepKey) => {
  imports.parts.clear();
  imports.receipts.clear();
  imports.update({ hold: 'RELEASING', lastStepKey, incompleteHierarchies: 0 });
};

/** Creates a page of subscriptions. They have consecutive keys, and the event's key is the last of these. */
export const subscriptionsOpened: Applier<'IMPORT'> = (state, lastKey, { subscriptions }, timestampMs) => {
  subscriptions.forEach((value, index) => {
    const key = lastKey - (subscriptions.length - 1 - index);
    if (isKey(key)) messageSubscriptionCreated(state, key, value, timestampMs);
  });
};

export const importPrepared: Applier<'IMPORT'> = ({ imports }) => imports.update({ isPrepared: true });

/** Applies RELEASED and LIFTED, which both end the hold. */
export const holdEnded: Applier<'IMPORT'> = ({ imports }, lastStepKey) =>
  imports.update({ hold: 'NONE', lastStepKey });

export const exportHeld: Applier<'IMPORT'> = ({ imports }, lastStepKey, _value, sinceMs) =>
  imports.update({ hold: 'EXPORT', lastStepKey, sinceMs });

export const importAborted: Applier<'IMPORT'> = (state, lastStepKey) => {
  for (const key of state.processDefinitions.keys()) if (isKey(key)) state.processModels.forget(key);
  for (const key of state.decisionRequirements.keys()) if (isKey(key)) state.decisionModels.forget(key);
  state.tables.clearAllExcept(UNTOUCHED_TABLES);
  state.imports.update({ ...NO_IMPORT, lastStepKey });
};
