/**
 * Makes the tables say what the engine's state says, where records are missing: what runs and is unknown gets its rows,
 * and what ended unseen is ended. Nobody knows how or when it ended, so it is terminated now and marked
 * with `isOutcomeUnknown`.
 *
 * Invariant: it may be interrupted and begun again, since everything is set and nothing is added.
 */
import { makeKey, MAX_KEY_COUNTER, type IntentOf, type ValueType } from '@grevy/protocol';
import { applyIncident, countAround } from '../entities/incidents/projection.js';
import { applyJob, elementIdOf } from '../entities/jobs/projection.js';
import { textOf } from '../entities/sequence-flows/joins.js';
import { changeElement, changeInstance } from '../entities/process-instances/counters.js';
import { elementOf, instanceOf } from '../entities/process-instances/projection.js';
import type { Projection } from '../projection/projection.js';
import {
  applyConditionalSubscription,
  applyMessageStartEventSubscription,
  applyProcessMessageSubscription,
  applySignalSubscription,
  applyTimer,
} from '../entities/message-subscriptions/projection.js';
import type { ProjectedEvent } from '../projection/projected-event.js';
import { applyVariable } from '../entities/variables/projection.js';
import { MAX_UNWRITTEN_ROWS } from '../limits.js';
import { attributeColumns, applyUserTask, followJob } from '../entities/user-tasks/projection.js';
import {
  JobPhase,
  JOB_STATES,
  SUBSCRIPTION_STATES,
  TERMINATED,
  USER_TASK_STATES,
} from '../storage/states.js';
import type { Entity, RunningElement, RunningJob, RunningState } from './running-state.js';

const RESOLVED = 1;

/** @param nowMs the end of what ended unseen, and the beginning of what has none */
export function restoreRunning(projection: Projection, running: RunningState, nowMs: number): void {
  new Restoring(projection, running, nowMs).run();
}

class Restoring {
  readonly #tables;

  constructor(
    private readonly projection: Projection,
    private readonly running: RunningState,
    private readonly nowMs: number,
  ) {
    this.#tables = projection.tables;
  }

  run(): void {
    // Its counts begin at zero, and every incident that there is counts again.
    this.#restoreElements();
    this.#restoreIncidents();
    this.#restoreUserTasks(this.#restoreJobs());
    for (const variable of this.running.variables) this.#restoreVariable(variable);
    this.#restoreSubscriptions();
  }

  #restoreElements(): void {
    const { processInstances, elementInstances, statements } = this.#tables;
    const living = new Set<number>();
    for (const element of this.running.elements) {
      living.add(element.key);
      this.#restoreElement(element);
      this.#writeSometimes();
    }
    const ended = {
      state: TERMINATED,
      endedMs: this.nowMs,
      until: this.running.position,
      incidents: 0,
      tokens: null,
    };
    for (const key of this.#gone('elementInstances', 'state = 0', living)) {
      const row = elementInstances.find(key);
      if (row !== undefined) changeElement(this.#tables, row, { ...ended, incident: null });
      statements.add('UPDATE elementInstances SET isOutcomeUnknown = 1 WHERE key = ?', key);
    }
    for (const key of this.#gone('processInstances', 'state = 0', living)) {
      const row = processInstances.find(key);
      if (row !== undefined) changeInstance(this.#tables, row, ended);
      statements.add('UPDATE processInstances SET isOutcomeUnknown = 1 WHERE key = ?', key);
    }
  }

  #restoreElement(element: RunningElement): void {
    const { elements, processInstances, elementInstances } = this.#tables;
    const { value, startedMs, cardinality, waitingTokens } = element;
    const event = this.#eventOf<'PROCESS_INSTANCE'>(element, 'ELEMENT_ACTIVATED');
    const flows = waitingTokens.map(
      ({ sequenceFlowId, count }) =>
        [elements.idOf(value.processDefinitionKey, sequenceFlowId), count] as const,
    );
    const tokens = textOf(new Map(flows));
    if (value.bpmnElementType === 'PROCESS') {
      const row = instanceOf(this.#tables, event);
      changeInstance(this.#tables, row, { incidents: 0, tokens });
      if (row.startedMs === 0) {
        changeInstance(this.#tables, row, { startedMs });
        // Only a whole row is written with its start.
        processInstances.put(row);
      }
    } else {
      const row = elementOf(this.#tables, event);
      changeElement(this.#tables, row, { incidents: 0, incident: null, cardinality, tokens });
      if (row.startedMs === 0) elementInstances.put(Object.assign(row, { startedMs }));
    }
  }

  #restoreIncidents(): void {
    const { incidents, elementInstances } = this.#tables;
    const living = new Set<number>();
    for (const incident of this.running.incidents) {
      const { key, value, createdMs } = incident;
      living.add(key);
      if (incidents.find(key) === undefined) {
        applyIncident(this.#tables, this.#eventOf(incident, 'CREATED', createdMs || this.nowMs));
      } else {
        countAround(this.#tables, value.elementInstanceKey, value.processInstanceKey, 1);
        const element = elementInstances.find(value.elementInstanceKey);
        if (element !== undefined) elementInstances.change(element, { incident: key });
      }
      this.#writeSometimes();
    }
    for (const key of this.#gone('incidents', 'state = 0', living)) {
      const row = incidents.find(key);
      if (row !== undefined) incidents.change(row, { state: RESOLVED, until: this.running.position });
    }
  }

  /** @returns the keys of the jobs that live */
  #restoreJobs(): ReadonlySet<number> {
    const { jobs } = this.#tables;
    const living = new Set<number>();
    for (const job of this.running.jobs) {
      living.add(job.key);
      this.#restoreJob(job);
      this.#writeSometimes();
    }
    const ended = { phase: JobPhase.ENDED, state: JOB_STATES.indexOf('CANCELED'), endedMs: this.nowMs };
    for (const key of this.#gone('jobs', 'phase < 4', living)) {
      const row = jobs.find(key);
      if (row !== undefined) jobs.change(row, ended);
    }
    return living;
  }

  #restoreUserTasks(livingJobs: ReadonlySet<number>): void {
    const { userTasks } = this.#tables;
    const living = new Set(livingJobs);
    for (const task of this.running.userTasks) {
      living.add(task.key);
      // This event sets every column.
      if (task.state !== 'CREATING') applyUserTask(this.#tables, this.#eventOf(task, 'MIGRATED'));
      applyUserTask(this.#tables, this.#eventOf(task, task.state));
      this.#writeSometimes();
    }
    const ended = { state: USER_TASK_STATES.indexOf('CANCELED'), endedMs: this.nowMs };
    for (const key of this.#gone('userTasks', 'endedMs IS NULL', living)) {
      const row = userTasks.find(key);
      if (row !== undefined) userTasks.change(row, ended);
    }
  }

  #restoreJob(job: RunningJob): void {
    const { elements, jobs, userTasks } = this.#tables;
    const { value, phase, createdMs } = job;
    if (jobs.find(job.key) === undefined) {
      applyJob(this.#tables, this.#eventOf(job, 'CREATED', createdMs || this.nowMs));
    }
    const row = jobs.find(job.key);
    if (row === undefined) return;
    // Its element may have been unknown when an event of the job came.
    const element = elements.idOf(value.processDefinitionKey, elementIdOf(this.#tables, value));
    if (row.element !== element) jobs.put(Object.assign(row, { element }));
    jobs.change(row, {
      phase: JobPhase[phase],
      retries: value.retries,
      worker: value.worker,
      deadlineMs: phase === 'ACTIVATED' ? value.deadline : null,
      retryMs: phase === 'BACKING_OFF' ? value.recurringTime : null,
      errorMessage: value.errorMessage === '' ? null : value.errorMessage,
    });
    followJob(this.#tables, row, value);
    const task = job.taskAttributes && userTasks.find(job.key);
    if (task && job.taskAttributes) userTasks.change(task, attributeColumns(job.taskAttributes));
  }

  #restoreVariable(variable: Entity<'VARIABLE'>): void {
    const known = this.#tables.variables.find(variable.key);
    const { value } = variable.value;
    if (known?.value !== value) {
      applyVariable(this.#tables, this.#eventOf(variable, known === undefined ? 'CREATED' : 'UPDATED'));
    }
    this.#writeSometimes();
  }

  #restoreSubscriptions(): void {
    const tables = this.#tables;
    const { timers, signalSubscriptions, messageSubscriptions, messageStartEventSubscriptions } =
      this.running;
    const living = new Set<number>();
    const each = <V extends ValueType>(entities: Iterable<Entity<V>>, apply: (entity: Entity<V>) => void) => {
      for (const entity of entities) {
        living.add(entity.key);
        apply(entity);
        this.#writeSometimes();
      }
    };
    each(timers, (entity) => applyTimer(tables, this.#eventOf(entity, 'CREATED')));
    each(signalSubscriptions, (entity) => applySignalSubscription(tables, this.#eventOf(entity, 'CREATED')));
    each(this.running.conditionalSubscriptions, (entity) =>
      applyConditionalSubscription(tables, this.#eventOf(entity, 'CREATED')),
    );
    const isOpen = (key: number) => tables.messageSubscriptions.find(key)?.isOpen === 1;
    each(messageSubscriptions, (entity) => {
      if (!isOpen(entity.key)) applyProcessMessageSubscription(tables, this.#eventOf(entity, 'CREATED'));
    });
    each(messageStartEventSubscriptions, (entity) => {
      if (!isOpen(entity.key)) applyMessageStartEventSubscription(tables, this.#eventOf(entity, 'CREATED'));
    });
    for (const key of this.#gone('timers', '1', living)) tables.timers.remove(key);
    for (const key of this.#gone('signalSubscriptions', '1', living)) tables.signalSubscriptions.remove(key);
    for (const key of this.#gone('conditionalSubscriptions', '1', living))
      tables.conditionalSubscriptions.remove(key);
    const deleted = { state: SUBSCRIPTION_STATES.indexOf('DELETED'), isOpen: 0, updatedMs: this.nowMs };
    for (const key of this.#gone('messageSubscriptions', 'isOpen = 1', living)) {
      const row = tables.messageSubscriptions.find(key);
      if (row !== undefined) tables.messageSubscriptions.change(row, deleted);
    }
  }

  /** Keys of rows that are open and should not be. */
  #gone(table: string, isOpen: string, living: ReadonlySet<number>): readonly number[] {
    this.projection.write();
    const { partitionId } = this.projection;
    return this.#tables.database
      .prepare(`SELECT key FROM ${table} WHERE ${isOpen} AND key BETWEEN ? AND ?`)
      .all(makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER))
      .map(({ key }) => Number(key))
      .filter((key) => !living.has(key));
  }

  #writeSometimes(): void {
    if (this.projection.unwritten >= MAX_UNWRITTEN_ROWS) this.projection.write();
  }

  /** The event that would have told of it. */
  #eventOf<V extends ValueType>(
    { key, value }: Entity<V>,
    intent: IntentOf<V>,
    timestamp = this.nowMs,
  ): ProjectedEvent<V> {
    return {
      key,
      value,
      intent,
      timestamp,
      position: this.running.position,
      partitionId: this.projection.partitionId,
    };
  }
}
