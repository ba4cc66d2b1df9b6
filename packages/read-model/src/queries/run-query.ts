/** Which function answers which query. */
import type { Database } from '../storage/sqlite.js';
import { callHierarchy } from './call-hierarchy.js';
import { commandDate, commandLog } from './command-log.js';
import { definitionResource } from './definition-resource.js';
import { definitionStatistics } from './definition-statistics.js';
import { elementDurationCounts, elementDurations } from './element-durations.js';
import { elementStatistics } from './element-statistics.js';
import { finishedInstances } from './finished-instances.js';
import { firstWaitingReasons } from './first-waiting-reasons.js';
import { incidentGroups } from './incident-groups.js';
import { incidentStatistics } from './incident-statistics.js';
import { incidentTrend } from './incident-trend.js';
import { instanceAt } from './instance-at.js';
import { instanceHistory } from './instance-history.js';
import { instanceRecords } from './instance-records.js';
import { instanceSteps } from './instance-steps.js';
import { jobFailures } from './job-failures.js';
import { jobTypes } from './job-types.js';
import { lookUp } from './look-up.js';
import type { Queries } from './queries.js';
import { sequenceFlows } from './sequence-flows.js';
import { startForm } from './start-form.js';
import { usage } from './usage.js';
import { variableChanges } from './variable-changes.js';
import { variableValues } from './variable-values.js';
import { waitingReasons } from './waiting-reasons.js';

type QueryFunctions = {
  readonly [Name in keyof Queries]: (
    database: Database,
    query: Queries[Name]['query'],
  ) => Queries[Name]['result'];
};

const QUERY_FUNCTIONS: QueryFunctions = {
  'call-hierarchy': callHierarchy,
  'command-date': commandDate,
  'command-log': commandLog,
  'definition-resource': definitionResource,
  'definition-statistics': definitionStatistics,
  'element-duration-counts': elementDurationCounts,
  'element-durations': elementDurations,
  'element-statistics': elementStatistics,
  'finished-instances': finishedInstances,
  'first-waiting-reasons': firstWaitingReasons,
  'incident-groups': incidentGroups,
  'incident-statistics': incidentStatistics,
  'incident-trend': incidentTrend,
  'instance-at': instanceAt,
  'instance-history': instanceHistory,
  'instance-records': instanceRecords,
  'instance-steps': instanceSteps,
  'job-failures': jobFailures,
  'job-types': jobTypes,
  'look-up': lookUp,
  'sequence-flows': sequenceFlows,
  'start-form': startForm,
  usage,
  'variable-changes': variableChanges,
  'variable-values': variableValues,
  'waiting-reasons': waitingReasons,
};

/** @param query of the type that the name has in `Queries` */
export function runQuery(database: Database, name: keyof Queries, query: unknown): unknown {
  const answer = QUERY_FUNCTIONS[name] as (database: Database, query: unknown) => unknown;
  return answer(database, query);
}
