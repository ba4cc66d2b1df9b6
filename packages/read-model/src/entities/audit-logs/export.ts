/** The exported columns of the audit log. */
import { AUDITED_ENTITIES, AUDITED_OPERATIONS } from '@grevy/protocol';
import { hideIn, keyText, nameAmong, tableExport, time } from '../../change-feed/table-export.js';
import { ACTOR_TYPE } from './fields.js';
import { AuditResult } from './row.js';

export const AUDIT_LOG_EXPORT = {
  audit_log: tableExport({
    kind: 'auditLog',
    table: 'auditLog',
    keyColumn: 'key',
    joins: 'LEFT JOIN definitions d ON d.key = r.definition LEFT JOIN processes p ON p.id = d.process',
    only: 'r.result IS NOT NULL',
    columns: {
      audit_log_key: keyText('r.key'),
      occurred_at: time('r.timestampMs'),
      actor_type: `(SELECT ${ACTOR_TYPE} FROM actors WHERE id = r.actor)`,
      actor_id: "(SELECT nullif(name, '') FROM actors WHERE id = r.actor)",
      operation: nameAmong('r.operationType', AUDITED_OPERATIONS),
      entity_type: nameAmong('r.entityType', AUDITED_ENTITIES),
      entity_key: `iif(typeof(r.entityKey) = 'text', nullif(r.entityKey, ''), ${keyText('CAST(r.entityKey AS INTEGER)')})`,
      result: nameAmong('r.result', Object.keys(AuditResult)),
      description: 'r.description',
      related_entity_type: "iif(r.assignee IS NULL, NULL, coalesce(r.assigneeType, 'USER'))",
      related_entity_id: 'r.assignee',
      process_instance_key: keyText('r.instance'),
      process_definition_key: keyText('r.definition'),
      process_id: 'p.processId',
      element_instance_key: keyText('r.elementInstance'),
      user_task_key: keyText('r.userTask'),
      decision_definition_key: keyText('r.decision'),
      deployment_key: keyText('r.deployment'),
      batch_operation_key: keyText('r.batch'),
      mcp_tool: '(SELECT toolName FROM auditedToolCalls WHERE entry = r.key)',
      tenant_id: 'r.tenantId',
    },
    mask: (row, context) => hideIn(row, ['description', 'related_entity_id'], context),
  }),
};
