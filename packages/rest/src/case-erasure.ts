/**
 * Plans and starts the erasure of finished root instances and their called instances (ADR 125). Nothing is changed before the
 * whole selection is on the log. From then on, the partitions and the periodic cleanup of documents finish the erasure without
 * this gateway.
 */
import type { ErasurePreview, ErasureResult } from '@grevy/api';
import { authorize } from '@grevy/gateway';
import { createBatchOperation } from '@grevy/gateway/commands/create-batch-operation';
import { type BatchOperationItem, FULL_ACCESS, keyToText } from '@grevy/protocol';
import {
  type BatchOperationCheck,
  type Filter,
  inPages,
  selectCases,
  selectMessages,
  showsBatchOperation,
} from '@grevy/read-model';
import type { Call } from './call.js';
import { CaseDocuments, type StoredDocument, uploadsFor } from './documents/case-documents.js';
import { ERASURE_WAIT_MS, MAX_DOCUMENTS_ERASED_IN_REQUEST } from './limits.js';
import { checkSelection } from './permissions.js';
import { conflict, invalidArgument } from './problem.js';
import { linkedInstancesOf } from './process-instances/restart-links.js';

export interface ErasurePlan {
  readonly preview: ErasurePreview;
  readonly items: readonly BatchOperationItem[];
  /**
   * The documents of the process instances to erase. Documents that other instances also use are included, because those
   * instances may be erased at the same time.
   */
  readonly documents: readonly StoredDocument[];
}

interface ErasureRequest {
  readonly filter: Filter;
  readonly includeWaitingMessages: boolean | undefined;
  readonly maxCases?: number | undefined;
}

/**
 * Selects everything that an erasure would delete. A case is a root process instance with its called instances.
 * @throws Problem (409) if more than `maxCases` cases match, GrpcError if the cases have documents and the caller may not delete
 * documents
 */
export async function planErasure(
  call: Call,
  { filter, includeWaitingMessages = false, maxCases = Infinity }: ErasureRequest,
): Promise<ErasurePlan> {
  if (maxCases < 0) throw invalidArgument(`maxCases must not be negative, but is ${maxCases}.`);
  checkSelection('DELETE_PROCESS_INSTANCE', filter, call);
  const readModel = await call.currentReadModel();
  const nowMs = call.services.runtime.now();
  const cases = await selectCases(readModel, filter, call.access);
  const { caseKeys, instances, skipped } = cases;
  if (caseKeys.length > maxCases)
    throw conflict(
      `The number of finished cases that match is ${caseKeys.length}, but maxCases is ${maxCases}. Nothing was erased.`,
    );
  const instanceKeys = instances.map(({ itemKey }) => itemKey);
  const { messages, ...keptMessages } = await selectMessages(readModel, cases, nowMs, includeWaitingMessages);
  // Messages are erased before their instances, because they can only be found through those instances.
  const items = [...messages, ...instances];
  const holders = items.flatMap(({ itemKey, messageType }) =>
    messageType === 'REJECTED_MESSAGE' ? [] : itemKey,
  );
  const references = await inPages(holders, (keys) =>
    readModel.ask('references-of-holders', { keys }, FULL_ACCESS),
  );
  const documents = new CaseDocuments(call.services.documents, readModel, nowMs);
  const { own, otherCount } = await documents.find([
    ...references,
    ...instanceKeys.map((key) => uploadsFor(key)),
  ]);
  if (own.length > 0) authorize(call.access, 'DOCUMENT.DELETE');
  const unreferenced = await documents.unreferenced(own, holders);
  const erased = {
    cases: caseKeys.length,
    calledInstances: instances.length - caseKeys.length,
    messages: messages.length,
    documents: unreferenced.length,
  };
  const kept = { ...keptMessages, documents: otherCount + own.length - unreferenced.length };
  const linked = await linkedInstancesOf(caseKeys, readModel);
  return { preview: { processInstanceKeys: caseKeys, erased, kept, skipped, linked }, items, documents: own };
}

export async function startErasure(
  call: Call,
  plan: ErasurePlan,
  operationReference: bigint | undefined,
): Promise<ErasureResult> {
  const { preview, items } = plan;
  if (items.length === 0) return { ...preview, batchOperationKey: null, isComplete: true };
  const created = await call.send(createBatchOperation, {
    plan: { batchOperationType: 'DELETE_PROCESS_INSTANCE', isErasure: true },
    items: [items],
    operationReference,
  });
  const batchOperationKey = keyToText(created.batchOperationKey);
  // The erasure continues in the background even if this wait fails, so the caller gets its key in any case.
  const isComplete = await finish(call, batchOperationKey, plan).catch(() => false);
  return { ...preview, batchOperationKey, isComplete };
}

async function finish(
  call: Call,
  key: string,
  { preview: { erased }, documents }: ErasurePlan,
): Promise<boolean> {
  const { gateway, runtime, documents: stores } = call.services;
  const isDone: BatchOperationCheck = ({ state, operationsTotalCount, operationsFailedCount }) =>
    state === 'COMPLETED' &&
    operationsFailedCount === 0 &&
    operationsTotalCount >= erased.cases + erased.calledInstances;
  if (
    !(await showsBatchOperation(await call.readModel(), key, isDone, gateway.runtime, call, ERASURE_WAIT_MS))
  )
    return false;
  // Wait until the read model has caught up on all partitions. The batch operation's counts cover only instances, so it can look
  // finished while a partition is still erasing messages.
  const readModel = await call.currentReadModel();
  if (documents.length > MAX_DOCUMENTS_ERASED_IN_REQUEST) return false;
  return (
    (await new CaseDocuments(stores, readModel, runtime.now()).deleteUnreferenced(documents)) >=
    erased.documents
  );
}
