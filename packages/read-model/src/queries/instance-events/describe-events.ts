/** Reads what each event of a page is about, and who has caused it. */
import type { Actor, InstanceEvent } from '@grevy/api';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { ERROR_TYPES, JOB_KINDS } from '@grevy/protocol';
import type { CorrelationRow } from '../../entities/correlated-message-subscriptions/row.js';
import type { IncidentRow } from '../../entities/incidents/row.js';
import { JOB_STATES, type JobRow } from '../../entities/jobs/row.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import { COMPLETED, type UnknownOutcome } from '../../storage/states.js';
import { dateOf, keyTextOf } from '../result-rows.js';
import { AuditEntries } from './audit-entries.js';
import type { CallTree, TreeInstance } from './call-tree.js';
import type { EventFacts } from './event-facts.js';
import { placesOf } from './event-places.js';
import {
  cursorOf,
  EVENT_SOURCES,
  type EventRow,
  type EventSource,
  isType,
  lastEndEvent,
} from './event-rows.js';
import { type FoundVariable, variablesOf } from './event-variables.js';

export interface FoundEvent extends InstanceEvent {
  readonly variables: readonly FoundVariable[];
}

const FIRST_START_EVENT = `SELECT min(key) AS key FROM elementInstances
  WHERE instance = ? AND scope IS NULL AND ${isType('START_EVENT')}`;

/** The task and the job of each of the element instances `?2`, which are among those of the instances `?1`. */
const OF_ELEMENTS = `instance IN (SELECT value FROM json_each(?1)) AND +elementInstance IN (SELECT value FROM json_each(?2))`;
const WORK = `
  SELECT key, element, elementInstance, (SELECT assignee FROM userTasks WHERE key = jobs.key) AS assignee, worker, state, errorCode, errorMessage
  FROM jobs INDEXED BY jobsByInstance WHERE ${OF_ELEMENTS} AND kind = ${JOB_KINDS.indexOf('BPMN_ELEMENT')}
  UNION ALL SELECT key, element, elementInstance, assignee, '', NULL, NULL, NULL FROM userTasks INDEXED BY userTasksByInstance
  WHERE ${OF_ELEMENTS} AND NOT EXISTS (SELECT 1 FROM jobs WHERE key = userTasks.key) ORDER BY key`;

interface Work extends Pick<
  JobRow,
  'key' | 'element' | 'elementInstance' | 'worker' | 'errorCode' | 'errorMessage'
> {
  readonly assignee: string | null;
  /** Null for a native user task. */
  readonly state: number | null;
}

const FAILURES = 'SELECT count(*) FROM jobFailures WHERE job = ?1 AND since <= ?2';

/** @param rows the newest first, as in the result */
export function describeEvents(database: Database, tree: CallTree, rows: readonly EventRow[]): FoundEvent[] {
  const sources = new EventSources(database, tree, rows);
  const events = rows.flatMap((row) => {
    const [source, instance] = [EVENT_SOURCES[row.source], tree.instances.get(row.instance)];
    return source && instance ? { row, instance, facts: sources[source](row, instance) } : [];
  });
  const subjects = events.map(({ instance, facts }) => ({ instance, ...facts }));
  const places = placesOf(database, tree, subjects);
  const variables = variablesOf(database, subjects);
  return events.map(({ row, instance, facts }, index) => ({
    id: cursorOf(row),
    kind: facts.kind,
    date: row.ms === 0 ? null : dateOf(row.ms),
    processInstanceKey: keyTextOf(instance.key),
    processName: facts.process?.name ?? instance.name,
    version: facts.process?.version ?? null,
    element: places[index]?.element ?? null,
    scopes: places[index]?.scopes ?? [],
    actor: facts.actor ?? null,
    isBatchOperation: facts.isBatchOperation ?? false,
    assignee: facts.assignee ?? null,
    messageName: facts.messageName ?? null,
    signalName: variables[index]?.signalName ?? null,
    errorCode: facts.errorCode ?? null,
    text: facts.text || null,
    failures: facts.failures || null,
    variables: variables[index]?.listed ?? [],
    omittedVariables: variables[index]?.omitted ?? 0,
  }));
}

class EventSources implements Record<EventSource, (row: EventRow, instance: TreeInstance) => EventFacts> {
  readonly #audit: AuditEntries;
  /** By element instance. */
  readonly #work: ReadonlyMap<number, Work>;

  constructor(
    private readonly database: Database,
    tree: CallTree,
    rows: readonly EventRow[],
  ) {
    const ended = rows.filter(({ source }) => EVENT_SOURCES[source] === 'element');
    const work = database
      .prepare<Work>(WORK)
      .all(JSON.stringify(ended.map(({ instance }) => instance)), JSON.stringify(ended.map(({ key }) => key)))
      .filter(({ element }) => !tree.hiddenElements.has(element));
    this.#work = new Map(work.map((each) => [each.elementInstance, each]));
    this.#audit = new AuditEntries(
      database,
      tree,
      [...rows, ...work].map(({ key }) => key),
    );
  }

  start({ key }: EventRow, { since, parent }: TreeInstance): EventFacts {
    const starter = this.database
      .prepare<{ username: string }>('SELECT username FROM instanceStarters WHERE instance = ?')
      .get(key);
    return {
      kind: 'INSTANCE_STARTED',
      elementInstance: this.database.prepare<{ key: number | null }>(FIRST_START_EVENT).get(key)?.key,
      actor: starter && { kind: 'USER', name: starter.username },
      ...this.#audit.about(key, 'CREATE'),
      // The variables of a called instance are copies.
      writes: parent === null ? { by: 'sender', after: 0, before: since } : undefined,
    };
  }

  audit({ key }: EventRow, instance: TreeInstance): EventFacts {
    return this.#audit.eventOf(key, instance);
  }

  message({ key, instance }: EventRow): EventFacts {
    const found = this.database
      .prepare<CorrelationRow & { next: number | null; element: number | null }>(
        `SELECT *, (SELECT min(key) FROM correlations WHERE instance = ?2 AND key > ?1 AND messageName = c.messageName) AS next,
           (SELECT id FROM elements WHERE definition = c.definition AND elementId = c.elementId) AS element
         FROM correlations c WHERE key = ?1`,
      )
      .get(key, instance);
    const { elementInstance, element, messageName = '', next = null } = found ?? {};
    const [after, before] = [key % KEYS_PER_PARTITION, next === null ? Infinity : next % KEYS_PER_PARTITION];
    const writes = { by: 'message', name: messageName, after, before } as const;
    return { kind: 'MESSAGE_RECEIVED', elementInstance, element, messageName, writes };
  }

  failure({ key, position }: EventRow): EventFacts {
    const found = this.database
      .prepare<{ elementInstance: number; worker: string; message: string; failures: number }>(
        `SELECT elementInstance, f.worker, message, (${FAILURES}) AS failures
         FROM jobFailures f CROSS JOIN jobs ON key = job WHERE job = ?1 AND since = ?2`,
      )
      .get(key, position);
    const { elementInstance, worker = '', message = '', failures } = found ?? {};
    return { kind: 'JOB_FAILED', elementInstance, actor: workerOf(worker), text: message, failures };
  }

  incident({ key }: EventRow): EventFacts {
    const {
      elementInstance,
      element,
      errorType = 0,
      message = '',
      job = null,
      since = 0,
    } = this.#incident(key) ?? {};
    const failures = this.database.prepare<{ n: number }>(`SELECT (${FAILURES}) AS n`).get(job, since)?.n;
    const text = incidentInPlainWords(ERROR_TYPES[errorType] ?? '', message);
    return { kind: 'INCIDENT_CREATED', elementInstance, element, text, failures };
  }

  resolution({ key }: EventRow): EventFacts {
    const { elementInstance, element } = this.#incident(key) ?? {};
    return { kind: 'INCIDENT_RESOLVED', elementInstance, element, ...this.#audit.about(key, 'RESOLVE') };
  }

  element({ key: elementInstance, position }: EventRow): EventFacts {
    const found = this.database
      .prepare<UnknownOutcome & { state: number; since: number; catches: number }>(
        `SELECT state, isOutcomeUnknown, since, ${isType('START_EVENT', 'BOUNDARY_EVENT', 'INTERMEDIATE_CATCH_EVENT')} AS catches
         FROM elementInstances WHERE key = ?`,
      )
      .get(elementInstance);
    if (found?.isOutcomeUnknown !== 0) return { kind: 'ELEMENT_OUTCOME_UNKNOWN', elementInstance };
    const work = this.#work.get(elementInstance);
    if (work?.state === JOB_STATES.indexOf('ERROR_THROWN') && found.state !== COMPLETED) {
      const { errorCode, errorMessage: text, worker } = work;
      return { kind: 'ERROR_THROWN', elementInstance, errorCode, text, actor: workerOf(worker) };
    }
    if (found.state !== COMPLETED) return { kind: 'ELEMENT_CANCELED', elementInstance };
    const completed = { kind: 'ELEMENT_COMPLETED', elementInstance } as const;
    if (found.catches === 1)
      return { ...completed, writes: { by: 'signal', after: found.since, before: position } };
    if (work === undefined) return completed;
    const { key: job, assignee, worker } = work;
    const actor = workerOf(worker);
    return {
      ...completed,
      assignee,
      actor,
      ...this.#audit.about(job, 'COMPLETE'),
      writes: { by: 'job', job },
    };
  }

  suspension({ key }: EventRow): EventFacts {
    const name = this.database
      .prepare<{ name: string | null }>(
        'SELECT suspendedBy AS name FROM suspendedInstances WHERE instance = ?',
      )
      .get(key)?.name;
    return { kind: 'SUSPENDED', actor: name ? { kind: 'USER', name } : undefined };
  }

  end({ key }: EventRow, { state, isOutcomeUnknown }: TreeInstance): EventFacts {
    if (isOutcomeUnknown === 1) return { kind: 'INSTANCE_OUTCOME_UNKNOWN' };
    if (state !== COMPLETED) return { kind: 'INSTANCE_CANCELED', ...this.#audit.about(key, 'CANCEL') };
    const endEvent = this.database
      .prepare<{ key: number | null }>(`SELECT ${lastEndEvent('?')} AS key`)
      .get(key);
    return { kind: 'INSTANCE_COMPLETED', elementInstance: endEvent?.key };
  }

  #incident(key: number): IncidentRow | undefined {
    return this.database.prepare<IncidentRow>('SELECT * FROM incidents WHERE key = ?').get(key);
  }
}

function workerOf(name: string): Actor | undefined {
  return name === '' ? undefined : { kind: 'WORKER', name };
}
