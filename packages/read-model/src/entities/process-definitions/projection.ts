/**
 * PROCESS, DECISION, DECISION_REQUIREMENTS, FORM and RESOURCE events. Each partition writes them again, so they are written at once
 * and only if they are new: then whoever comes first, all partitions find the same.
 */
import { deflateRawSync } from 'node:zlib';
import { inTransaction } from '../../storage/transaction.js';
import { describeProcess } from './model-description.js';
import type { Tables } from '../../projection/tables.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';

export function applyProcess(tables: Tables, { value, intent }: ProjectedEvent<'PROCESS'>): void {
  const { database } = tables;
  const key = value.processDefinitionKey;
  tables.changes.touch(-1, key);
  if (intent === 'DELETED') database.prepare('UPDATE definitions SET isDeleted = 1 WHERE key = ?').run(key);
  if (intent !== 'CREATED' || isKnown(tables, 'definitions', key)) return;
  const model = describeProcess(value.resource, value.bpmnProcessId);
  const process = tables.processes.idOf(value.bpmnProcessId, value.tenantId);
  inTransaction(database, () => {
    database
      .prepare('INSERT OR IGNORE INTO definitions VALUES (?, ?, ?, ?, ?, ?, ?, 0)')
      .run(key, process, value.version, model.name, model.versionTag, value.resourceName, model.startFormId);
    // An element instance may have come before, from another partition.
    const insert = database.prepare(
      `INSERT INTO elements (definition, elementId, name, type, source, target) VALUES (?, ?, ?, ?, ?, ?)
       ON CONFLICT DO UPDATE SET name = excluded.name, type = excluded.type, source = excluded.source, target = excluded.target`,
    );
    for (const { elementId, name, type, source, target } of model.elements) {
      insert.run(key, elementId, name, type, source, target);
    }
    keepResource(tables, key, value.resource);
    keepDeployment(tables, key, value.deploymentKey);
  });
}

export function applyDecisionRequirements(
  tables: Tables,
  event: ProjectedEvent<'DECISION_REQUIREMENTS'>,
): void {
  const { value, intent } = event;
  const key = value.decisionRequirementsKey;
  if (intent === 'DELETED') markDeleted(tables, 'decisionRequirements', key);
  else if (!isKnown(tables, 'decisionRequirements', key)) {
    inTransaction(tables.database, () => {
      tables.database
        .prepare('INSERT OR IGNORE INTO decisionRequirements VALUES (?, ?, ?, ?, ?, ?, 0)')
        .run(
          key,
          value.decisionRequirementsId,
          value.decisionRequirementsName,
          value.decisionRequirementsVersion,
          value.resourceName,
          value.tenantId,
        );
      keepResource(tables, key, value.resource);
    });
  }
}

export function applyDecision(tables: Tables, { value, intent }: ProjectedEvent<'DECISION'>): void {
  const key = value.decisionKey;
  if (intent === 'DELETED') markDeleted(tables, 'decisions', key);
  else if (!isKnown(tables, 'decisions', key)) {
    keepDeployment(tables, value.decisionRequirementsKey, value.deploymentKey);
    tables.database
      .prepare('INSERT OR IGNORE INTO decisions VALUES (?, ?, ?, ?, ?, ?, 0)')
      .run(
        key,
        value.decisionId,
        value.decisionName,
        value.version,
        value.decisionRequirementsKey,
        value.tenantId,
      );
  }
}

export function applyForm(tables: Tables, { value, intent }: ProjectedEvent<'FORM'>): void {
  const key = value.formKey;
  if (intent === 'DELETED') markDeleted(tables, 'forms', key);
  else if (!isKnown(tables, 'forms', key)) {
    inTransaction(tables.database, () => {
      tables.database
        .prepare('INSERT OR IGNORE INTO forms VALUES (?, ?, ?, ?, ?, 0)')
        .run(key, value.formId, value.version, value.resourceName, value.tenantId);
      keepResource(tables, key, value.resource);
    });
  }
}

export function applyResource(tables: Tables, { value, intent }: ProjectedEvent<'RESOURCE'>): void {
  const key = value.resourceKey;
  if (intent === 'DELETED') markDeleted(tables, 'linkedResources', key);
  else if (!isKnown(tables, 'linkedResources', key)) {
    inTransaction(tables.database, () => {
      tables.database
        .prepare('INSERT OR IGNORE INTO linkedResources VALUES (?, ?, ?, ?, ?, ?, 0)')
        .run(key, value.resourceId, value.version, value.versionTag, value.resourceName, value.tenantId);
      keepResource(tables, key, value.resource);
    });
  }
}

type DefinitionTable = 'definitions' | 'decisionRequirements' | 'decisions' | 'forms' | 'linkedResources';

function isKnown({ database }: Tables, table: DefinitionTable, key: number): boolean {
  return database.prepare(`SELECT 1 FROM ${table} WHERE key = ?`).get(key) !== undefined;
}

function markDeleted({ database }: Tables, table: DefinitionTable, key: number): void {
  database.prepare(`UPDATE ${table} SET isDeleted = 1 WHERE key = ?`).run(key);
}

/** Versions of older releases have no deployment key. */
function keepDeployment({ database }: Tables, key: number, deploymentKey: number): void {
  if (deploymentKey > 0)
    database.prepare('INSERT OR IGNORE INTO deployedFiles VALUES (?, ?)').run(deploymentKey, key);
}

function keepResource({ database }: Tables, key: number, resource: Uint8Array): void {
  database.prepare('INSERT OR IGNORE INTO resources VALUES (?, ?)').run(key, deflateRawSync(resource));
}
