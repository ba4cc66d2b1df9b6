/**
 * Projects HISTORY events, which carry imported history, into the tables of the other entities (ADR 213).
 * Invariants:
 * 1. An import only fills in missing timestamps of an existing row. It can therefore be repeated, and never overwrites data
 *    from the engine.
 * 2. Rows are added only for process instances that began in another installation. They count as older than this log.
 * 3. Usage metrics, hourly incident counts and the server's log skip imported entries, which the source has already counted.
 */
import {
  entriesOfItems,
  NO_KEY,
  tenantOfHistoryEntry,
  type HistoryEntry,
  type HistoryEntryOf,
  type IntentOf,
  type Key,
  type RecordOf,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { endOf, type ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { ACTIVE } from '../../storage/states.js';
import { applyDecision } from '../decision-definitions/projection.js';
import { applyDecisionEvaluation } from '../decision-instances/projection.js';
import { applyDecisionRequirements } from '../decision-requirements/projection.js';
import { changeElement } from '../element-instances/counters.js';
import { addEndedElement } from '../element-instances/projection.js';
import { addResolvedIncident } from '../incidents/projection.js';
import { applyProcess } from '../process-definitions/projection.js';
import { changeInstance } from '../process-instances/counters.js';
import { instanceOf } from '../process-instances/projection.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';
import { isKnown } from '../resources/deployed-rows.js';
import { applyForm } from '../resources/projection.js';
import { applyUserTask } from '../user-tasks/projection.js';
import { applyVariable } from '../variables/projection.js';
import { fillInStart } from './start-times.js';

export function projectImportedHistory(tables: Tables): Projector<'HISTORY'> {
  return {
    HISTORY(record) {
      const rows = new PastRows(tables, record);
      for (const entry of entriesOfItems(record.value.entries)) rows.add(entry);
    },
  };
}

class PastRows {
  readonly #tables: Tables;
  readonly #record: RecordOf<'HISTORY'>;
  /** The sequence flows of the current record, which are not in the file yet. */
  readonly #flows = new Set<string>();

  constructor(tables: Tables, record: RecordOf<'HISTORY'>) {
    this.#tables = tables;
    this.#record = record;
  }

  add(given: HistoryEntry): void {
    const tables = this.#tables;
    const { type, value: entry } = given;
    const instance = (key: Key) => this.#importedInstance(key, tenantOfHistoryEntry(given));
    switch (type) {
      case 'PROCESS':
        if (isKnown(tables, 'definitions', entry.value.processDefinitionKey)) return;
        for (const intent of CREATED_AND_DELETED)
          applyProcess(tables, this.#eventOf<'PROCESS'>(entry, intent));
        return;
      case 'DECISION_REQUIREMENTS':
        if (isKnown(tables, 'decisionRequirements', entry.value.decisionRequirementsKey)) return;
        for (const intent of CREATED_AND_DELETED) {
          applyDecisionRequirements(tables, this.#eventOf<'DECISION_REQUIREMENTS'>(entry, intent));
        }
        for (const value of entry.decisions.filter(
          ({ decisionKey }) => !isKnown(tables, 'decisions', decisionKey),
        )) {
          for (const intent of CREATED_AND_DELETED)
            applyDecision(tables, this.#eventOf<'DECISION'>({ value }, intent));
        }
        return;
      case 'FORM':
        if (isKnown(tables, 'forms', entry.value.formKey)) return;
        for (const intent of CREATED_AND_DELETED) applyForm(tables, this.#eventOf<'FORM'>(entry, intent));
        return;
      case 'ELEMENT_INSTANCE':
        if (entry.value.bpmnElementType === 'PROCESS') return this.#addInstance(entry);
        return this.#addElement(entry, instance(entry.value.processInstanceKey));
      case 'SEQUENCE_FLOW':
        if (instance(entry.key) !== undefined) this.#addFlow(entry);
        return;
      case 'VARIABLE':
        return this.#addVariable(entry, instance(entry.value.processInstanceKey));
      case 'START': {
        const row = instance(entry.processInstanceKey);
        return row && fillInStart(tables, row, entry.key, entry.startedMs);
      }
      case 'INCIDENT':
        if (instance(entry.value.processInstanceKey) !== undefined) this.#addIncident(entry);
        return;
      case 'USER_TASK':
        if (
          instance(entry.value.processInstanceKey) === undefined ||
          tables.userTasks.find(entry.key) !== undefined
        )
          return;
        return applyUserTask(
          tables,
          this.#eventOf<'USER_TASK'>(entry, entry.isCanceled ? 'CANCELED' : 'COMPLETED', entry.endedMs),
        );
      case 'DECISION_EVALUATION': {
        const { processInstanceKey } = entry.value;
        if (processInstanceKey > 0 && instance(processInstanceKey) === undefined) return;
        const intent = entry.isFailed ? 'FAILED' : 'EVALUATED';
        return applyDecisionEvaluation(
          tables,
          this.#eventOf<'DECISION_EVALUATION'>(entry, intent, entry.evaluatedMs),
        );
      }
    }
  }

  #addInstance(entry: HistoryEntryOf<'ELEMENT_INSTANCE'>): void {
    const tables = this.#tables;
    const { key, value, startedMs, endedMs } = entry;
    if (key !== value.processInstanceKey || tables.processInstances.find(key) !== undefined) return;
    // Skip the instance if the read model has no file for its process definition. Such a definition was deleted together with its
    // history (ADR 125).
    const definition = tables.statements
      .prepared<{ process: number }>(
        'SELECT process FROM definitions JOIN resources USING (key) WHERE key = ?',
      )
      .get(value.processDefinitionKey);
    if (definition?.process !== tables.processes.idOf(value.bpmnProcessId, value.tenantId)) return;
    // Use the position of this import record as the position of the instance's end. A later restore from a backup needs it to
    // tell whether the end falls into a gap in the history.
    const event = { ...this.#endOf(entry), position: this.#record.position };
    const row = instanceOf(tables, event);
    changeInstance(tables, row, { ...endOf(event), startedMs });
    tables.finishedCounts.add(row.process, Math.floor(endedMs / HOUR_MS));
    tables.changes.touch(key, value.processDefinitionKey);
  }

  #addElement(entry: HistoryEntryOf<'ELEMENT_INSTANCE'>, instance: ProcessInstanceRow | undefined): void {
    const tables = this.#tables;
    if (instance === undefined || tables.elementInstances.find(entry.key) !== undefined) return;
    // If the element ended together with its process instance, give it the log position of the instance's end. A search by the
    // instance's final variables then still finds the element's local variables (ADR 189).
    const position = instance.endedMs === entry.endedMs ? (instance.until ?? 0) : 0;
    const row = addEndedElement(tables, { ...this.#endOf(entry), position });
    changeElement(tables, row, { startedMs: entry.startedMs, cardinality: entry.value.loopCardinality });
    tables.changes.touch(instance.key, instance.definition);
  }

  #addIncident(entry: HistoryEntryOf<'INCIDENT'>): void {
    const tables = this.#tables;
    const { key, value, createdMs, resolvedMs } = entry;
    if (tables.incidents.find(key) === undefined)
      addResolvedIncident(tables, this.#eventOf<'INCIDENT'>(entry, 'CREATED', createdMs));
    const row = tables.incidents.find(key);
    if (resolvedMs <= 0 || row?.instance !== value.processInstanceKey || row.state === ACTIVE) return;
    tables.statements.add(
      'INSERT OR IGNORE INTO incidentResolutions (incident, resolvedMs) VALUES (?, ?)',
      key,
      resolvedMs,
    );
    tables.noted.change('incidents', key);
  }

  #addFlow({ key, processDefinitionKey, elementId, count, order }: HistoryEntryOf<'SEQUENCE_FLOW'>): void {
    const flow = this.#tables.elements.idOf(processDefinitionKey, elementId);
    if (count < 1 || this.#flows.has(`${key} ${flow}`)) return;
    this.#flows.add(`${key} ${flow}`);
    this.#tables.takenFlows.addPast(key, flow, count, order);
  }

  /** Adds an imported variable. Variables of an active scope are skipped, because the engine has all of them. */
  #addVariable(entry: HistoryEntryOf<'VARIABLE'>, instance: ProcessInstanceRow | undefined): void {
    const tables = this.#tables;
    const scope =
      entry.value.scopeKey === instance?.key ? instance : tables.elementInstances.find(entry.value.scopeKey);
    if (instance === undefined || scope?.state === ACTIVE || tables.variables.find(entry.key) !== undefined)
      return;
    applyVariable(tables, this.#eventOf<'VARIABLE'>(entry, 'CREATED', entry.changedMs));
  }

  /**
   * Returns the row of an imported instance. It is undefined if retention has removed the instance, or if the key belongs to an
   * instance that was not imported or is of another tenant.
   */
  #importedInstance(key: Key, tenantId: string): ProcessInstanceRow | undefined {
    const row = this.#tables.processInstances.find(key);
    if (row?.since !== 0) return undefined;
    // Rows are about to be added to this instance, so mark it to be exported again. The export's target database deletes such
    // rows only together with their instance. If that database had already deleted the instance, the new rows would stay there
    // forever.
    this.#tables.noted.change('processInstances', key);
    const process = this.#tables.statements
      .prepared<{ tenantId: string }>('SELECT tenantId FROM processes WHERE id = ?')
      .get(row.process);
    return process?.tenantId === tenantId ? row : undefined;
  }

  #endOf(entry: HistoryEntryOf<'ELEMENT_INSTANCE'>): ProjectedEvent<'PROCESS_INSTANCE'> {
    return this.#eventOf<'PROCESS_INSTANCE'>(
      entry,
      entry.isTerminated ? 'ELEMENT_TERMINATED' : 'ELEMENT_COMPLETED',
      entry.endedMs,
    );
  }

  /** Reconstructs the event that the source installation wrote. */
  #eventOf<V extends ValueType>(
    { key = NO_KEY, value }: { readonly key?: Key; readonly value: ValueOf<V> },
    intent: IntentOf<V>,
    timestamp = 0,
  ): ProjectedEvent<V> {
    return { key, value, intent, timestamp, position: 0, partitionId: this.#record.partitionId };
  }
}

const CREATED_AND_DELETED = ['CREATED', 'DELETED'] as const;
