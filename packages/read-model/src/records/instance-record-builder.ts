/**
 * Rebuilds the records of one process instance from its history: the elements that it ran, and the input that it got from outside.
 */
import { BPMN_ELEMENT_TYPES, counterOfKey, ERROR_TYPES, JOB_KINDS, type Key, NO_KEY } from '@grevy/protocol';
import type { CommandRow } from '../entities/commands/row.js';
import type { CorrelationRow } from '../entities/correlated-message-subscriptions/row.js';
import type { ElementInstanceRow } from '../entities/element-instances/row.js';
import type { IncidentRow } from '../entities/incidents/row.js';
import { JOB_STATES, type JobFailureRow, type JobRow, type UncaughtErrorRow } from '../entities/jobs/row.js';
import type { BusinessIdAssignmentRow, ProcessInstanceRow } from '../entities/process-instances/row.js';
import { USER_TASK_STATES, type UserTaskRow } from '../entities/user-tasks/row.js';
import type { Database } from '../storage/sqlite.js';
import { COMPLETED, TERMINATED } from '../storage/states.js';
import type { AwaitedEvent } from './awaited-events.js';
import { Order, type RecordList } from './record-list.js';
import { VariableWrites } from './variable-writes.js';

const SECOND_MS = 1_000;

/**
 * The error type of a secret that cannot be resolved. A gateway raises such an incident, so it does not occur when a test replays
 * the instance.
 */
const SECRET_ERROR = ERROR_TYPES.indexOf('SECRET_RESOLUTION_ERROR');

export interface InstanceProcess {
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processDefinitionKey: Key;
}

interface RunElement {
  readonly key: Key;
  readonly scope: Key;
  readonly elementId: string;
  readonly type: string;
  readonly state: number;
  readonly startedMs: number;
  readonly since: number;
  /** The end time. This field and `until` are 0 while the element instance is active. */
  readonly endedMs: number;
  readonly until: number;
}

/** A job or a user task with the positions at which its element instance began and ended. */
type Work<Row> = Row & Pick<ElementInstanceRow, 'since' | 'until'> & { readonly elementId: string };
type JobWork = Work<JobRow> & { readonly jobType: string };
type SentCommand = Pick<CommandRow, 'position' | 'sentMs'>;

export class InstanceRecordBuilder {
  readonly #key: Key;
  readonly #place;
  readonly #elements: readonly RunElement[];
  readonly #values: VariableWrites;
  #gap: string | undefined;

  constructor(
    private readonly database: Database,
    private readonly list: RecordList,
    private readonly instance: ProcessInstanceRow,
    process: InstanceProcess,
    private readonly awaited: ReadonlyMap<string, AwaitedEvent>,
  ) {
    this.#key = instance.key as Key;
    this.#place = { ...process, processInstanceKey: this.#key };
    this.#values = new VariableWrites(database, this.#key);
    this.#elements = this.#rows<
      Pick<ElementInstanceRow, 'type' | 'state' | 'startedMs' | 'since' | 'endedMs' | 'until'> &
        Pick<RunElement, 'key' | 'scope' | 'elementId'>
    >(
      `SELECT i.key, coalesce(scope, instance) AS scope, elementId, i.type, state, startedMs, since, endedMs, until
       FROM elementInstances i JOIN elements e ON e.id = i.element WHERE instance = ? ORDER BY i.key`,
    ).map((row) => ({
      ...row,
      type: BPMN_ELEMENT_TYPES[row.type] ?? 'UNSPECIFIED',
      endedMs: row.endedMs ?? 0,
      until: row.until ?? 0,
    }));
  }

  /** The reason why the instance's history is not enough to generate a replay test, or undefined if it is enough. */
  get gap(): string | undefined {
    return this.#gap ?? this.#values.gap;
  }

  /**
   * Adds the records of the instance.
   * @param isRoot whether the records show the instance as started from outside, and not as called by another instance
   */
  addRecords(isRoot: boolean): void {
    const { since } = this.#times;
    const isTrimmed = this.#rows('SELECT 1 FROM trimmedInstances WHERE instance = ?').length > 0;
    if (since === 0 || isTrimmed) this.#gap = 'It began before the history that is kept.';
    if (this.#rows('SELECT 1 FROM instanceRestarts WHERE instance = ? AND point > 0').length > 0)
      this.#gap ??= 'It went on where a canceled instance stood, which a test cannot repeat.';
    const source = isRoot ? this.#addStart() : undefined;
    this.#addLife(isRoot, source);
    this.#addElements();
    if (this.#elements.some(({ type }) => type === 'AD_HOC_SUB_PROCESS')) {
      this.#gap ??=
        'It has run an ad-hoc sub-process, and the history does not record who activated its elements.';
    }
    if (
      this.#rows(
        "SELECT 1 FROM commands WHERE instance = ? AND valueType = 'TIMER' AND rejectionType IS NULL",
      ).length > 0
    ) {
      this.#gap ??= 'Somebody has fired or rescheduled one of its timers, which a test cannot repeat.';
    }
    this.#addAssignment();
    this.#addMessages();
    this.#addJobs();
    this.#addIncidents();
    for (const { scope, at, timestamp, variables } of this.#values.ofClients()) {
      const updateSemantics = scope === this.#key ? 'PROPAGATE' : 'LOCAL';
      const value = { scopeKey: scope as Key, updateSemantics, variables } as const;
      this.list.add({ at, timestamp, valueType: 'VARIABLE_DOCUMENT', intent: 'UPDATED', value });
    }
  }

  get #times() {
    const { since, startedMs, until, endedMs, state } = this.instance;
    return { since, startedMs, until: until ?? 0, endedMs: endedMs ?? 0, state };
  }

  get #assignment(): BusinessIdAssignmentRow | undefined {
    return this.#rows<BusinessIdAssignmentRow>('SELECT * FROM businessIdAssignments WHERE instance = ?')[0];
  }

  get #businessIdAtStart(): string {
    return this.#assignment === undefined ? (this.instance.businessId ?? '') : '';
  }

  #addAssignment(): void {
    const assignment = this.#assignment;
    if (assignment === undefined) return;
    const value = { ...this.#place, businessId: this.instance.businessId ?? '' };
    const draft = { at: assignment.since, timestamp: assignment.assignedMs };
    this.list.add({ ...draft, valueType: 'PROCESS_INSTANCE_BUSINESS_ID', intent: 'ASSIGNED', value });
  }

  /**
   * Adds the log records with which the process instance started. If a command such as a signal broadcast started it, that
   * command is returned, because it may have affected other instances too.
   */
  #addStart(): object | undefined {
    const { since: at, startedMs: timestamp } = this.#times;
    const [first] = this.#elements;
    const event = first?.type === 'START_EVENT' ? this.awaited.get(first.elementId) : undefined;
    const cause = { at, order: Order.CAUSE, timestamp };
    if (event?.kind === 'timer') {
      this.#gap ??= 'A timer has started it, and the history does not record since when that ran.';
      return undefined;
    }
    if (event?.kind === 'condition') {
      this.#gap ??= 'A conditional start event has started it, and history does not keep that evaluation.';
      return undefined;
    }
    if (event?.kind === 'signal') {
      const { signalName } = event;
      const variables = this.#values.ofEvent('SIGNAL', signalName, 0);
      const signal = { valueType: 'SIGNAL', value: { signalName, variables } } as const;
      const source = this.list.add({ ...cause, ...signal, recordType: 'COMMAND', intent: 'BROADCAST' });
      this.list.add({ ...cause, ...signal, intent: 'BROADCASTED', source });
      return source;
    }
    const isByMessage = this.#rows(
      'SELECT 1 FROM correlations WHERE instance = ? AND elementInstance IS NULL',
    );
    if (isByMessage.length > 0) return undefined;
    const startInstructions =
      first === undefined || first.type === 'START_EVENT' ? [] : [{ elementId: first.elementId }];
    const businessId = this.#businessIdAtStart;
    const value = { ...this.#place, variables: this.#values.atStart(at), startInstructions, businessId };
    this.list.add({ ...cause, valueType: 'PROCESS_INSTANCE_CREATION', intent: 'CREATED', value });
    return undefined;
  }

  #addLife(isRoot: boolean, source: object | undefined): void {
    const { since, startedMs, until, endedMs, state } = this.#times;
    const { parent, parentElement } = this.instance;
    const value = {
      ...this.#place,
      elementId: this.#place.bpmnProcessId,
      bpmnElementType: 'PROCESS',
      parentProcessInstanceKey: isRoot ? NO_KEY : ((parent ?? NO_KEY) as Key),
      parentElementInstanceKey: isRoot ? NO_KEY : ((parentElement ?? NO_KEY) as Key),
    } as const;
    const life = { key: this.#key, valueType: 'PROCESS_INSTANCE', value } as const;
    this.list.add({
      ...life,
      at: since,
      timestamp: startedMs,
      intent: 'ELEMENT_ACTIVATING',
      ...(source && { source }),
    });
    const cancelled = this.#rows<SentCommand>(
      "SELECT position, sentMs FROM commands WHERE instance = ? AND valueType = 'PROCESS_INSTANCE' AND result = 1",
    );
    for (const { position, sentMs } of cancelled) {
      const command = { at: position, timestamp: sentMs, recordType: 'COMMAND' } as const;
      this.list.add({ ...life, ...command, intent: 'CANCEL' });
    }
    if (state === COMPLETED)
      this.list.add({ ...life, at: until, timestamp: endedMs, intent: 'ELEMENT_COMPLETED' });
    if (state === TERMINATED)
      this.list.add({ ...life, at: until, timestamp: endedMs, intent: 'ELEMENT_TERMINATED' });
  }

  #addElements(): void {
    for (const element of this.#elements) {
      const { key, elementId, scope, type, since, startedMs, until, endedMs, state } = element;
      const value = { ...this.#place, elementId, flowScopeKey: scope, bpmnElementType: type as 'PROCESS' };
      const life = { key, valueType: 'PROCESS_INSTANCE', value } as const;
      this.list.add({ ...life, at: since, timestamp: startedMs, intent: 'ELEMENT_ACTIVATING' });
      if (state === COMPLETED)
        this.list.add({ ...life, at: until, timestamp: endedMs, intent: 'ELEMENT_COMPLETED' });
      if (state === TERMINATED)
        this.list.add({ ...life, at: until, timestamp: endedMs, intent: 'ELEMENT_TERMINATED' });
    }
    // The BPMN events are visited from last to first. Each signal takes all later variable writes that are still unclaimed as its
    // payload. In forward order, an earlier signal would take the payload of a later one.
    for (const element of [...this.#elements].reverse()) {
      const event = this.awaited.get(element.elementId);
      // A conditional event needs no record, because it follows from the variables.
      if (event !== undefined && event.kind !== 'condition') this.#addEvent(element, event);
    }
  }

  #addEvent(element: RunElement, event: AwaitedEvent): void {
    const wait = this.#waitOf(element, event);
    if (wait === undefined) return;
    const { host, fromMs, from, toMs, to } = wait;
    const created = { at: from, order: Order.FOLLOWING, timestamp: fromMs } as const;
    const happened = { at: to, order: Order.CAUSE, timestamp: toMs } as const;
    if (event.kind === 'timer') {
      const waitedMs = Math.floor((toMs - fromMs) / SECOND_MS) * SECOND_MS;
      const dueDate = event.isDate || waitedMs === 0 ? toMs : fromMs + waitedMs;
      const value = {
        ...this.#place,
        elementInstanceKey: host,
        dueDate,
        targetElementId: element.elementId,
        repetitions: 1,
      };
      const timer = { key: element.key, valueType: 'TIMER', value } as const;
      this.list.add({ ...timer, ...created, intent: 'CREATED' });
      this.list.add({ ...timer, ...happened, intent: 'TRIGGERED' });
    } else {
      const { signalName } = event;
      const value = { signalName, catchEventInstanceKey: host, catchEventId: element.elementId };
      this.list.add({ ...created, valueType: 'SIGNAL_SUBSCRIPTION', intent: 'CREATED', value });
      const variables = this.#values.ofEvent('SIGNAL', signalName, from);
      this.list.add({
        ...happened,
        valueType: 'SIGNAL',
        intent: 'BROADCASTED',
        value: { signalName, variables },
      });
    }
  }

  /**
   * Returns the time span in which an event was awaited, and the element instance that waited. It is undefined if the event has
   * not occurred.
   */
  #waitOf(element: RunElement, { waitsAt }: AwaitedEvent) {
    const { key, scope, since, startedMs } = element;
    const from = (host: RunElement) => ({ host: host.key, from: host.since, fromMs: host.startedMs });
    if (element.type === 'START_EVENT') {
      // This start event belongs to an event sub-process, which waits in the scope around it.
      const process = this.#elements.find((each) => each.key === scope);
      if (process === undefined) return undefined;
      const around = this.#elements.find((each) => each.key === process.scope);
      const { since: first, startedMs: firstMs } = this.#times;
      const wait = around === undefined ? { host: this.#key, from: first, fromMs: firstMs } : from(around);
      return { ...wait, to: process.since, toMs: process.startedMs };
    }
    if (waitsAt !== undefined) {
      const host = this.#elements.findLast(
        (each) => each.scope === scope && each.since < since && each.elementId === waitsAt,
      );
      return host && { ...from(host), to: Math.min(since, host.until || since), toMs: startedMs };
    }
    if (element.state !== COMPLETED) return undefined;
    return { host: key, from: since, fromMs: startedMs, to: element.until, toMs: element.endedMs };
  }

  #addMessages(): void {
    const rows = this.#rows<CorrelationRow>(
      'SELECT * FROM correlations WHERE instance = ? ORDER BY key DESC',
    );
    for (const row of rows) {
      const { messageName } = row;
      const at = counterOfKey(row.key as Key);
      const value = {
        ...this.#place,
        messageName,
        messageKey: row.message as Key,
        correlationKey: row.correlationKey ?? '',
        variables: this.#values.ofEvent('MESSAGE', messageName, at),
      };
      const draft = { at, timestamp: row.correlatedMs, intent: 'CORRELATED' } as const;
      const { elementId } = row;
      if (row.elementInstance === null) {
        const start = { ...value, startEventId: elementId, businessId: this.#businessIdAtStart };
        this.list.add({ ...draft, valueType: 'MESSAGE_START_EVENT_SUBSCRIPTION', value: start });
      } else {
        const waiting = { ...value, elementId, elementInstanceKey: row.elementInstance as Key };
        this.list.add({ ...draft, valueType: 'PROCESS_MESSAGE_SUBSCRIPTION', value: waiting });
      }
    }
  }

  #addJobs(): void {
    const jobs = this.#rows<JobWork>(
      `SELECT j.*, n.name AS jobType, i.since, i.until, elementId FROM jobs j JOIN names n ON n.id = j.type
       JOIN elementInstances i ON i.key = j.elementInstance JOIN elements e ON e.id = i.element
       WHERE j.instance = ? ORDER BY j.key`,
    );
    for (const row of jobs) this.#addJob(row);
    this.#addUserTasks();
    const taskListener = JOB_KINDS.indexOf('TASK_LISTENER');
    if (jobs.some(({ kind }) => kind === taskListener)) {
      this.#gap ??= 'It has run task listeners, and the history does not record what they decided.';
    }
    const listener = JOB_KINDS.indexOf('EXECUTION_LISTENER');
    if (this.#rows(`SELECT 1 FROM jobs WHERE instance = ? AND kind = ${listener} LIMIT 1`).length > 0) {
      this.#gap ??=
        'It has run execution listeners, and the history does not record in which order they and other steps came.';
    }
  }

  /** Adds the native user tasks. Assignments and updates do not move a token, so they are left out. */
  #addUserTasks(): void {
    const tasks = this.#rows<Work<UserTaskRow>>(
      `SELECT t.*, i.since, i.until, elementId FROM userTasks t
       JOIN elementInstances i ON i.key = t.elementInstance JOIN elements e ON e.id = i.element
       WHERE t.instance = ? AND NOT EXISTS (SELECT 1 FROM jobs j WHERE j.key = t.key) ORDER BY t.key`,
    );
    for (const row of tasks) {
      const task = { key: row.key as Key, valueType: 'USER_TASK' } as const;
      const elementInstanceKey = row.elementInstance as Key;
      const value = { ...this.#place, elementId: row.elementId, elementInstanceKey };
      const created = {
        at: row.since,
        order: Order.FOLLOWING,
        timestamp: row.createdMs,
      };
      this.list.add({ ...task, ...created, intent: 'CREATED', value });
      if (row.endedMs === null) continue;
      const timestamp = row.endedMs;
      const at = this.#endOfJob(elementInstanceKey, row.until, timestamp);
      const intent = USER_TASK_STATES[row.state] === 'COMPLETED' ? 'COMPLETING' : 'CANCELING';
      const variables = this.#values.ofJob(task.key);
      this.list.add({ ...task, at, order: Order.CAUSE, timestamp, intent, value: { ...value, variables } });
    }
  }

  #addJob(row: JobWork): void {
    const key = row.key as Key;
    const elementInstanceKey = row.elementInstance as Key;
    const { elementId } = row;
    const place = { ...this.#place, type: row.jobType, elementId, elementInstanceKey };
    const job = { key, valueType: 'JOB' } as const;
    const { since } = row;
    const timestamp = row.createdMs;
    this.list.add({ ...job, at: since, order: Order.FOLLOWING, timestamp, intent: 'CREATED', value: place });

    const failures = this.database
      .prepare<JobFailureRow>('SELECT * FROM jobFailures WHERE job = ? ORDER BY since')
      .all(key);
    for (const failure of failures) {
      const value = {
        ...place,
        retries: failure.retries,
        errorMessage: failure.message,
      };
      const draft = { at: failure.since, timestamp: failure.failedMs };
      this.list.add({ ...job, ...draft, intent: 'FAILED', value });
    }
    for (const error of this.database
      .prepare<UncaughtErrorRow>('SELECT * FROM uncaughtErrors WHERE job = ?')
      .all(key)) {
      const value = { ...place, errorCode: error.code, errorMessage: error.message };
      this.list.add({ ...job, at: error.since, timestamp: error.thrownMs, intent: 'ERROR_THROWN', value });
    }
    const updates = this.database
      .prepare<SentCommand>(
        "SELECT position, sentMs FROM commands WHERE instance = ? AND target = ? AND intent = 'UPDATE_RETRIES' AND result = 1",
      )
      .all(this.#key, key);
    for (const update of updates) {
      const at = update.position;
      // The history does not store how many retries an update has set. Derive the number from the job's next failure, which has
      // left one retry fewer.
      const next = failures.find((failure) => failure.since > at)?.retries;
      const retries = Math.max(1, next === undefined ? row.retries : next + 1);
      const draft = { at, timestamp: update.sentMs };
      this.list.add({ ...job, ...draft, intent: 'RETRIES_UPDATED', value: { ...place, retries } });
    }

    const state = JOB_STATES[row.state];
    if (row.endedMs === null) return;
    const variables = this.#values.ofJob(key);
    const ended = {
      ...job,
      at: this.#endOfJob(elementInstanceKey, row.until, row.endedMs),
      order: Order.CAUSE,
      timestamp: row.endedMs,
    };
    if (state === 'COMPLETED') {
      this.list.add({ ...ended, intent: 'COMPLETED', value: { ...place, variables } });
    } else if (state === 'ERROR_THROWN') {
      const errorCode = row.errorCode ?? '';
      const errorMessage = row.errorMessage ?? '';
      const value = { ...place, variables, errorCode, errorMessage };
      this.list.add({ ...ended, intent: 'ERROR_THROWN', value });
    } else if (state === 'CANCELED') this.list.add({ ...ended, intent: 'CANCELED', value: place });
  }

  /**
   * Returns the log position at which a job ended. This is normally where its element instance ended. If the element's output
   * mappings failed after the job, it is the position of that incident.
   */
  #endOfJob(elementInstance: number, until: number | null, endedMs: number): number {
    const incident = this.database
      .prepare<{ since: number | null }>(
        `SELECT min(since) AS since FROM incidents
         WHERE instance = ? AND elementInstance = ? AND job IS NULL AND createdMs >= ?`,
      )
      .get(this.#key, elementInstance, endedMs)?.since;
    return Math.min(until || Infinity, incident ?? Infinity, Number.MAX_SAFE_INTEGER);
  }

  #addIncidents(): void {
    const resolved = this.#rows<
      Pick<IncidentRow, 'key' | 'job' | 'elementInstance'> &
        SentCommand & { until: number; elementId: string }
    >(
      `SELECT x.key, x.job, x.elementInstance, x.until, e.elementId, c.position, c.sentMs
       FROM incidents x JOIN elements e ON e.id = x.element JOIN commands c ON c.instance = x.instance AND c.target = x.key
       WHERE x.instance = ? AND x.until IS NOT NULL AND c.valueType = 'INCIDENT' AND c.result = 1
         AND x.errorType <> ${SECRET_ERROR}`,
    );
    for (const row of resolved) {
      const value = {
        ...this.#place,
        elementId: row.elementId,
        elementInstanceKey: (row.elementInstance ?? NO_KEY) as Key,
        jobKey: (row.job ?? NO_KEY) as Key,
      };
      const incident = {
        key: row.key as Key,
        timestamp: row.sentMs,
        valueType: 'INCIDENT',
      } as const;
      const at = row.position;
      const source = this.list.add({ ...incident, at, recordType: 'COMMAND', intent: 'RESOLVE', value });
      this.list.add({ ...incident, at: row.until, intent: 'RESOLVED', value, source });
    }
    const changed = this.#rows(
      `SELECT 1 FROM commands WHERE instance = ? AND result = 1
       AND valueType IN ('PROCESS_INSTANCE_MODIFICATION', 'PROCESS_INSTANCE_MIGRATION') LIMIT 1`,
    );
    if (changed.length > 0) this.#gap ??= 'Somebody has moved its tokens or migrated it.';
  }

  #rows<Row>(sql: string): readonly Row[] {
    return this.database.prepare<Row>(sql).all(this.#key);
  }
}
