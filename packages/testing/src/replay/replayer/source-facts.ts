/**
 * Collects general facts about the recorded log that a replay reads, such as which kinds of records it includes. The replay needs
 * them in addition to the events of the replayed instance.
 */
import { EMPTY_DOCUMENT, type AnyRecord, type ValueType } from '@grevy/protocol';

const DAY_MS = 24 * 60 * 60_000;

/**
 * A record may belong to an incompletely exported processing step if it was written within this time before the partition's last
 * record.
 */
const LAST_STEP_MS = 5_000;

export class SourceFacts {
  /** Whether the records of completed jobs have their variables. Zeebe 8.10 omits them by default. */
  hasJobVariables = false;
  /** Whether the records have job kinds. Record format 8.3 omits the jobs of listeners and of ad-hoc sub-processes. */
  hasJobKinds = false;
  /** Whether the records include sequence flows. A download from the monitor has none. */
  hasSequenceFlows = false;
  readonly #days = new Map<ValueType, Set<number>>();
  readonly #firstEvents = new Map<number, AnyRecord>();
  readonly #lastTimestamps = new Map<number, number>();
  /** For each partition and each cluster variable or global listener, its changes in log order. */
  readonly #settings = new Map<number, Map<string, AnyRecord[]>>();

  /** Updates the facts with one event of the source. It accepts events of any type. */
  add(event: AnyRecord): void {
    const { valueType, partitionId, timestamp } = event;
    this.#days.set(
      valueType,
      (this.#days.get(valueType) ?? new Set<number>()).add(Math.floor(timestamp / DAY_MS)),
    );
    if (!this.#firstEvents.has(partitionId)) this.#firstEvents.set(partitionId, event);
    this.#lastTimestamps.set(partitionId, timestamp);
    this.hasSequenceFlows ||= event.intent === 'SEQUENCE_FLOW_TAKEN';
    if (event.valueType === 'JOB') {
      this.hasJobVariables ||= event.intent === 'COMPLETED' && event.value.variables !== EMPTY_DOCUMENT;
      this.hasJobKinds ||= event.value.jobKind !== 'BPMN_ELEMENT';
    }
    const name = settingOf(event);
    if (name === undefined) return;
    const settings = this.#settings.get(partitionId) ?? new Map<string, AnyRecord[]>();
    const changes = settings.get(name) ?? [];
    this.#settings.set(partitionId, settings.set(name, changes));
    changes.push(event);
  }

  hasOnDay(valueType: ValueType, timestamp: number): boolean {
    return this.#days.get(valueType)?.has(Math.floor(timestamp / DAY_MS)) === true;
  }

  isInFirstBatch({ partitionId, sourceRecordPosition }: AnyRecord): boolean {
    return this.#firstEvents.get(partitionId)?.sourceRecordPosition === sourceRecordPosition;
  }

  hasClusterVariable(name: string, before: AnyRecord): boolean {
    return this.settingsAt(before).some(
      ({ valueType, value }) => valueType === 'CLUSTER_VARIABLE' && value.name === name,
    );
  }

  isAtEnd({ partitionId, timestamp }: AnyRecord): boolean {
    return timestamp + LAST_STEP_MS >= (this.#lastTimestamps.get(partitionId) ?? 0);
  }

  /** The last change of each cluster variable and global listener before a record. */
  settingsAt({ partitionId, position }: AnyRecord): readonly AnyRecord[] {
    return [...(this.#settings.get(partitionId)?.values() ?? [])].flatMap(
      (changes) => lastBefore(changes, position) ?? [],
    );
  }
}

function settingOf(event: AnyRecord): string | undefined {
  if (event.valueType === 'CLUSTER_VARIABLE') return `variable ${event.value.tenantId} ${event.value.name}`;
  if (event.valueType === 'GLOBAL_LISTENER') return `listener ${event.value.id}`;
  return event.valueType === 'GLOBAL_LISTENER_BATCH' ? 'configured listeners' : undefined;
}

function lastBefore(changes: readonly AnyRecord[], position: number): AnyRecord | undefined {
  let low = 0;
  for (let high = changes.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((changes[middle]?.position ?? Infinity) < position) low = middle + 1;
    else high = middle;
  }
  return changes[low - 1];
}
