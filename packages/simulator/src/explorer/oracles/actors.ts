/**
 * Checks that `started by()`, `completed by()` and the headers of task listeners name the senders of the commands (spec 31 §11).
 */
import { type AnyRecord, type Key, MIGRATION_ACTION, type RecordOf, type ValueOf } from '@grevy/protocol';
import { ACTORS_VARIABLE, COMPLETER_VARIABLE } from '../models/names.js';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

type Person = string | null;
type Headers = Readonly<Record<string, string | undefined>>;

const STARTING = /^(MESSAGE|MESSAGE_CORRELATION|SIGNAL|CONDITIONAL_EVALUATION|TIMER)$/;
const THROWING = /THROW_EVENT|END_EVENT|SEND_TASK/;

interface Completion {
  /** The task's element instance, and the scopes around it. */
  readonly scopeKeys: readonly Key[];
  readonly elementId: string;
  readonly person: Person;
}

export function actorsOracle(product: Product): Oracle {
  return {
    inspect() {
      for (const id of product.partitionIds)
        checkActors(product.records.filter(({ partitionId }) => partitionId === id));
    },
  };
}

/** Checks the actors in the records of one partition. */
export function checkActors(records: readonly AnyRecord[]): void {
  const check = new ActorCheck(records);
  for (const record of records) if (record.recordType === 'EVENT') check.read(record);
}

class ActorCheck {
  readonly #records: ReadonlyMap<number, AnyRecord>;
  readonly #starters = new Map<Key, Person>();
  readonly #elements = new Map<Key, ValueOf<'PROCESS_INSTANCE'>>();
  /** `#assignees`, `#actors` and `#completers` are keyed by the element instance key of a user task. */
  readonly #assignees = new Map<Key, string>();
  readonly #actors = new Map<Key, Person>();
  readonly #completers = new Map<Key, Person>();
  readonly #completions: Completion[] = [];
  /**
   * The migrated process instances for which `completed by()` is not checked. The migration may have changed the IDs of their
   * tasks, or the old version may not have recorded who completed a task.
   */
  readonly #unjudged = new Set<Key>();
  #lastElementEvent: RecordOf<'PROCESS_INSTANCE'> | undefined;

  constructor(records: readonly AnyRecord[]) {
    this.#records = new Map(records.map((record) => [record.position, record]));
    this.#findStarters(records.filter(({ recordType }) => recordType === 'EVENT'));
  }

  /**
   * Determines which user started each process instance. That is normally the sender of the command. Once a throw event has run
   * in a record batch, later instances of that batch count as started by a process, not by a user.
   */
  #findStarters(events: readonly AnyRecord[]): void {
    const publishers = new Map<Key, Person>();
    const batchesWithThrows = new Set<number>();
    for (const event of events) {
      const { valueType, intent, key, value, sourceRecordPosition } = event;
      const caller =
        STARTING.test(this.#commandOf(event)?.valueType ?? '') && !batchesWithThrows.has(sourceRecordPosition)
          ? this.#personBehind(event)
          : null;
      if (
        valueType === 'PROCESS_INSTANCE' &&
        THROWING.test(value.bpmnElementType) &&
        intent === 'ELEMENT_ACTIVATING'
      )
        batchesWithThrows.add(sourceRecordPosition);
      else if (valueType === 'MESSAGE' && intent === 'PUBLISHED')
        publishers.set(key, value.inbound.fingerprints.length === 0 ? caller : null);
      else if (valueType === 'PROCESS_INSTANCE_CREATION')
        this.#starters.set(value.processInstanceKey, this.#personBehind(event));
      else if (valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION' && intent === 'CORRELATED')
        this.#starters.set(value.processInstanceKey, publishers.get(value.messageKey) ?? null);
      else if (
        valueType === 'PROCESS_EVENT' &&
        value.scopeKey === value.processDefinitionKey &&
        !this.#starters.has(value.processInstanceKey)
      )
        this.#starters.set(value.processInstanceKey, caller);
    }
  }

  read(event: AnyRecord): void {
    if (event.valueType === 'PROCESS_INSTANCE') {
      this.#elements.set(event.key, event.value);
      this.#lastElementEvent = event;
    } else if (event.valueType === 'PROCESS_INSTANCE_MIGRATION') this.#readMigration(event);
    else if (event.valueType === 'USER_TASK') this.#readTask(event);
    else if (event.valueType === 'JOB') this.#readJob(event);
    else if (event.valueType === 'VARIABLE') this.#checkVariable(event);
  }

  #readMigration(event: RecordOf<'PROCESS_INSTANCE_MIGRATION'>): void {
    if (event.intent !== 'MIGRATED') return;
    const { processInstanceKey, mappingInstructions } = event.value;
    const renames = mappingInstructions.some((each) => each.sourceElementId !== each.targetElementId);
    if (renames || this.#commandOf(event)?.sender === undefined) this.#unjudged.add(processInstanceKey);
  }

  #readTask(event: RecordOf<'USER_TASK'>): void {
    const { intent, key, value } = event;
    const { elementInstanceKey } = value;
    if (intent === 'ASSIGNED' || intent === 'UPDATED')
      this.#assignees.set(elementInstanceKey, value.assignee);
    if (intent === 'COMPLETING')
      this.#completers.set(elementInstanceKey, this.#completer(event, value.assignee));
    if (intent === 'COMPLETED') this.#complete(value, this.#completers.get(elementInstanceKey) ?? null);
    const isOwnCommand = this.#commandOf(event)?.key === key;
    // A change by a migration comes from the model, and has no actor.
    if (value.action === MIGRATION_ACTION) return void this.#actors.set(elementInstanceKey, null);
    // An update that changes the assignee continues as an assignment, with the same action and actor.
    const continuesUpdate = intent === 'ASSIGNING' && value.action !== '' && !isOwnCommand;
    if (!intent.endsWith('ING') || continuesUpdate) return;
    // There is no actor when the engine itself creates or cancels a task, or assigns it to the assignee from the model.
    const isRequested = intent === 'UPDATING' || (intent !== 'CANCELING' && isOwnCommand);
    this.#actors.set(elementInstanceKey, isRequested ? this.#personBehind(event) : null);
  }

  #readJob(event: RecordOf<'JOB'>): void {
    const { intent, value } = event;
    const headers = JSON.parse(value.customHeaders) as Headers;
    if (intent === 'COMPLETED' && value.type === 'io.camunda.zeebe:userTask') {
      const assignee = this.#assignees.get(value.elementInstanceKey) ?? headers['io.camunda.zeebe:assignee'];
      this.#complete(value, this.#completer(event, assignee ?? ''));
    }
    if (intent !== 'CREATED' || value.jobKind !== 'TASK_LISTENER') return;
    const actor = this.#actors.get(value.elementInstanceKey) ?? null;
    compare('the actor of a listener', event, headers['io.grevy:actor'] ?? null, actor);
    const starter = this.#starterOf(value.processInstanceKey);
    compare('the starter of a listener', event, headers['io.grevy:startedBy'] ?? null, starter);
  }

  #checkVariable(event: RecordOf<'VARIABLE'>): void {
    const { name, value, scopeKey, processInstanceKey } = event.value;
    const isJudged = !this.#unjudged.has(processInstanceKey);
    const last = this.#lastElementEvent;
    if (event.intent === 'MIGRATED' || last?.sourceRecordPosition !== event.sourceRecordPosition) return;
    if (name === ACTORS_VARIABLE && last.intent === 'ELEMENT_ACTIVATING' && last.key === scopeKey) {
      if (last.value.bpmnElementType === 'PROCESS') return;
      const [starter, completers] = JSON.parse(value) as readonly [Person, readonly [string, Person][]];
      compare('started by()', event, starter, this.#starterOf(processInstanceKey));
      for (const [elementId, person] of isJudged ? completers : [])
        compare('completed by(id)', event, person, this.#lastCompleter(scopeKey, elementId));
    }
    const isOutputOfTask = last.intent === 'ELEMENT_COMPLETING' && last.value.bpmnElementType === 'USER_TASK';
    if (name === COMPLETER_VARIABLE && isOutputOfTask && isJudged) {
      const expected = this.#lastCompleter(last.key, last.value.elementId);
      compare('completed by()', event, JSON.parse(value) as Person, expected);
    }
  }

  #complete({ elementInstanceKey, elementId }: ValueOf<'JOB' | 'USER_TASK'>, person: Person): void {
    this.#completions.push({ scopeKeys: this.#scopesOf(elementInstanceKey), elementId, person });
  }

  #lastCompleter(key: Key, elementId: string): Person {
    const ofTask = this.#completions.filter((each) => each.elementId === elementId);
    const byScope = this.#scopesOf(key).map((scope) =>
      ofTask.findLast(({ scopeKeys }) => scopeKeys.includes(scope)),
    );
    return byScope.find((completion) => completion !== undefined)?.person ?? null;
  }

  #scopesOf(key: Key): readonly Key[] {
    const element = this.#elements.get(key);
    return element === undefined ? [] : [key, ...this.#scopesOf(element.flowScopeKey)];
  }

  #starterOf(key: Key): Person {
    const parentKey = this.#elements.get(key)?.parentProcessInstanceKey;
    if (parentKey !== undefined && parentKey > 0) return this.#starterOf(parentKey);
    return this.#starters.get(key) ?? null;
  }

  #completer(event: AnyRecord, assignee: string): Person {
    return this.#commandOf(event)?.sender === undefined ? assignee || null : this.#personBehind(event);
  }

  #personBehind(event: AnyRecord): Person {
    const sender = this.#commandOf(event)?.sender;
    return sender?.kind === 'user' ? sender.name : null;
  }

  #commandOf({ sourceRecordPosition }: AnyRecord): AnyRecord | undefined {
    return this.#records.get(sourceRecordPosition);
  }
}

function compare(subject: string, { position }: AnyRecord, found: Person, expected: Person): void {
  if (found === expected) return;
  throw new Violation(
    `actors: ${subject} is the sender of the command`,
    `the record at ${position} has ${found ?? 'nobody'} instead of ${expected ?? 'nobody'}`,
  );
}
