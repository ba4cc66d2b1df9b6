/** Checks which instances, messages and documents an erasure deletes (docs/guides/erasure.md, "What belongs to a case"). */
import { type AnyRecord, type Key, keyToText, makeKey, partitionOfKey } from '@grevy/protocol';
import { DOCUMENT_REFERENCE } from '../../models/names.js';
import type { Exchange } from '../../oracle.js';
import { ADMINISTRATOR, type Installation, type Json, type Product } from '../../product.js';
import { CLUSTER_VARIABLES } from './entities/cluster-variables.js';
import { CORRELATED_MESSAGE_SUBSCRIPTIONS, MESSAGE_SUBSCRIPTIONS } from './entities/message-subscriptions.js';
import { PROCESS_INSTANCES, RUNNING } from './entities/process-instances.js';
import { ancestorsOf, scopesOf } from './entities/scopes.js';
import { itemsOf } from './entity.js';
import { matching } from './filter.js';
import { History } from './history.js';
import { type Check, expectFields, expectItems, type Inspection, read, readItems } from './inspection.js';
import { groupsOf, type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

interface Message {
  /** The message's kind and key. A rejected message has no key, so its log position is used instead. */
  readonly id: string;
  readonly address: string;
  readonly messageId: string;
  readonly tenantId: string;
  readonly correlationKey: string;
  readonly mayBeBuffered: boolean;
  readonly isWaiting: boolean;
  readonly wasReceived: boolean;
  /** The instances that have received the message, and still exist. */
  readonly receivers: readonly string[];
  readonly variables: string;
}

interface Parts {
  readonly instances: readonly string[];
  readonly erased: readonly Message[];
  readonly remaining: readonly Message[];
  readonly kept: { readonly sharedMessages: number; readonly waitingMessages: number };
}

/** Checks the dry run of an erasure for a random subset of the finished process instances. */
export const erasurePreview: Check = async (operation, inspection) => {
  const { history, product, random } = inspection;
  const share = 2 * random();
  const cases = finishedCases(history).filter(() => random() < share);
  if (cases.length === 0) return;
  const includeWaitingMessages = random() < 0.5;
  const parts = partsOf(history, product, cases.flat(), includeWaitingMessages);
  const filter = { processInstanceKey: { $in: cases.flatMap((keys) => keys.slice(0, 1)) } };
  const query = { operation, body: { filter, includeWaitingMessages } };
  // Download the documents first. A download deletes a document that has expired, which the dry run would otherwise still count.
  const stored = await storedUploads(inspection);
  const { erased, kept } = itemIn(await read(query, inspection));
  const documents = documentsOf(inspection, parts, stored, itemIn(erased)['documents']);
  const calledInstances = parts.instances.length - cases.length;
  expectFields(query, itemIn(erased), {
    cases: cases.length,
    calledInstances,
    messages: parts.erased.length,
    documents: documents.erased,
  });
  expectFields(query, itemIn(kept), { ...parts.kept, documents: documents.kept });
};

/** Checks that the list of documents has every stored upload, and correctly says whether anything refers to it. */
export const listedDocuments: Check = async (operation, inspection) => {
  const { history, product } = inspection;
  const [, values] = valuesOf(history, partsOf(history, product, [], false));
  const existing = scopesOf(history).map(({ value }) => keyToText(value.processInstanceKey));
  const stored = (await storedUploads(inspection)).map(({ documentId = null, contentHash, metadata }) => ({
    documentId,
    isReferenced:
      existing.includes(textIn(itemIn(metadata)['processInstanceKey'])) ||
      (documentId === DOCUMENT_REFERENCE.documentId &&
        contentHash === DOCUMENT_REFERENCE.contentHash &&
        hasReference(values)),
  }));
  const query = { operation, body: {} };
  const listed = (await readItems(query, inspection)).map(({ documentId = null, isReferenced = null }) => ({
    documentId,
    isReferenced,
  }));
  // With multi-tenancy, the administrator cannot see the documents of every tenant, so only the listed documents are compared.
  const visible = stored.filter(
    ({ documentId }) =>
      !product.installation.hasTenants || listed.some((each) => each.documentId === documentId),
  );
  expectItems(query, listed, visible, ['documentId']);
};

/** Checks that an erasure has deleted exactly the selected root instances, their called instances and their messages. */
export function checkErasure({ request, response, records }: Exchange, product: Product): void {
  if (request.api !== 'rest' || !request.operation.endsWith('/erasure') || !response.isSuccess) return;
  const written = new Set<AnyRecord>(records);
  const before = new History(product.records.filter((record) => !written.has(record)));
  const named = listIn(itemIn(response.body)['processInstanceKeys']);
  const cases = finishedCases(before).filter((keys) => keys.some((key) => named.includes(key)));
  const parts = partsOf(
    before,
    product,
    cases.flat(),
    itemIn(request.body)['includeWaitingMessages'] === true,
    itemsIn(itemIn(response.body)['skipped']).map((each) => textIn(each['rootProcessInstanceKey'])),
  );
  const expected = [...parts.instances.map((key) => `NONE ${key}`), ...parts.erased.map(({ id }) => id)];
  const asItems = (ids: readonly string[]) => ids.map((id) => ({ id }));
  expectItems(request, asItems(deletedIds(new History(records))), asItems(expected), ['id']);
}

/**
 * Returns the keys of each finished call hierarchy (a root instance and its called instances), with callers before the instances
 * that they called.
 */
function finishedCases(history: History): readonly (readonly string[])[] {
  const instances = scopesOf(history).filter(({ value }) => value.bpmnElementType === 'PROCESS');
  return groupsOf(instances, ({ key }) => ancestorsOf(history, key).at(-1)?.key ?? key)
    .filter((members) => members.every(({ state }) => state !== 'ACTIVE'))
    .map((members) => members.map(({ key }) => keyToText(key)));
}

function partsOf(
  history: History,
  product: Product,
  instances: readonly string[],
  includesWaiting: boolean,
  skippedRoots: readonly string[] = [],
): Parts {
  const isOwn = (key: Json | undefined) => instances.includes(textIn(key));
  const addresses = [MESSAGE_SUBSCRIPTIONS, CORRELATED_MESSAGE_SUBSCRIPTIONS]
    .flatMap((entity) => itemsOf(entity, history))
    .filter(({ processInstanceKey }) => isOwn(processInstanceKey))
    .map(({ tenantId, messageName, correlationKey }) =>
      JSON.stringify([tenantId, messageName, correlationKey]),
    );
  const all = messagesOf(history, product);
  const received = all.filter(({ receivers }) => receivers.some(isOwn));
  const repeatsReceived = (id: string) => id !== '' && received.some(({ messageId }) => messageId === id);
  const missed = all.filter(
    ({ wasReceived, address, correlationKey, messageId }) =>
      !wasReceived && addresses.includes(address) && (correlationKey !== '' || repeatsReceived(messageId)),
  );
  const shared = received.filter(({ receivers }) => !receivers.every(isOwn));
  const own = [...received, ...missed].filter((each) => !shared.includes(each));
  const waiting = own.filter(
    (each) =>
      (each.isWaiting && !includesWaiting) ||
      (each.mayBeBuffered && mayBeNeeded(each, history, skippedRoots)),
  );
  const erased = own.filter((each) => !waiting.includes(each));
  const remaining = all.filter((each) => !erased.includes(each));
  return {
    instances,
    erased,
    remaining,
    kept: { sharedMessages: shared.length, waitingMessages: waiting.length },
  };
}

function mayBeNeeded(
  { tenantId, correlationKey }: Message,
  history: History,
  skippedRoots: readonly string[],
): boolean {
  const runs = (filter: Item) =>
    matching(itemsOf(PROCESS_INSTANCES, history), { ...RUNNING, tenantId, ...filter }, PROCESS_INSTANCES)
      .length > 0;
  return (
    runs({ processInstanceKey: { $in: skippedRoots } }) ||
    (correlationKey !== '' && runs({ values: [{ value: correlationKey }] }))
  );
}

/**
 * Returns the existing process instances that have received a message, and whether the message has left the history. A message
 * leaves the history when its last receiver is deleted. The exceptions are an erasure while the message is still buffered, and a
 * receiver whose history is in another database.
 */
function receiptsOf(
  history: History,
  messageKey: Key,
  deadline: number,
  { brokers }: Installation,
): { readonly receivers: readonly string[]; readonly hasLeftHistory: boolean } {
  const receivers = new Set<Key>();
  let hasLeftHistory = false;
  let hasRemoteReceiver = false;
  for (const { valueType, intent, value, timestamp } of history.events) {
    if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' || valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION') {
      if (intent === 'CORRELATED' && value.messageKey === messageKey) receivers.add(value.processInstanceKey);
    } else if (valueType === 'HISTORY_DELETION' && value.resourceType === 'PROCESS_INSTANCE') {
      if (!receivers.delete(value.resourceKey)) continue;
      hasRemoteReceiver ||= brokers > 1 && partitionOfKey(value.resourceKey) !== partitionOfKey(messageKey);
      if (receivers.size === 0 && !hasRemoteReceiver)
        hasLeftHistory ||= !value.isErasure || deadline <= timestamp;
    }
  }
  return { receivers: [...receivers].map(keyToText), hasLeftHistory };
}

function messagesOf(history: History, { nowMs, installation }: Product): readonly Message[] {
  const deleted = deletedIds(history);
  return history.records.flatMap((record) => {
    if (record.valueType !== 'MESSAGE' && record.valueType !== 'MESSAGE_CORRELATION') return [];
    const isRejected = ['ALREADY_EXISTS', 'NOT_FOUND'].includes(record.rejectionType);
    if (!isRejected && record.intent !== 'PUBLISHED') return [];
    const id = isRejected
      ? `REJECTED_MESSAGE ${keyToText(makeKey(record.partitionId, record.position))}`
      : `MESSAGE ${keyToText(record.key)}`;
    if (deleted.includes(id)) return [];
    const { tenantId, name, correlationKey } = record.value;
    const variants = record.valueType === 'MESSAGE' ? record.value.inbound.variants : [];
    const { messageId = '', deadline = 0 } = record.valueType === 'MESSAGE' ? record.value : {};
    const { receivers, hasLeftHistory } = isRejected
      ? { receivers: [], hasLeftHistory: false }
      : receiptsOf(history, record.key, deadline, installation);
    const wasReceived = hasLeftHistory || receivers.length > 0;
    return {
      id,
      address: JSON.stringify([tenantId, name, correlationKey]),
      messageId,
      tenantId,
      correlationKey,
      mayBeBuffered: !isRejected && (hasLeftHistory || deadline > nowMs),
      isWaiting: !isRejected && !wasReceived && deadline > nowMs,
      wasReceived,
      receivers,
      variables: isRejected ? '' : [record.value, ...variants].map(({ variables }) => variables).join(),
    };
  });
}

function deletedIds(history: History): readonly string[] {
  return history
    .eventsOf('HISTORY_DELETION')
    .map(({ value }) => `${value.messageType} ${keyToText(value.resourceKey)}`);
}

/** The references of the documents that a request has stored. */
export function uploadsOf({ request, response }: Exchange): readonly Item[] {
  if (!response.isSuccess) return [];
  const body = itemIn(response.body);
  return request.operation === 'POST /documents' ? [body] : itemsIn(body['createdDocuments']);
}

/**
 * Counts the documents that an erasure should delete, and those that it should keep. It considers the documents that the erased
 * instances and messages refer to, or that were uploaded for those instances.
 */
function documentsOf(
  { history, product }: Inspection,
  parts: Parts,
  stored: readonly Item[],
  shownAsErased: Json | undefined,
): { readonly erased: number; readonly kept: number } {
  const [own, others] = valuesOf(history, parts);
  const existing = scopesOf(history).map(({ value }) => keyToText(value.processInstanceKey));
  let [found, byUpload, byReference] = [0, 0, 0];
  for (const upload of stored) {
    const owner = textIn(itemIn(upload['metadata'])['processInstanceKey']);
    const isUploadedForCase = parts.instances.includes(owner);
    const hasId = upload['documentId'] === DOCUMENT_REFERENCE.documentId;
    if (!isUploadedForCase && !(hasId && hasReference(own))) continue;
    found += 1;
    const fitsReference = hasId && upload['contentHash'] === DOCUMENT_REFERENCE.contentHash;
    if (fitsReference && hasReference(others)) continue;
    if (isUploadedForCase) byUpload += 1;
    else if (fitsReference && !existing.includes(owner)) byReference += 1;
  }
  // With multi-tenancy, an erasure deletes a referenced document only if its uploader belongs to the erased instance's tenant.
  // The log records do not show the uploader's tenants, so the oracle accepts both deleting and keeping it.
  const isForeign = product.installation.hasTenants && shownAsErased === byUpload;
  const erased = isForeign ? byUpload : byUpload + byReference;
  return { erased, kept: found - erased };
}

/**
 * Returns two lists of variable values: those of the erased instances and messages, and those of everything that remains. A
 * document is spared if the second list refers to it.
 */
function valuesOf(history: History, { instances, erased, remaining }: Parts): readonly [string[], string[]] {
  const own = erased.map(({ variables }) => variables);
  const others = [
    ...remaining
      .filter((each) => each.isWaiting || each.receivers.length > 0)
      .map(({ variables }) => variables),
    JSON.stringify(itemsOf(CLUSTER_VARIABLES, history)),
  ];
  for (const { value } of history.eventsOf('VARIABLE')) {
    if (instances.includes(keyToText(value.processInstanceKey))) own.push(value.value);
    else if (!history.isDeleted(value.processInstanceKey)) others.push(value.value);
  }
  return [own, others];
}

function hasReference(values: readonly string[]): boolean {
  return values.some((json) => json.includes(DOCUMENT_REFERENCE.contentHash));
}

async function storedUploads({ product, uploads }: Inspection): Promise<readonly Item[]> {
  const stored: Item[] = [];
  for (const [documentId, upload] of uploads) {
    const query = { contentHash: textIn(upload['contentHash']) };
    const request = { operation: 'GET /documents/{documentId}', path: { documentId }, query };
    if ((await product.call(ADMINISTRATOR, { api: 'rest', ...request })).isSuccess) stored.push(upload);
  }
  return stored;
}
