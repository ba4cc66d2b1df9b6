/**
 * For each table: when its rows are removed, and which partition they belong to. Retention, history deletion and the
 * restore of a backup work from these rules. A test fails for a table of the schema that has none.
 */
import { FINISHED_HOURS, INCIDENT_COUNTS_RETENTION_MS, USAGE_RETENTION_MS } from '../limits.js';
import { HOUR_MS, KEYS_PER_PARTITION } from './column-values.js';

export interface TableRule {
  /** SQL for the id of a row's partition. Null if the read model of every partition has the row. */
  readonly partition: string | null;
  /** A condition for the rows that are removed together with the process instance whose key is `?1`. */
  readonly ofInstance?: string;
  /** A condition for the rows that have expired by themselves, if what ended before the time `?1` has. */
  readonly expired?: string;
  /** How long these are kept, where that does not depend on the configured retention. */
  readonly retentionMs?: number;
  /** Why retention need not remove anything, for a table without either condition. */
  readonly kept?: string;
}

const partitionOf = (keyColumn: string): string => `${keyColumn} / ${KEYS_PER_PARTITION}`;

/** Sums over several partitions cannot be divided. They stay with the first one, so that merged results are exact. */
const FIRST_PARTITION = '1';

const PART_OF_INSTANCE: TableRule = { partition: partitionOf('instance'), ofInstance: 'instance = ?1' };
export const DEPLOYED: TableRule = { partition: null, kept: 'Deployed resources do not expire.' };
const DICTIONARY: TableRule = { partition: null, kept: 'It has one row for each distinct name.' };
const COUNTER: TableRule = {
  partition: null,
  kept: 'It counts the rows of another table, and follows them.',
};
const WHILE_OPEN: TableRule = { partition: partitionOf('key'), kept: 'A record removes each row.' };

/** Rows are removed in this order, so a table comes before those that its conditions read. */
export const TABLE_RULES: Readonly<Record<string, TableRule>> = {
  formerValues: {
    partition: partitionOf('variable'),
    ofInstance: 'variable IN (SELECT key FROM variables WHERE instance = ?1)',
  },
  largeValues: {
    partition: partitionOf('key'),
    ofInstance: 'key IN (SELECT key FROM variables WHERE instance = ?1)',
  },
  listItems: {
    partition: partitionOf('variable'),
    ofInstance: 'variable IN (SELECT key FROM variables WHERE instance = ?1)',
  },
  variables: PART_OF_INSTANCE,
  jobFailures: {
    partition: partitionOf('job'),
    ofInstance: 'job IN (SELECT key FROM jobs WHERE instance = ?1)',
  },
  listenerResults: {
    partition: partitionOf('job'),
    ofInstance: 'job IN (SELECT key FROM jobs WHERE instance = ?1)',
    expired: 'NOT EXISTS (SELECT 1 FROM jobs WHERE key = job)',
  },
  uncaughtErrors: {
    partition: partitionOf('job'),
    ofInstance: 'job IN (SELECT key FROM jobs WHERE instance = ?1)',
    expired: 'NOT EXISTS (SELECT 1 FROM jobs WHERE key = job)',
  },
  jobs: PART_OF_INSTANCE,
  userTasks: PART_OF_INSTANCE,
  openTaskCandidates: {
    partition: partitionOf('task'),
    kept: 'Triggers make it follow the open user tasks.',
  },
  incidents: PART_OF_INSTANCE,
  takenFlows: PART_OF_INSTANCE,
  elementInstances: PART_OF_INSTANCE,
  bannedInstances: { partition: partitionOf('key'), ofInstance: 'key = ?1' },
  messageSubscriptions: {
    partition: partitionOf('key'),
    ofInstance: 'instance = ?1',
    expired: 'instance IS NULL AND isOpen = 0 AND updatedMs < ?1',
  },
  messages: { partition: partitionOf('abs(key)'), expired: 'publishedMs < ?1 AND expiryMs < ?1' },
  correlations: {
    partition: partitionOf('key'),
    ofInstance: 'instance = ?1',
    expired: 'instance IS NULL AND correlatedMs < ?1',
  },
  decisionInstances: {
    partition: partitionOf('evaluation'),
    ofInstance: 'instance = ?1',
    expired: 'instance IS NULL AND evaluatedMs < ?1',
  },
  commands: {
    partition: 'partition',
    ofInstance: 'instance = ?1',
    // A rejected command may name an instance that has never existed.
    expired: 'sentMs < ?1 AND NOT EXISTS (SELECT 1 FROM processInstances i WHERE i.key = commands.instance)',
  },
  auditLog: {
    partition: partitionOf('key'),
    ofInstance: 'instance = ?1',
    expired: 'instance + definition IS NULL AND timestampMs < ?1',
  },
  processInstances: { partition: partitionOf('key'), ofInstance: 'key = ?1' },

  batchOperationItems: {
    partition: 'partition',
    expired: 'operation IN (SELECT key FROM batchOperations WHERE endedMs < ?1)',
  },
  batchOperations: {
    partition: null,
    expired: `endedMs < ?1
      AND NOT EXISTS (SELECT 1 FROM batchOperationItems WHERE operation = batchOperations.key)`,
  },

  causes: {
    partition: null,
    expired: 'NOT EXISTS (SELECT 1 FROM incidents WHERE cause = causes.id)',
    retentionMs: 0,
  },
  finishedCounts: {
    partition: FIRST_PARTITION,
    expired: `hour * ${HOUR_MS} <= ?1`,
    retentionMs: FINISHED_HOURS * HOUR_MS,
  },
  hourlyCounts: { partition: null, expired: 'n = 0', retentionMs: 0 },
  incidentCounts: {
    partition: FIRST_PARTITION,
    expired: `hour < ?1 / ${HOUR_MS} - 1`,
    retentionMs: INCIDENT_COUNTS_RETENTION_MS,
  },
  usageCounts: {
    partition: FIRST_PARTITION,
    expired: `hour < ?1 / ${HOUR_MS} - 1`,
    retentionMs: USAGE_RETENTION_MS,
  },
  usageAssignees: {
    partition: FIRST_PARTITION,
    expired: `hour < ?1 / ${HOUR_MS} - 1`,
    retentionMs: USAGE_RETENTION_MS,
  },

  clusterVariables: WHILE_OPEN,
  globalListeners: { ...WHILE_OPEN, partition: FIRST_PARTITION },
  timers: WHILE_OPEN,
  signalSubscriptions: WHILE_OPEN,
  conditionalSubscriptions: WHILE_OPEN,
  instanceCounts: COUNTER,
  elementCounts: COUNTER,
  flowCounts: COUNTER,
  durationCounts: COUNTER,
  definitions: DEPLOYED,
  elements: DEPLOYED,
  decisionRequirements: DEPLOYED,
  decisions: DEPLOYED,
  forms: DEPLOYED,
  linkedResources: DEPLOYED,
  deployedFiles: DEPLOYED,
  resources: DEPLOYED,
  processes: DICTIONARY,
  names: DICTIONARY,
  actors: DICTIONARY,
  jobActivations: { partition: null, kept: 'It has one row for each job type.' },
  historyGaps: { partition: 'partition', kept: 'It has one row for each loss of history.' },
  partitions: { partition: 'id', kept: 'It has one row for each partition.' },
};
