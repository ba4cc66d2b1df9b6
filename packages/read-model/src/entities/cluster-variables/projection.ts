/**
 * Projects CLUSTER_VARIABLE events. Each change is repeated on every partition, and a lagging partition could overwrite a newer
 * value. So only the events of the partition that made the change are applied.
 */
import { EMPTY_DOCUMENT, partitionOfKey } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';

const OF_VARIABLE = 'FROM clusterVariables WHERE name = ? AND tenantId = ?';

export function projectClusterVariables(tables: Tables): Projector<'CLUSTER_VARIABLE'> {
  return { CLUSTER_VARIABLE: (event) => applyClusterVariable(tables, event) };
}

export function applyClusterVariable(
  { statements }: Tables,
  event: ProjectedEvent<'CLUSTER_VARIABLE'>,
): void {
  const { key, intent, partitionId } = event;
  if (partitionOfKey(key) !== partitionId) return;
  const { tenantId, name, value, metadata, kind } = event.value;
  statements.add(
    `DELETE FROM clusterVariableMetadata WHERE key IN (SELECT key ${OF_VARIABLE})`,
    name,
    tenantId,
  );
  if (intent === 'DELETED') {
    statements.add(`DELETE ${OF_VARIABLE}`, name, tenantId);
    return;
  }
  statements.add(
    `INSERT INTO clusterVariables (key, tenantId, name, value, refersToSecrets) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET value = excluded.value, refersToSecrets = excluded.refersToSecrets`,
    key,
    tenantId,
    name,
    value,
    Number(kind === 'SECRET_REFERENCE'),
  );
  if (metadata === EMPTY_DOCUMENT) return;
  statements.add(
    `INSERT INTO clusterVariableMetadata (key, metadata) SELECT key, ? ${OF_VARIABLE}`,
    metadata,
    name,
    tenantId,
  );
}
