/** Projects PROCESS and PROCESS_DRAINING events. */
import type { ProcessDrainingValue } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { inTransaction } from '../../storage/transaction.js';
import { isKnown, keepDeployment, keepResource, markDeleted } from '../resources/deployed-rows.js';
import { describeProcess } from './model-description.js';

export function projectProcessDefinitions(tables: Tables): Projector<'PROCESS' | 'PROCESS_DRAINING'> {
  return {
    PROCESS: (event) => applyProcess(tables, event),
    PROCESS_DRAINING: ({ intent, value }) => applyDraining(tables, value, intent === 'STARTED'),
  };
}

/**
 * Records whether a definition is draining on a partition. Every partition repeats these events in the same order, so the row
 * ends up in the state of the last event.
 */
export function applyDraining(tables: Tables, value: ProcessDrainingValue, isDraining: boolean): void {
  const { processDefinitionKey: key, partitionId } = value;
  const { database } = tables;
  tables.changes.touch(-1, key);
  tables.noted.change('definitions', key);
  const change = isDraining
    ? 'INSERT OR IGNORE INTO drainingDefinitions (definition, partition) VALUES (?, ?)'
    : 'DELETE FROM drainingDefinitions WHERE definition = ? AND partition = ?';
  inTransaction(database, () => {
    database.prepare(change).run(key, partitionId);
    markDeleted(tables, 'definitions', key);
  });
}

export function applyProcess(tables: Tables, { value, intent }: ProjectedEvent<'PROCESS'>): void {
  const { database } = tables;
  const key = value.processDefinitionKey;
  tables.changes.touch(-1, key);
  tables.noted.change('definitions', key);
  if (intent === 'DELETED') markDeleted(tables, 'definitions', key);
  if (intent !== 'CREATED' || isKnown(tables, 'definitions', key)) return;
  const model = describeProcess(value.resource, value.bpmnProcessId);
  const process = tables.processes.idOf(value.bpmnProcessId, value.tenantId);
  inTransaction(database, () => {
    database
      .prepare(
        `INSERT OR IGNORE INTO definitions (key, process, version, name, versionTag, resourceName, startFormId, isDeleted)
         VALUES (?, ?, ?, ?, ?, ?, ?, 0)`,
      )
      .run(key, process, value.version, model.name, model.versionTag, value.resourceName, model.startFormId);
    // A model element may already have a row, because another partition may have projected an instance of it before this
    // deployment event. That row is then updated.
    const insert = database.prepare(
      `INSERT INTO elements (definition, elementId, name, type, source, target) VALUES (?, ?, ?, ?, ?, ?)
       ON CONFLICT DO UPDATE SET name = excluded.name, type = excluded.type, source = excluded.source, target = excluded.target`,
    );
    for (const { elementId, name, type, source, target, inbound } of model.elements) {
      insert.run(key, elementId, name, type, source, target);
      if (inbound === undefined) continue;
      database
        .prepare(
          `INSERT OR IGNORE INTO inboundElements (definition, elementId, connectorType, toolName, toolProperties)
         VALUES (?, ?, ?, ?, ?)`,
        )
        .run(key, elementId, inbound.connectorType, inbound.toolName, JSON.stringify(inbound.toolProperties));
    }
    keepResource(tables, key, value.resource);
    keepDeployment(tables, key, value.deploymentKey);
  });
}
