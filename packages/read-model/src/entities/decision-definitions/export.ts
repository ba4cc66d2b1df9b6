/** The exported columns of decision definitions. */
import { keyText, tableExport } from '../../change-feed/table-export.js';

export const DECISION_DEFINITION_EXPORT = {
  decision_definitions: tableExport({
    kind: 'decisions',
    table: 'decisions',
    keyColumn: 'key',
    isDeployed: true,
    // Skip the decisions whose requirements graph was deleted together with its history. Such a graph is recognized by its
    // missing file (ADR 125).
    only: 'EXISTS (SELECT 1 FROM resources WHERE key = r.requirements)',
    columns: {
      decision_definition_key: keyText('r.key'),
      decision_id: 'r.decisionId',
      name: 'r.name',
      version: 'r.version',
      decision_requirements_key: keyText('r.requirements'),
      is_deleted: 'r.isDeleted',
      tenant_id: 'r.tenantId',
    },
  }),
};
