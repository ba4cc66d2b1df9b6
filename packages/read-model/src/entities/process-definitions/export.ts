/** The exported columns of process definitions and their elements. */
import { keyText, tableExport } from '../../change-feed/table-export.js';
import { EXPORTED_MODELS_PER_PAGE } from '../../limits.js';

/**
 * Returns the SQL condition that a definition still has its file. A definition that was deleted with its history has none (ADR
 * 125).
 */
const hasFile = (key: string): string => `EXISTS (SELECT 1 FROM resources WHERE key = ${key})`;

export const PROCESS_DEFINITION_EXPORT = {
  process_definitions: tableExport({
    kind: 'definitions',
    table: 'definitions',
    keyColumn: 'key',
    isDeployed: true,
    joins: 'CROSS JOIN processes p ON p.id = r.process',
    only: hasFile('r.key'),
    columns: {
      process_definition_key: keyText('r.key'),
      process_id: 'p.processId',
      name: 'r.name',
      version: 'r.version',
      version_tag: 'r.versionTag',
      resource_name: 'r.resourceName',
      is_deleted: 'r.isDeleted',
      tenant_id: 'p.tenantId',
    },
  }),
  elements: tableExport({
    kind: 'definitions',
    table: 'elements',
    keyColumn: 'definition',
    isDeployed: true,
    only: `r.type IS NOT NULL AND ${hasFile('r.definition')}`,
    pageSize: EXPORTED_MODELS_PER_PAGE,
    columns: {
      process_definition_key: keyText('r.definition'),
      element_id: 'r.elementId',
      element_name: 'r.name',
      bpmn_type: 'r.type',
      source_id: 'r.source',
      target_id: 'r.target',
    },
  }),
};
