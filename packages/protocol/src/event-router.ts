/** Assigns the events of a partition to the call hierarchies that they belong to, for replays and the import of history. */
import { append } from './grouping.js';
import { NO_KEY, type Key } from './key.js';
import type { AnyRecord, RecordOf, Sender } from './record.js';

export interface RoutingOptions {
  /**
   * Converts a log event before it is assigned to its call hierarchy (a root instance and its called instances). It returns
   * undefined to drop the event. The returned event has no binary content.
   */
  keep(event: AnyRecord): AnyRecord | undefined;
  /** Whether the hierarchy of a starting root instance is to be included. */
  includes(start: RecordOf<'PROCESS_INSTANCE'>): boolean;
}

export function isInstanceStart(
  event: AnyRecord,
): event is RecordOf<'PROCESS_INSTANCE'> & { intent: 'ELEMENT_ACTIVATING' } {
  return (
    event.valueType === 'PROCESS_INSTANCE' &&
    event.intent === 'ELEMENT_ACTIVATING' &&
    event.value.bpmnElementType === 'PROCESS'
  );
}

/** Routes each event of one partition to its root process instance. */
export class EventRouter {
  readonly #options: RoutingOptions;
  readonly #write: (rootKey: Key, event: AnyRecord) => void;
  /** The root instance key of each active element instance, or `NO_KEY` if its hierarchy is excluded. */
  readonly #roots = new Map<Key, Key>();
  /**
   * Some events, such as the first variables, precede the activation of their process instance. They are held here until that
   * activation, because only the activation record shows which call hierarchy they belong to.
   */
  readonly #earlyEvents = new Map<Key, AnyRecord[]>();
  /** The root instance keys of signal subscriptions, by tenant and signal name, and then by subscription key. */
  readonly #signalRoots = new Map<string, Map<Key, Key>>();
  /** The senders of the commands that have not been processed yet, by command position. */
  readonly #senders = new Map<number, Sender>();
  /**
   * The cleanups that run after the current batch, because later events of a batch may refer to an element or subscription that
   * it has ended.
   */
  #afterBatch: (() => void)[] = [];
  #batch = -1;

  constructor(options: RoutingOptions, write: (rootKey: Key, event: AnyRecord) => void) {
    this.#options = options;
    this.#write = write;
  }

  add(record: AnyRecord): void {
    if (record.recordType === 'COMMAND' && record.sender !== undefined)
      this.#senders.set(record.position, record.sender);
    if (record.recordType !== 'EVENT') return;
    if (record.sourceRecordPosition !== this.#batch) this.#beginBatch(record.sourceRecordPosition);
    const kept = this.#options.keep(record);
    const sender = this.#senders.get(this.#batch);
    const event = kept === undefined || sender === undefined ? kept : { ...kept, sender };
    if (record.valueType === 'PROCESS_INSTANCE') this.#followElement(record);
    if (record.valueType === 'SIGNAL_SUBSCRIPTION') this.#followSubscription(record);
    if (event === undefined) return;
    if (event.valueType === 'SIGNAL') {
      const roots = new Set(this.#signalRoots.get(signalOf(event.value))?.values());
      for (const rootKey of roots) this.#deliver(rootKey, event);
      return;
    }
    const ownerKey = ownerOf(event);
    const rootKey = this.#roots.get(ownerKey);
    if (rootKey !== undefined) this.#deliver(rootKey, event);
    else if (ownerKey > 0 && precedesActivation(event)) {
      append(this.#earlyEvents, ownerKey, event);
    } else if ('processInstanceKey' in event.value) this.#deliver(ownerKey, event);
  }

  #deliver(rootKey: Key, event: AnyRecord): void {
    if (rootKey > 0) this.#write(rootKey, event);
  }

  #beginBatch(position: number): void {
    this.#batch = position;
    for (const forget of this.#afterBatch) forget();
    this.#afterBatch = [];
    for (const earlier of this.#senders.keys()) {
      if (earlier >= position) break;
      this.#senders.delete(earlier);
    }
  }

  #followElement(record: RecordOf<'PROCESS_INSTANCE'>): void {
    const { key, intent, value } = record;
    const { processInstanceKey, parentProcessInstanceKey: callerKey } = value;
    let rootKey = this.#roots.get(processInstanceKey);
    if (rootKey === undefined) {
      if (callerKey > 0) rootKey = this.#roots.get(callerKey) ?? callerKey;
      else rootKey = isInstanceStart(record) && !this.#options.includes(record) ? NO_KEY : processInstanceKey;
      this.#roots.set(processInstanceKey, rootKey);
      for (const event of this.#earlyEvents.get(processInstanceKey) ?? []) this.#deliver(rootKey, event);
      this.#earlyEvents.delete(processInstanceKey);
    }
    if (intent === 'ELEMENT_ACTIVATING') this.#roots.set(key, rootKey);
    if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') {
      this.#afterBatch.push(() => this.#roots.delete(key));
    }
  }

  #followSubscription({ key, intent, value }: RecordOf<'SIGNAL_SUBSCRIPTION'>): void {
    const signal = signalOf(value);
    const rootKey = this.#roots.get(value.catchEventInstanceKey);
    if (intent === 'CREATED' && rootKey !== undefined) {
      this.#signalRoots.set(signal, (this.#signalRoots.get(signal) ?? new Map<Key, Key>()).set(key, rootKey));
    }
    if (intent !== 'DELETED') return;
    this.#afterBatch.push(() => {
      const roots = this.#signalRoots.get(signal);
      if (roots?.delete(key) === true && roots.size === 0) this.#signalRoots.delete(signal);
    });
  }
}

function signalOf({
  tenantId,
  signalName,
}: {
  readonly tenantId: string;
  readonly signalName: string;
}): string {
  return `${tenantId} ${signalName}`;
}

/** The process instance or element instance that an event belongs to. */
function ownerOf(event: AnyRecord): Key {
  if (event.valueType === 'VARIABLE_DOCUMENT') return event.value.scopeKey;
  if (event.valueType === 'AD_HOC_SUB_PROCESS_INSTRUCTION') return event.value.adHocSubProcessInstanceKey;
  if (event.valueType === 'SIGNAL_SUBSCRIPTION') return event.value.catchEventInstanceKey;
  return 'processInstanceKey' in event.value ? event.value.processInstanceKey : NO_KEY;
}

function precedesActivation(event: AnyRecord): boolean {
  if (event.valueType === 'VARIABLE') return event.intent === 'CREATED';
  return event.valueType === 'PROCESS_INSTANCE_CREATION';
}
