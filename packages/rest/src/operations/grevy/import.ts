/** The import of running instances, and the reading of the state (spec 37 §4). `api/src/grevy/import.ts` describes the order of the calls. */
import {
  hold,
  IMPORT_PATHS,
  importBeginning,
  importedInstances,
  importedMessages,
  importedResources,
  importEnding,
  importResults,
  importStatus as statusSchema,
  statePage,
  stateRequest,
} from '@grevy/api';
import { importInstances, importMessages, importResources } from '@grevy/gateway/commands/import-entries';
import {
  abortImport,
  beginImport,
  currentHold,
  holdForExport,
  importStatus,
  liftHold,
  releaseImport,
  type ImportStatuses,
} from '@grevy/gateway/commands/import-holds';
import { readState } from '@grevy/gateway/commands/read-state';
import {
  entriesOfItems,
  entryToObject,
  keyFromText,
  keyToText,
  NO_KEY,
  type ImportEntry,
  type ImportQueryValue,
  type Key,
} from '@grevy/protocol';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { IMPORT_BODY_FACTOR } from '../../limits.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { ok } from '../../response.js';

const ADMINISTRATORS = { permission: importStatus.permission };
const CHANGE = { method: 'POST', writes: true, ...ADMINISTRATORS } as const;

export const IMPORT_OPERATIONS = [
  operation({
    method: 'GET',
    path: IMPORT_PATHS.status,
    summary: 'The hold, the bundle and the progress of an import, for each partition',
    ...ADMINISTRATORS,
    response: ok(statusSchema),
    handle: async (_request, call) => statusOf(await call.send(importStatus, undefined)),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.begin,
    summary: 'Begin the import of a bundle into an empty server, and put the server on hold',
    body: jsonBody(importBeginning),
    response: ok(statusSchema),
    handle: async ({ body }, call) =>
      statusOf(
        await call.send(beginImport, { bundleId: body.bundleId, highestKeys: body.highestKeys.map(keyOf) }),
      ),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.resources,
    summary: 'Import definitions, decisions, forms and resources with their keys and versions',
    body: jsonBody(importedResources, IMPORT_BODY_FACTOR),
    response: ok(importResults),
    handle: async ({ body }, call) => ({ items: await call.send(importResources, body) }),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.instances,
    summary: 'Import call hierarchies of running instances, or parts of them',
    body: jsonBody(importedInstances, IMPORT_BODY_FACTOR),
    response: ok(importResults),
    handle: async ({ body: { bundleId, hierarchies } }, call) => {
      const parts = hierarchies.map((part) => ({ ...part, rootKey: keyOf(part.rootKey) }));
      return { items: await call.send(importInstances, { bundleId, parts }) };
    },
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.messages,
    summary: 'Import buffered messages and the locks of message start events',
    body: jsonBody(importedMessages, IMPORT_BODY_FACTOR),
    response: ok(importResults),
    handle: async ({ body }, call) => ({ items: await call.send(importMessages, body) }),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.release,
    summary: 'End the hold of an import: timers, jobs and messages go on',
    body: optionalJsonBody(importEnding),
    response: ok(statusSchema),
    handle: async ({ body }, call) => statusOf(await call.send(releaseImport, body.bundleId)),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.abort,
    summary: 'Delete everything that an import has stored, unless it has been released',
    body: optionalJsonBody(importEnding),
    response: ok(statusSchema),
    handle: async ({ body }, call) => statusOf(await call.send(abortImport, body.bundleId)),
  }),
  operation({
    method: 'GET',
    path: IMPORT_PATHS.hold,
    summary: 'Whether the server is on hold for an import or an export',
    permission: currentHold.permission,
    response: ok(hold),
    handle: async (_request, call) => {
      const { hold: kind, sinceMs } = await call.send(currentHold, undefined);
      return { hold: kind, since: kind === 'NONE' ? null : new Date(sinceMs).toISOString() };
    },
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.hold,
    summary: 'Put the server on hold for an export, and wait until every instance is at rest',
    response: ok(statusSchema),
    handle: async (_request, call) => statusOf(await call.send(holdForExport, undefined)),
  }),
  operation({
    ...CHANGE,
    path: IMPORT_PATHS.lift,
    summary: 'End the hold of an export',
    response: ok(statusSchema),
    handle: async (_request, call) => statusOf(await call.send(liftHold, undefined)),
  }),
  operation({
    method: 'POST',
    path: IMPORT_PATHS.state,
    summary: "Read a page of a partition's state as the entries of a bundle, during a hold",
    writes: false,
    ...ADMINISTRATORS,
    body: jsonBody(stateRequest),
    response: ok(statePage),
    handle: async ({ body: { section, partitionId, after, rootKeys } }, call) =>
      pageOf(
        await call.send(readState, {
          section,
          partitionId,
          rootKeys: rootKeys.map(keyOf),
          ...cursorOf(after),
        }),
      ),
  }),
];

function keyOf(text: string): Key {
  const key = keyFromText(text);
  if (key === undefined) throw invalidArgument(`Expected a key that Grevy can store, but was ${text}.`);
  return key;
}

function statusOf(statuses: ImportStatuses) {
  const [first] = statuses;
  return {
    partitions: statuses.map((status) => ({
      partitionId: status.partitionId,
      hold: status.hold,
      bundleId: status.bundleId || null,
      isEmpty: status.isEmpty,
      isAtRest: status.isAtRest,
      position: status.position,
      highestKey: keyToText(status.highestKey),
      resources: status.resources,
      hierarchies: status.hierarchies,
      messages: status.messages,
      incompleteHierarchies: status.incompleteHierarchies,
      unfinishedBatchOperations: status.unfinishedBatchOperations,
    })),
    routingPartitionCount: first?.routingPartitionCount,
    enforcesUniqueBusinessIds: first?.enforcesUniqueBusinessIds,
    runsUserTasksAsJobs: first?.runsUserTasksAsJobs,
    allowsStraightThroughLoops: first?.allowsStraightThroughLoops,
    maxBatchBytes: first?.maxBatchBytes,
  };
}

function cursorOf(after: string): Pick<ImportQueryValue, 'cursorKey' | 'cursorOffset'> {
  if (after === '') return { cursorKey: NO_KEY, cursorOffset: 0 };
  const [, key, offset] = /^(-1|\d{1,19})\/(\d{1,15})$/.exec(after) ?? [];
  if (key === undefined) throw invalidArgument('Expected after to be the endCursor of a page.');
  return { cursorKey: keyOf(key), cursorOffset: Number(offset) };
}

function pageOf({ resources, messages, hierarchies, hasMore, cursorKey, cursorOffset }: ImportQueryValue) {
  const asJson = (items: readonly { readonly content: ImportEntry | null }[]) =>
    entriesOfItems(items).map(entryToObject);
  return {
    entries: asJson([...resources, ...messages]),
    hierarchies: hierarchies.map((hierarchy) => ({
      ...hierarchy,
      rootKey: keyToText(hierarchy.rootKey),
      entries: asJson(hierarchy.entries),
    })),
    endCursor: hasMore ? `${keyToText(cursorKey)}/${cursorOffset}` : null,
  };
}
