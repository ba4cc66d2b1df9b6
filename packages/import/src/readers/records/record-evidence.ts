/**
 * Collects evidence of how complete the exported records are (ADR 217). The process models show which records must accompany an
 * element's event, such as a JOB record for a service task. If such a record is missing and its value type never occurs, the
 * exporter is taken to omit that type. If the type occurs elsewhere, there is a gap, and nothing before it is known to be
 * complete.
 */
import {
  type AnyRecord,
  documentEntries,
  EMPTY_DOCUMENT,
  type Key,
  makeKey,
  NO_KEY,
  partitionOfKey,
  type RecordOf,
  type ValueType,
} from '@grevy/protocol';
import type { Evidence } from '../../bundle/evidence.js';
import {
  awaitedTypesOf,
  completesAtOnce,
  remainingTypesOf,
  setsVariables,
  subscriptionTypesOf,
  workTypesOf,
} from '../../completeness/element-needs.js';
import type { SequenceSign } from '../../records/record-source.js';
import { entriesOfType } from '../running-instances.js';
import { type FoldedState, type GapCause, PartitionEvidence } from './folded-state.js';
import { FIRST_PARTITION_ID } from './global-events.js';

/** The only value types that the exporters of Camunda 8.8 and later write, unless `includeEnabledRecords` is set. */
const DEFAULT_TYPES: readonly ValueType[] = [
  'DEPLOYMENT',
  'PROCESS',
  'PROCESS_INSTANCE',
  'VARIABLE',
  'USER_TASK',
  'INCIDENT',
  'JOB',
];

const DEPLOYED_TYPES: readonly ValueType[] = ['PROCESS', 'DECISION_REQUIREMENTS', 'FORM', 'RESOURCE'];

/**
 * Pairs of a value type and its "witness" type. If a source exports the witness type, it is assumed to export the first type too.
 * For example, JOB is the witness of INCIDENT: an export with jobs but no incidents means that the source had no incidents.
 */
const WITNESSES: readonly (readonly [ValueType, ValueType])[] = [
  ...DEPLOYED_TYPES.map((type) => [type, 'DEPLOYMENT'] as const),
  ['COMPENSATION_SUBSCRIPTION', 'PROCESS_INSTANCE'],
  ['INCIDENT', 'JOB'],
  ['VARIABLE', 'PROCESS_INSTANCE_CREATION'],
  ['VARIABLE', 'PROCESS_EVENT'],
];

export class PartitionWitness {
  readonly #own: PartitionEvidence;
  #isFirstOfItsType = false;

  constructor(
    private readonly state: FoldedState,
    private readonly partitionId: number,
  ) {
    this.#own = state.global.evidence.get(partitionId) ?? new PartitionEvidence();
    state.global.evidence.set(partitionId, this.#own);
  }

  /** Notes that records are missing before the next record. */
  gap(cause: GapCause = 'loss'): void {
    this.#own.gaps.set(cause, NO_KEY);
  }

  /**
   * Records what the exporter's sequence number of the next record reveals, such as that earlier records of its value type are
   * missing.
   */
  sequence(sign: SequenceSign, valueType: string): void {
    this.#isFirstOfItsType = sign === 'first';
    if (sign === 'late') this.#own.hasLateStart = true;
    // `late` means that the earliest records of a value type are missing. For variables, this is recorded as a gap at once. For
    // other types, a later check uses the process models to decide whether any instance needed the missing records.
    if (sign === 'gap' || (sign === 'late' && valueType === 'VARIABLE')) this.gap();
  }

  /** Collects the evidence from one record. Call it after the record has been applied to the reconstructed state. */
  add(record: AnyRecord): void {
    const own = this.#own;
    own.hasBeginning ||= this.#showsBeginning(record);
    if (record.recordType !== 'EVENT') return;
    if (record.sourceRecordPosition !== own.batch) this.endBatch();
    own.batch = record.sourceRecordPosition;
    own.lastBatches.set(record.valueType, own.batch);
    const issuedKey = issuedKeyOf(record);
    if (partitionOfKey(issuedKey) === this.partitionId)
      for (const [cause, key] of own.gaps) if (key === NO_KEY) own.gaps.set(cause, issuedKey);

    const { global } = this.state;
    if (!DEFAULT_TYPES.includes(record.valueType)) global.unreducedVersions.add(record.brokerVersion);
    if ('variables' in record.value && record.value.variables !== EMPTY_DOCUMENT)
      global.calledFor.add('VARIABLE');
    if (record.valueType === 'PROCESS_INSTANCE') this.#element(record);
    else if (record.valueType === 'PROCESS_INSTANCE_CREATION') this.#creation(record);
    else if (record.valueType === 'DEPLOYMENT' && record.intent === 'CREATED') this.#deployment(record);
    else if (record.valueType === 'JOB' && record.intent === 'FAILED' && record.value.retries <= 0)
      this.#expect(['INCIDENT']);
  }

  endBatch(): void {
    const { expected, lastBatches, batch } = this.#own;
    for (const type of expected) {
      this.state.global.calledFor.add(type);
      if (lastBatches.get(type) !== batch) this.gap(type);
    }
    expected.clear();
  }

  /**
   * Whether a record shows that the exported records reach back to the beginning of the partition. The first deployment counts as
   * the beginning, because only identity data and job polls can precede it, and those are often not exported.
   */
  #showsBeginning({ position, sourceRecordPosition, key, valueType, recordType }: AnyRecord): boolean {
    if (position === 1 || (recordType === 'EVENT' && key === makeKey(this.partitionId, 1))) return true;
    if (recordType !== 'EVENT' || this.#own.lastBatches.has('PROCESS_INSTANCE')) return false;
    if (!DEPLOYED_TYPES.includes(valueType)) return false;
    if (this.#isFirstOfItsType || sourceRecordPosition === 1) return true;
    // On a partition other than 1, the very first deployment also marks the beginning, provided that partition 1's records are
    // complete. The source deletes records by age, so if partition 1 has lost none, this partition has lost none either.
    const { global, resources } = this.state;
    return (
      global.evidence.get(FIRST_PARTITION_ID)?.hasBeginning === true &&
      key === resources.data.entries.keys().next().value
    );
  }

  #element({ key, intent, value }: RecordOf<'PROCESS_INSTANCE'>): void {
    if (intent !== 'ELEMENT_ACTIVATED' && intent !== 'ELEMENT_COMPLETED') return;
    const { resources, global } = this.state;
    if (!global.partitionsOfResources.has(value.processDefinitionKey)) this.#own.hasLateStart = true;
    const element = resources.element(value);
    if (element === undefined || ('startEvents' in element && intent === 'ELEMENT_ACTIVATED')) return;
    if (setsVariables(element)) global.calledFor.add('VARIABLE');
    if (intent === 'ELEMENT_ACTIVATED') {
      if (!completesAtOnce(element)) this.#expect(awaitedTypesOf(element));
      // An activated element should be followed by the records of its work, such as a JOB record. Native user tasks are exempt,
      // because the source may have run them as jobs. Ad-hoc sub-processes are exempt, because they get no job if a start
      // instruction activates an element inside them.
      if (!('task' in element) && element.elementType !== 'AD_HOC_SUB_PROCESS')
        this.#expect(workTypesOf(element));
      if (element.elementType === 'BOUNDARY_EVENT' && element.eventType === 'TIMER' && !element.interrupting)
        this.#expect(subscriptionTypesOf(element));
    } else if (element.elementType === 'START_EVENT') {
      this.#expect(awaitedTypesOf(element.flowScope));
      const isCreated =
        element.eventType === 'NONE' &&
        value.flowScopeKey === value.processInstanceKey &&
        value.parentProcessInstanceKey === NO_KEY;
      if (isCreated && this.#own.lastCreatedKey < value.processInstanceKey) {
        global.calledFor.add('PROCESS_INSTANCE_CREATION');
        this.gap('PROCESS_INSTANCE_CREATION');
        // Without variables, only the creation record takes a key between the keys of the instance and its start event. So a
        // difference of more than two proves that the instance was created with variables.
        if (key - value.processInstanceKey > 2 && !this.#own.lastBatches.has('VARIABLE'))
          this.#expect(['VARIABLE']);
      }
    } else this.#expect(remainingTypesOf(element));
  }

  /**
   * Checks that each variable of a PROCESS_INSTANCE_CREATION record also has a VARIABLE record. Some may be missing, because from
   * Camunda 8.9 on an exporter can filter variables by name and type.
   */
  #creation({ value: { processInstanceKey, variables } }: RecordOf<'PROCESS_INSTANCE_CREATION'>): void {
    this.#own.lastCreatedKey = processInstanceKey;
    const shown = entriesOfType(this.state.instances.element(processInstanceKey), 'VARIABLE').length;
    if (shown >= documentEntries(variables).length) return;
    if (shown > 0 && [...this.#own.gaps.values()].every((key) => key <= processInstanceKey))
      this.state.global.filtersVariables = true;
    this.gap('VARIABLE');
  }

  #deployment({ value }: RecordOf<'DEPLOYMENT'>): void {
    const lists = [
      value.processesMetadata,
      value.decisionRequirementsMetadata,
      value.formMetadata,
      value.resourceMetadata,
    ];
    if (this.partitionId === FIRST_PARTITION_ID)
      this.#expect(DEPLOYED_TYPES.filter((_, index) => lists[index]?.some(({ duplicate }) => !duplicate)));
  }

  #expect(types: readonly ValueType[]): void {
    for (const type of types) this.#own.expected.add(type);
  }
}

/**
 * Returns a key that the source engine generated together with this event, or NO_KEY if there is none. Keys are generated in
 * ascending order, so earlier records cannot refer to this key or a higher one.
 */
function issuedKeyOf({ key, valueType, intent, value }: AnyRecord): Key {
  if (intent === 'SEQUENCE_FLOW_TAKEN' || intent === 'PUBLISHED') return key;
  if (intent !== 'CREATED') return NO_KEY;
  // A new instance's key is issued just before the key of its first variable or, without variables, of its creation record.
  if (valueType === 'VARIABLE' || valueType === 'PROCESS_INSTANCE_CREATION')
    return key - value.processInstanceKey === 1 ? value.processInstanceKey : key;
  return valueType === 'JOB' || DEPLOYED_TYPES.includes(valueType) ? key : NO_KEY;
}

/**
 * Whether the source's exporter omits some value types. That is assumed if its newest version has exported only the default
 * types, or if all deployment or creation records are missing.
 */
export function isReduced({ global }: FoldedState): boolean {
  const { valueTypes: seen, calledFor, unreducedVersions, brokerVersion } = global;
  return (
    (seen.has('PROCESS_INSTANCE') && !unreducedVersions.has(brokerVersion)) ||
    (seen.has('PROCESS') && !seen.has('DEPLOYMENT')) ||
    (calledFor.has('PROCESS_INSTANCE_CREATION') && !seen.has('PROCESS_INSTANCE_CREATION'))
  );
}

export function evidenceOf(state: FoldedState): Evidence {
  const { global, resources } = state;
  const completeFrom = [...global.evidence].flatMap(([partitionId, own]) => {
    const hasBeginning = own.hasBeginning && !own.hasLateStart;
    const keys = [...own.gaps]
      .filter(([cause]) =>
        cause === 'beginning' ? !hasBeginning : cause === 'loss' || global.valueTypes.has(cause),
      )
      .map(([, key]) => key);
    if (global.lastGapMs > 0) keys.push(firstKeyAfterGap(state, partitionId));
    return keys.includes(NO_KEY) ? [] : [keys.reduce((a, b) => (b > a ? b : a), makeKey(partitionId, 0))];
  });
  return {
    valueTypes: [...shownTypes(state)].sort(),
    completeFrom,
    unverifiedKeys: [...resources.data.unverified],
  };
}

function firstKeyAfterGap({ instances, global }: FoldedState, partitionId: number): Key {
  const later = [...instances.all()].filter(
    ({ key }) =>
      partitionOfKey(key) === partitionId &&
      (instances.element(key)?.instance?.createdMs ?? 0) >= global.lastGapMs,
  );
  return later[0]?.key ?? NO_KEY;
}

function shownTypes({ global }: FoldedState): ReadonlySet<ValueType> {
  const { valueTypes: seen, calledFor, brokerVersion } = global;
  // An upgrade to Camunda 8.8 silently stops the export of the value types outside `DEFAULT_TYPES`. So these types count as
  // exported only if the source's newest broker version has exported at least one of them.
  const isUnreduced = global.unreducedVersions.has(brokerVersion);
  const shown = new Set([...seen].filter((type) => isUnreduced || DEFAULT_TYPES.includes(type)));
  for (const [type, witness] of WITNESSES) if (shown.has(witness) && !calledFor.has(type)) shown.add(type);
  if (global.filtersVariables) shown.delete('VARIABLE');
  // If the source does not export message subscriptions, its exported messages are ignored too. Only the subscriptions show which
  // processes have already received a buffered message.
  if (calledFor.has('PROCESS_MESSAGE_SUBSCRIPTION') && !shown.has('MESSAGE_SUBSCRIPTION'))
    shown.delete('MESSAGE');
  return shown;
}
