/** The tables of all exported entities, in the order in which they are copied. */
import { AUDIT_LOG_EXPORT } from '../entities/audit-logs/export.js';
import { DECISION_DEFINITION_EXPORT } from '../entities/decision-definitions/export.js';
import { DECISION_INSTANCE_EXPORT } from '../entities/decision-instances/export.js';
import { ELEMENT_INSTANCE_EXPORT } from '../entities/element-instances/export.js';
import { INCIDENT_EXPORT } from '../entities/incidents/export.js';
import { JOB_EXPORT } from '../entities/jobs/export.js';
import { PROCESS_DEFINITION_EXPORT } from '../entities/process-definitions/export.js';
import { PROCESS_INSTANCE_EXPORT } from '../entities/process-instances/export.js';
import { USER_TASK_EXPORT } from '../entities/user-tasks/export.js';
import { VARIABLE_EXPORT } from '../entities/variables/export.js';

/** The tables that the change feed exports. A test fails if an entity names a table that is missing here. */
export const EXPORTED_TABLES = {
  ...PROCESS_DEFINITION_EXPORT,
  ...DECISION_DEFINITION_EXPORT,
  ...PROCESS_INSTANCE_EXPORT,
  ...ELEMENT_INSTANCE_EXPORT,
  ...VARIABLE_EXPORT,
  ...JOB_EXPORT,
  ...INCIDENT_EXPORT,
  ...USER_TASK_EXPORT,
  ...DECISION_INSTANCE_EXPORT,
  ...AUDIT_LOG_EXPORT,
};

export type ExportedTable = keyof typeof EXPORTED_TABLES;

export type ExportedColumn<Table extends ExportedTable> = keyof (typeof EXPORTED_TABLES)[Table]['columns'];

export const EXPORTED_TABLE_NAMES = Object.keys(EXPORTED_TABLES) as readonly ExportedTable[];
