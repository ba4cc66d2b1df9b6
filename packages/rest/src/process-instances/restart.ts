/**
 * Starts an ended process instance again (spec 30 §7.6, ADR 320).
 *
 * Invariant: the source's values are read unmasked, and go only into the command. No response and no error has one of them.
 */
import type {
  ProcessInstance,
  Read,
  RestartPreview,
  RestartRefusal,
  RestartSource,
  SinceCancellation,
  restartRequest,
} from '@grevy/api';
import { GrpcError, RejectionError, StatusCode } from '@grevy/gateway';
import { restartProcessInstance, type RestartPlan } from '@grevy/gateway/commands/restart-process-instance';
import {
  documentEntries,
  FULL_ACCESS,
  insufficientPermissionsReason,
  isPermitted,
  keyFromText,
  keyToText,
  NO_KEY,
  unlimitedPermissions,
} from '@grevy/protocol';
import { type ReadModel, referencesIn } from '@grevy/read-model';
import type { Call } from '../call.js';
import { isExpired, readEntry } from '../documents/document-entry.js';
import { distinctStores } from '../documents/document-stores.js';
import { asDamaged } from '../documents/document-sweep.js';
import { entity, noSuch } from '../entity.js';
import { forbidden } from '../problem.js';
import { linkedKeysOf } from './restart-links.js';

type Request = Read<typeof restartRequest>;

/**
 * The result of restarting a process instance. `restartedAs` is the key of the new instance. In a dry run it is null, unless the
 * instance has been restarted before.
 */
export type RestartOutcome = RestartPreview & { readonly isRepeated: boolean };

const NEEDED = [
  'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE',
] as const;

export async function restart(
  key: string,
  request: Request,
  isDryRun: boolean,
  call: Call,
): Promise<RestartOutcome> {
  // The read model must catch up on all partitions, because an earlier restart of this instance may be on any of them.
  const readModel = await call.currentReadModel();
  const instance = await entity('process-instances', key, call.withAllPermissions());
  const { processInstanceKey: sourceKey, processDefinitionId: id, processDefinitionKey, tenantId } = instance;
  const missing = NEEDED.find(
    (permission) => !isPermitted(unlimitedPermissions(call.access.permissions), permission, id),
  );
  if (missing !== undefined) throw forbidden(insufficientPermissionsReason(missing, id));

  const from = request.from ?? 'CANCELLATION';
  const nothing: RestartOutcome = {
    ...{ sourceProcessInstanceKey: sourceKey, from, elementIds: [], differences: [] },
    ...{ refusals: [], restartedAs: null, isRepeated: false },
  };
  const refused = (...refusals: readonly RestartRefusal[]) => ({ ...nothing, refusals });
  const unfit = stateRefusal(instance, from);
  if (unfit !== undefined) return refused(unfit);
  const found = await readModel.ask(
    'restart-links',
    { processInstanceKey: sourceKey, hasEnded: true },
    FULL_ACCESS,
  );
  const earlier = found.flatMap(({ links }) => links).find((link) => link.sourceKey === sourceKey);
  if (earlier !== undefined) {
    const restartedAs = earlier.processInstanceKey;
    return {
      ...(earlier.from === from ? nothing : refused(CONFLICTS.ALREADY_RESTARTED(restartedAs))),
      restartedAs,
      isRepeated: true,
    };
  }
  if (found.some(({ completeSinceMs }) => completeSinceMs > Date.parse(instance.endDate ?? '')))
    return refused(
      refusal(
        'INCOMPLETE_HISTORY',
        'The history has a gap after its end, in which it may have been restarted.',
      ),
    );

  const [source] = await readModel.ask(
    'restart-source',
    { processInstanceKey: sourceKey, from },
    FULL_ACCESS,
  );
  if (source === undefined) throw noSuch('process-instances', key);
  const base64 = await modelOf(processDefinitionKey, readModel);
  if (base64 === undefined) return refused(VERSION_DELETED);
  const linkedKeys = [sourceKey, ...(await linkedKeysOf([sourceKey], readModel))];
  const input = {
    source,
    model: { id, base64 },
    version: instance.processDefinitionVersion,
    linkedKeys,
    since: await sinceCancellation(instance, source, linkedKeys, readModel, call),
    rerunElementIds: request.rerunElementIds ?? [],
    acceptLostCompensation: request.acceptLostCompensation === true,
  };
  const plan = await call.services.gateway.reader.run('planRestart', input, call);
  const planned = { ...nothing, elementIds: plan.elementIds, differences: plan.differences };
  const refusals = [...plan.refusals, ...(await missingDocuments(plan, call))];
  if (refusals.length > 0) return { ...planned, refusals };
  try {
    const { processInstanceKey, isRepeated, conflict } = await call.send(restartProcessInstance, {
      sourceKey: keyFromText(sourceKey) ?? NO_KEY,
      processDefinitionKey: keyFromText(processDefinitionKey) ?? NO_KEY,
      ...{ tenantId, source, plan, isDryRun },
    });
    if (conflict !== 'NONE')
      return { ...planned, refusals: [CONFLICTS[conflict](keyToText(processInstanceKey))] };
    const restartedAs = processInstanceKey === NO_KEY ? null : keyToText(processInstanceKey);
    return { ...(isRepeated ? nothing : planned), restartedAs, isRepeated };
  } catch (error) {
    return { ...planned, refusals: [refusalOf(error)] };
  }
}

async function sinceCancellation(
  { processInstanceKey, processDefinitionId, tenantId, startDate }: ProcessInstance,
  { businessId, details }: RestartSource,
  linkedKeys: readonly string[],
  readModel: ReadModel,
  call: Call,
): Promise<readonly SinceCancellation[]> {
  const { awaitedMessages, stoppedMs } = details;
  const query = { processInstanceKey, processDefinitionId, tenantId, businessId, awaitedMessages, stoppedMs };
  return readModel.ask(
    'since-cancellation',
    { ...query, linkedKeys, startedMs: Date.parse(startDate), nowMs: call.services.runtime.now() },
    FULL_ACCESS,
  );
}

const refusal = (kind: RestartRefusal['kind'], message: string): RestartRefusal => ({
  kind,
  elementId: null,
  message,
});

const VERSION_DELETED = refusal('VERSION_DELETED', 'Its version of the process has been deleted.');

/** Builds the rejection for each kind of conflict from the key of the conflicting instance. */
const CONFLICTS = {
  ALREADY_RESTARTED: (key: string) =>
    refusal('ALREADY_RESTARTED', `It has already been restarted from another point, as the instance ${key}.`),
  BUSINESS_ID_TAKEN: (key: string) =>
    refusal('BUSINESS_ID_TAKEN', `Its business ID is taken by the instance ${key}.`),
  CORRELATION_KEY_TAKEN: (key: string) =>
    refusal(
      'CORRELATION_KEY_TAKEN',
      `${key === keyToText(NO_KEY) ? 'Another instance' : `The instance ${key}`} holds the correlation key of its start message.`,
    ),
};

function stateRefusal(instance: ProcessInstance, from: RestartPreview['from']): RestartRefusal | undefined {
  const { parentProcessInstanceKey: parent, rootProcessInstanceKey: root } = instance;
  if (parent !== null)
    return refusal(
      'CALLED_INSTANCE',
      `It was called by another instance. Restart its root instance ${root ?? parent}.`,
    );
  if (instance.endDate === null) return refusal('RUNNING', 'It has not ended.');
  return from === 'CANCELLATION' && instance.state === 'COMPLETED'
    ? refusal(
        'NOT_CANCELED',
        'It has completed, so it can only start from the beginning, which runs every step again.',
      )
    : undefined;
}

async function modelOf(key: string, readModel: ReadModel): Promise<string | undefined> {
  const query = { kind: 'process-definitions', key, wantsBytes: true } as const;
  return (await readModel.ask('definition-resource', query, FULL_ACCESS))?.base64;
}

/**
 * Returns a rejection if the variables of the restarted instance would refer to documents that no longer exist. Existing
 * documents need no further protection. The new instance refers to them too, so they are kept when the old instance is removed
 * (ADR 125).
 */
async function missingDocuments(
  { variables, start }: RestartPlan,
  call: Call,
): Promise<readonly RestartRefusal[]> {
  const [process, ...elements] = start.elements;
  const root = new Map([
    ...documentEntries(variables),
    ...(process ? documentEntries(process.variables) : []),
  ]);
  for (const name of process?.removedVariables ?? []) root.delete(name);
  const locals = [start.startEventVariables, ...elements.map((each) => each.variables)].flatMap(
    documentEntries,
  );
  const names = new Map<string, string>();
  for (const [name, value] of [...root, ...locals])
    for (const { document } of referencesIn(value)) names.set(document, name);
  const missing = new Set<string>();
  for (const [document, name] of names)
    if (!missing.has(name) && !(await exists(document, call))) missing.add(name);
  return [...missing].map((name) =>
    refusal('MISSING_DOCUMENT', `A document that '${name}' refers to no longer exists.`),
  );
}

/** Returns whether any store has the document, because a reference may omit its store and the default store can change. */
async function exists(documentKey: string, { services }: Call): Promise<boolean> {
  for (const { storage, clock } of distinctStores(services.documents)) {
    const entry = await readEntry(storage, documentKey).catch(asDamaged);
    if (entry !== undefined && entry !== 'damaged' && !isExpired(entry, clock.now())) return true;
  }
  return false;
}

/**
 * Converts the engine's rejection of a restart to the reason that the caller sees. The engine's own text may be unsafe to show,
 * because it can quote a business ID that contains a masked value.
 * @throws the error itself if it is not a known rejection
 */
function refusalOf(error: unknown): RestartRefusal {
  const tooLarge = refusal(
    'TOO_LARGE',
    'Its variables together are larger than one command may be (maxMessageSize).',
  );
  if (!(error instanceof RejectionError)) {
    if (error instanceof GrpcError && error.code === StatusCode.INVALID_ARGUMENT) return tooLarge;
    throw error;
  }
  const { rejectionType, reason } = error;
  switch (rejectionType) {
    case 'NOT_FOUND':
      return VERSION_DELETED;
    case 'EXCEEDED_BATCH_RECORD_SIZE':
      return tooLarge;
    case 'INVALID_ARGUMENT':
      return refusal('REJECTED', `${reason}.`);
    default:
      throw error;
  }
}
