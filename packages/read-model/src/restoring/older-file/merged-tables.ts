/** Which tables an older file contributes, and which of their columns hold numbers that each file assigns by itself. */
import { RECOUNTED_TABLES } from '../recount.js';
import { DEPLOYED, TABLE_RULES } from '../../storage/table-rules.js';

export interface NumberedTable {
  /** The column with the number. */
  readonly id: string;
  /** The columns by which a row is recognized in another file. */
  readonly uniqueKey: readonly string[];
}

/** A table comes after those that it refers to. */
export const NUMBERED_TABLES: Readonly<Record<string, NumberedTable>> = {
  processes: { id: 'id', uniqueKey: ['processId', 'tenantId'] },
  elements: { id: 'id', uniqueKey: ['definition', 'elementId'] },
  names: { id: 'id', uniqueKey: ['name'] },
  actors: { id: 'id', uniqueKey: ['kind', 'name'] },
  causes: { id: 'id', uniqueKey: ['definition', 'element', 'errorType', 'cause'] },
  batchOperations: { id: 'key', uniqueKey: ['batchOperationKey'] },
};

/** The numbered table that a column refers to: in every table, or in the one that is named. */
const REFERENCES: Readonly<Record<string, string>> = {
  process: 'processes',
  element: 'elements',
  actor: 'actors',
  'variables.name': 'names',
  'jobs.type': 'names',
  'incidents.cause': 'causes',
  'batchOperationItems.operation': 'batchOperations',
};

/** Nothing refers to the `key` of these tables, and their rows have another unique key. */
const WITH_OWN_KEYS: readonly string[] = ['decisionInstances', 'batchOperationItems'];

/** `merge-counters.ts` merges them. */
export const SUM_TABLES: readonly string[] = ['finishedCounts', 'incidentCounts', 'usageCounts'];

/**
 * History and deployed resources, in the order of `TABLE_RULES`. The other tables describe the present, which the current file has
 * from the engine.
 */
export const HISTORY_TABLES: readonly string[] = Object.entries(TABLE_RULES)
  .filter(([, rule]) => rule === DEPLOYED || (rule.ofInstance ?? rule.expired) !== undefined)
  .map(([table]) => table)
  .filter((table) => ![...Object.keys(NUMBERED_TABLES), ...SUM_TABLES, ...RECOUNTED_TABLES].includes(table));

export function referencedTable(table: string, column: string): string | undefined {
  return REFERENCES[`${table}.${column}`] ?? REFERENCES[column];
}

/** Whether the current file has to assign the column's value anew. */
export function isOwnNumber(table: string, column: string): boolean {
  return column === NUMBERED_TABLES[table]?.id || (column === 'key' && WITH_OWN_KEYS.includes(table));
}
