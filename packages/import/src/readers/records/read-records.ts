/** Reads the running instances of a source from the records that it has exported (spec 37 §2 B, ADR 217). */
import { joinsTokens } from '@grevy/engine';
import { keyToText, NO_KEY, partitionOfKey, type RecordOf, SECRET_REFERENCE_PREFIX } from '@grevy/protocol';
import type { BundleItem, Finding, SourceReading, SourceSummary } from '../../bundle/bundle-item.js';
import { versionOfValue } from '../../completeness/deployed-versions.js';
import { type RecordSource, type SequenceSign, UnreadableSource } from '../../records/record-source.js';
import { holdsEventWhileActivating } from '../element-rules.js';
import { finding } from '../findings.js';
import { MessageSides } from '../message-sides.js';
import { ModelFiles } from '../model-files.js';
import { NewKeys } from '../new-keys.js';
import { entriesOfType, type RunningElement, type RunningInstance } from '../running-instances.js';
import { SuppliedModels } from '../supplied-models.js';
import { foldRecord } from './fold-event.js';
import { FoldedState, type PartitionProgress } from './folded-state.js';
import { FIRST_PARTITION_ID } from './global-events.js';
import { reportDerivedReceipts } from './message-receipts.js';
import { evidenceOf, isReduced, PartitionWitness } from './record-evidence.js';
import { loadState, saveState } from './saved-state.js';

export interface RecordOptions {
  /** A file that saves the state rebuilt from the records read so far, so that the next read can continue from it. */
  readonly progressFile?: string | undefined;
  /**
   * How many process instances are running in the source, including called ones. The records alone cannot tell, because all
   * records of a long-idle instance may have been deleted.
   */
  readonly runningInstances?: number | undefined;
  readonly models?: ModelFiles | undefined;
  /** Is called periodically with the number of records read so far. */
  readonly onProgress?: ((records: number) => void) | undefined;
}

const REDUCED_EXPORT =
  'The exporter leaves out value types that no model reveals. Runtime instructions, suspensions, bans, business IDs that were assigned later, files that no model refers to, identity data and global listeners may be missing.';

const RECORDS_PER_UPDATE = 5_000;

export async function* readRecords(source: RecordSource, options: RecordOptions = {}): SourceReading {
  const { progressFile, models = new ModelFiles() } = options;
  const state = progressFile === undefined ? new FoldedState() : await loadState(progressFile);
  const keys = new NewKeys();
  const supplied = new SuppliedModels(state.resources, models, () => keys.next(FIRST_PARTITION_ID));
  const witnesses = await foldSource(state, source, supplied, options);
  state.global.lastGapMs = Math.max(state.global.lastGapMs, source.lastGapMs?.() ?? 0);
  // The findings of earlier reads are kept, because records that were missing then are still missing.
  const known = new Map([...state.global.findings, ...source.findings()].map((each) => [each.reason, each]));
  state.global.findings = [...known.values()].filter(({ kind }) => kind !== 'missing-partitions');
  if (progressFile !== undefined) await saveState(progressFile, state);
  // An incomplete last batch or a truncated file counts as a gap in the records. The gap is noted only after the progress file
  // was saved, so that it is not stored: the next read may find the missing records.
  for (const witness of witnesses) witness.endBatch();
  if (source.findings().some(({ kind }) => kind === 'truncated-file')) state.global.lastGapMs = Infinity;
  for (const { highestKey } of state.global.partitions.values()) keys.see(highestKey);
  for (const key of [...state.resources.data.entries.keys(), ...state.resources.data.named.keys()])
    keys.see(key);
  const missingFiles = supplied.addAllNamed(state.instances);
  supplied.addReferenced();
  const findings = [
    ...state.global.findings,
    ...missingFiles,
    ...(isReduced(state) ? [finding('reduced-export', REDUCED_EXPORT)] : []),
    ...(yield* itemsOf(state)),
    ...countFindings(state, options.runningInstances),
  ];
  return { ...summaryOf(state, keys, findings), evidence: evidenceOf(state) };
}

async function foldSource(
  state: FoldedState,
  source: RecordSource,
  supplied: SuppliedModels,
  { onProgress, progressFile }: RecordOptions,
): Promise<readonly PartitionWitness[]> {
  const witnesses: PartitionWitness[] = [];
  const { global } = state;
  let count = 0;
  for (const { partitionId } of source.partitions) {
    const last = global.partitions.get(partitionId);
    const afterPosition = last?.lastPosition ?? 0;
    let isConnected = last === undefined || (await hasRecord(source, partitionId, last, progressFile));
    const witness = new PartitionWitness(state, partitionId);
    witnesses.push(witness);
    const onSequence = (sign: SequenceSign, valueType: string): void => witness.sequence(sign, valueType);
    for await (const record of source.read(partitionId, { afterPosition, onSequence })) {
      if (!isConnected && record.position > afterPosition + 1) {
        const reason = `The last reading has ended at position ${afterPosition} of partition ${partitionId}, and the source now begins at ${record.position}.`;
        global.findings = [...global.findings, finding('gap-after-progress', reason)];
        witness.gap();
      }
      isConnected = true;
      if (record.valueType === 'PROCESS_INSTANCE' && record.recordType === 'EVENT')
        findDefinition(state, supplied, record);
      foldRecord(state, record);
      witness.add(record);
      if (++count % RECORDS_PER_UPDATE === 0) onProgress?.(count);
    }
  }
  return witnesses;
}

/**
 * Looks up the process definition of an instance, or reports it as missing. This cannot wait until all records are read, because
 * applying the instance's next records needs the model to count tokens.
 */
function findDefinition(
  { resources, instances }: FoldedState,
  supplied: SuppliedModels,
  { value }: RecordOf<'PROCESS_INSTANCE'>,
): void {
  const { processDefinitionKey: key, processInstanceKey, bpmnProcessId, version } = value;
  if (resources.data.entries.has(key)) return;
  resources.name(versionOfValue({ ...value, versionTag: '', deploymentKey: NO_KEY }));
  const named = resources.data.named.get(key);
  if (named !== undefined) supplied.addNamed(named);
  if (!resources.data.entries.has(key))
    instances.report(
      processInstanceKey,
      'missing-definition',
      `The records do not have version ${version} of '${bpmnProcessId}'.`,
    );
}

/**
 * Returns whether the source still has the record at which the last read ended.
 * @throws UnreadableSource if a different record is at that position
 */
async function hasRecord(
  source: RecordSource,
  partitionId: number,
  last: PartitionProgress,
  progressFile: string | undefined,
): Promise<boolean> {
  const selection = { afterPosition: last.lastPosition - 1, valueTypes: [last.lastValueType] };
  for await (const { position, timestamp } of source.read(partitionId, selection)) {
    if (position !== last.lastPosition) return false;
    if (timestamp === last.lastTimestamp) return true;
    throw new UnreadableSource(
      `${progressFile} has the progress of another source: the records at position ${position} of partition ${partitionId} differ.`,
    );
  }
  return false;
}

function* itemsOf(state: FoldedState): Generator<BundleItem, readonly Finding[]> {
  const { instances, resources, messages, global } = state;
  const findings = [...(yield* resources.items(new Set(instances.definitionKeys())))];
  for (const each of reportDerivedReceipts(state)) findings.push(each);
  const sides = new MessageSides(global.messageSides.values());
  yield* instances.items(resources, (instance) => [
    ...sides.join(instance),
    ...restFindings(state, instance),
    ...listenerFindings(instance),
  ]);
  for (const value of messages.values())
    yield { kind: 'message', entry: { type: 'BUFFERED_MESSAGE', value } };
  for (const entity of global.identities.values()) yield { kind: 'identity', entity };
  for (const value of global.clusterVariables.values()) {
    yield { kind: 'cluster-variable', value };
    if (value.kind === 'JSON' && value.value.includes(SECRET_REFERENCE_PREFIX))
      findings.push(
        finding(
          'unknown-variable-kind',
          `Records do not show whether the cluster variable '${value.name}' refers to secrets, so it is imported as plain JSON.`,
        ),
      );
  }
  for (const value of global.globalListeners.get(FIRST_PARTITION_ID) ?? [])
    yield { kind: 'global-listener', value };
  for (const key of global.runningBatchOperations)
    findings.push(finding('running-batch-operation', `The batch operation ${keyToText(key)} has not ended.`));
  for (const key of global.signalsUnderWay)
    findings.push(finding('not-at-rest', `The signal ${keyToText(key)} has not reached all partitions.`));
  return [...findings, ...sides.remainingFindings()];
}

/**
 * Returns findings for an instance that was caught in the middle of a transition, such as opening a subscription. It covers only
 * the cases that the engine's own validation cannot detect.
 */
function restFindings(
  state: FoldedState,
  { elements, openingSubscriptionKeys }: RunningInstance,
): readonly Finding[] {
  const opening = [...(openingSubscriptionKeys ?? [])].map((key) =>
    finding('not-at-rest', `The message subscription ${keyToText(key)} is still being opened.`),
  );
  return [...opening, ...[...elements].flatMap((element) => elementFindings(state, element))];
}

/**
 * Reports the restarted elements for which the records do not show which listener is running. An element that has an incident
 * instead of a listener's job is not reported, because resolving the incident runs all its listeners again.
 */
function listenerFindings({ elements }: RunningInstance): readonly Finding[] {
  return [...elements].flatMap((element) => {
    const [job] = entriesOfType(element, 'JOB');
    if (element.possibleListenerCounts === undefined || job === undefined) return [];
    const name = `'${job.value.elementId}' (${keyToText(element.key)})`;
    const reason = `${name} was restarted, and the records do not show which of its listeners has the job '${job.value.type}'.`;
    return [finding('derived-listener', reason)];
  });
}

function elementFindings({ resources, global }: FoldedState, running: RunningElement): readonly Finding[] {
  const { instance, requestedElementIds = [] } = running;
  if (instance === undefined) return [];
  const name = `'${instance.value.elementId}' (${keyToText(running.key)})`;
  const model = resources.model(instance.value.processDefinitionKey);
  const approachedIds = entriesOfType(running, 'WAITING_TOKENS').flatMap(({ sequenceFlowId }) => {
    const flow = model?.elementsById.get(sequenceFlowId);
    return flow?.elementType === 'SEQUENCE_FLOW' && !joinsTokens(flow.target) ? [flow.target.id] : [];
  });
  if (instance.state === 'ELEMENT_ACTIVATED') {
    const [id] = [...approachedIds, ...requestedElementIds];
    return id === undefined ? [] : [finding('not-at-rest', `A token in ${name} is on its way to '${id}'.`)];
  }
  const element = resources.element(instance.value);
  const missesEvent =
    instance.state === 'ELEMENT_ACTIVATING' &&
    !global.valueTypes.has('PROCESS_EVENT') &&
    element !== undefined &&
    holdsEventWhileActivating(element);
  return missesEvent
    ? [finding('event-variables', `The records do not have the event that may have activated ${name}.`)]
    : [];
}

function countFindings({ instances }: FoldedState, counted: number | undefined): readonly Finding[] {
  const found = `The records show ${instances.size} running process instances`;
  if (counted === undefined)
    return [
      finding(
        'uncounted-instances',
        `${found}. One that has been idle since before the oldest record is invisible.`,
      ),
    ];
  return counted === instances.size
    ? []
    : [finding('missing-instances', `${found}, but ${counted} have been counted in the source.`)];
}

/**
 * Summarizes the source. A partition without any records is still counted if the subscriptions of other partitions refer to it.
 */
function summaryOf({ global }: FoldedState, keys: NewKeys, findings: readonly Finding[]): SourceSummary {
  const named = [...global.messageSides.values()].map(({ processInstanceKey }) =>
    partitionOfKey(processInstanceKey),
  );
  const count = Math.max(global.highestNamedPartitionId, ...new Set([...global.partitions.keys(), ...named]));
  const partitions = Array.from({ length: count }, (_, index) => ({
    partitionId: index + 1,
    lastPosition: global.partitions.get(index + 1)?.lastPosition ?? 0,
    highestKey: keys.highestOf(index + 1),
  }));
  const absent = partitions
    .filter(({ lastPosition }) => lastPosition === 0)
    .map(({ partitionId }) => partitionId);
  const missing =
    absent.length === 0
      ? []
      : [finding('missing-partitions', `These partitions have no records: ${absent.join(', ')}.`)];
  return {
    reader: 'records',
    version: global.brokerVersion,
    partitions,
    routingPartitionCount: count,
    findings: [...findings, ...missing],
  };
}
