/**
 * An isolated engine for one instance. It processes one command at a time on request, so that a replay can reproduce the recorded
 * order of follow-up and client commands. Outgoing messages and signals are dropped, and incoming ones come from the records.
 */
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import {
  expandDocuments,
  counterOfKey,
  LATEST_FEATURE_LEVEL,
  NO_KEY,
  type AnyRecord,
  type IntentOf,
  type Key,
  type Sender,
  type ValueType,
  PLAIN_ENVELOPE,
} from '@grevy/protocol';
import type { Recording } from './recording.js';
import { draft, FailedCommand, type Draft, type ReplayEngine, type Start } from './replay-engine.js';
import { computesValues } from './volatile-elements.js';
import type { Probe } from './volatile-results.js';

export interface ShadowEngineOptions {
  readonly zone: string;
  /** Returns a random number for use in a command. `command` is the command's sequence number in the replay. */
  random(command: number): number;
  /**
   * A deliberate change of the clock or the random numbers, which reveals the values that depend on them. It applies only to
   * elements that compute values, so that BPMN gateways still take the recorded paths.
   */
  readonly probe: Probe | undefined;
}

/** The replay's keys start this far above the root instance's key, so that they cannot collide with a definition's key. */
const KEY_DISTANCE = 2 ** 32;

const SENT_OUT: ReadonlySet<ValueType> = new Set(['MESSAGE', 'MESSAGE_SUBSCRIPTION', 'SIGNAL']);

export class ShadowEngine implements ReplayEngine {
  readonly state: EngineState;
  onEvent: (event: AnyRecord) => void = () => undefined;
  /** The engine's current time, in epoch milliseconds. */
  #now = 0;
  #commandCount = 0;
  readonly #recording: Recording;
  readonly #engine: Engine;
  readonly #options: ShadowEngineOptions;
  /** The follow-up commands of the current batch. */
  readonly #inBatch = new Queue();
  readonly #onLog = new Queue();
  #position = 1;
  /** The variation of the clock or the random numbers that applies to the current command, if any. */
  #probe: Probe | undefined;

  constructor(recording: Recording, options: ShadowEngineOptions) {
    const { zone, random } = options;
    const { partitionId } = recording.start;
    this.#recording = recording;
    this.#options = options;
    this.state = new EngineState(partitionId);
    this.#engine = new Engine(this.state, {
      partitionId,
      zone,
      random: () => this.#probe?.random ?? random(this.#commandCount),
      partitionCount: 1,
      brokerVersion: '',
      limits: { ...DEFAULT_LIMITS, maxCommandsInBatch: 1 },
      jobStreams: NO_JOB_STREAMS,
    });
    this.state.featureLevel.raise(LATEST_FEATURE_LEVEL);
    this.state.commit();
  }

  /** Changes the state without running any behaviour. */
  apply(event: Draft): void {
    const { counter } = this.state.keys;
    this.#engine.replay(this.#recordOf('EVENT', event));
    this.state.keys.restore(counter);
  }

  /** Starts the root instance with its recorded key, because expressions can read that key. */
  start(start: Start): void {
    const { key, value } = this.#recording.start;
    const { processDefinitionKey, tenantId } = value;
    const { keys } = this.state;
    if ('creation' in start) {
      keys.restore(counterOfKey(key) - 1);
      const command = { ...start.creation, bpmnProcessId: '', processDefinitionKey, tenantId };
      this.send(draft('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, command), start.sender);
      keys.restore(keys.counter + KEY_DISTANCE);
      return;
    }
    keys.restore(counterOfKey(key) + KEY_DISTANCE);
    const trigger = {
      scopeKey: processDefinitionKey,
      targetElementId: start.startEventId,
      variables: start.variables,
    };
    this.apply(
      draft('PROCESS_EVENT', 'TRIGGERING', keys.next(), {
        ...trigger,
        processDefinitionKey,
        processInstanceKey: key,
        tenantId,
      }),
    );
    this.send(draft('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', key, value));
  }

  send(command: Draft, sender?: Sender): void {
    const records = this.#process({
      ...this.#recordOf('COMMAND', command),
      authorizedTenants: [this.#recording.start.value.tenantId],
      sender,
    });
    const rejection = records.find(
      ({ recordType, intent }) => recordType === 'COMMAND_REJECTION' && intent === command.intent,
    );
    if (rejection !== undefined) throw new FailedCommand(rejection.rejectionReason);
  }

  beginBatch(index: number): void {
    const { batches, start, definitions } = this.#recording;
    const events = batches[index]?.events ?? [start];
    this.#now = events[0].timestamp;
    for (const event of index === 0 ? [start, ...events] : events) definitions.loadFor(event, this);
    for (let left = this.#inBatch.take(); left !== undefined; left = this.#inBatch.take())
      this.#onLog.add(left);
  }

  step(isPreferred?: (command: AnyRecord) => boolean): boolean {
    const preferred =
      isPreferred && (this.#onLog.takeFirst(isPreferred) ?? this.#inBatch.takeFirst(isPreferred));
    const command = preferred ?? this.#inBatch.take() ?? this.#onLog.take();
    if (command !== undefined) this.#process(command);
    return command !== undefined;
  }

  isWaiting(intent: IntentOf<'PROCESS_INSTANCE'>, key: Key): boolean {
    return [this.#inBatch, this.#onLog].some((queue) =>
      queue.some((each) => each.intent === intent && each.key === key),
    );
  }

  #process(command: AnyRecord): readonly AnyRecord[] {
    this.#commandCount++;
    const element =
      command.valueType === 'PROCESS_INSTANCE' && this.#options.probe !== undefined
        ? this.#recording.definitions.volatileAt(command.value)
        : undefined;
    this.#probe = computesValues(element) ? this.#options.probe : undefined;
    const now = this.#now + (this.#probe?.clockShiftMs ?? 0);
    const { records: stored, exceptions } = this.#engine.process(command, this.#position, now);
    const records = expandDocuments(stored);
    this.#position += records.length;
    if (exceptions.length > 0)
      throw new FailedCommand(records.at(-1)?.rejectionReason || String(exceptions[0]));
    for (const record of records) {
      if (record.recordType === 'EVENT') this.onEvent(record);
      const isFollowUp = record.recordType === 'COMMAND' && !record.processedInBatch;
      if (isFollowUp && !SENT_OUT.has(record.valueType)) this.#inBatch.add(record);
    }
    for (const record of records) this.#acknowledge(record);
    return records;
  }

  /** Acknowledges a distributed command, as another partition would. */
  #acknowledge(record: AnyRecord): void {
    if (record.valueType === 'COMMAND_DISTRIBUTION' && record.intent === 'DISTRIBUTING') {
      this.#process(
        this.#recordOf('COMMAND', draft(record.valueType, 'ACKNOWLEDGE', record.key, record.value)),
      );
    }
    if (record.valueType !== 'PROCESS_MESSAGE_SUBSCRIPTION') return;
    const intent =
      record.intent === 'CREATING' ? 'CREATE' : record.intent === 'DELETING' ? 'DELETE' : undefined;
    if (intent !== undefined)
      this.#process(this.#recordOf('COMMAND', draft(record.valueType, intent, NO_KEY, record.value)));
  }

  #recordOf(recordType: 'EVENT' | 'COMMAND', { valueType, intent, key, value }: Draft): AnyRecord {
    const record: Record<keyof AnyRecord, unknown> = {
      ...PLAIN_ENVELOPE,
      ...{ recordType, valueType, intent, key, value },
      position: this.#position++,
      sender: undefined,
      timestamp: this.#now,
      brokerVersion: '',
      partitionId: this.#recording.start.partitionId,
    };
    // The cast is safe because `draft` has built the value with the schema of its value type.
    return record as AnyRecord;
  }
}

class Queue {
  #items: AnyRecord[] = [];
  #first = 0;

  add(item: AnyRecord): void {
    this.#items.push(item);
  }

  take(): AnyRecord | undefined {
    if (this.#first < this.#items.length) return this.#items[this.#first++];
    [this.#items, this.#first] = [[], 0];
    return undefined;
  }

  takeFirst(matches: (item: AnyRecord) => boolean): AnyRecord | undefined {
    const index = this.#items.findIndex((item, at) => at >= this.#first && matches(item));
    return index < 0 ? undefined : this.#items.splice(index, 1)[0];
  }

  some(matches: (item: AnyRecord) => boolean): boolean {
    return this.#items.slice(this.#first).some(matches);
  }
}
