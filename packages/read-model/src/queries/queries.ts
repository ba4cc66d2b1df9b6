/** Every query by its name, with its result; each is explained in the file of the same name. */
import type { CallHierarchyEntry, CallHierarchyQuery } from './call-hierarchy.js';
import type { CommandLogEntry, CommandLogQuery, CommandPlace } from './command-log.js';
import type { DefinitionResource, DefinitionResourceQuery } from './definition-resource.js';
import type { DefinitionStatistics, DefinitionStatisticsQuery } from './definition-statistics.js';
import type { DurationCounts, ElementDurations, ElementDurationsQuery } from './element-durations.js';
import type { ElementStatistics, ElementStatisticsQuery } from './element-statistics.js';
import type { FinishedInstances, FinishedInstancesQuery } from './finished-instances.js';
import type { FirstWaitingReason, FirstWaitingReasonsQuery } from './first-waiting-reasons.js';
import type { IncidentGroup, IncidentGroupsQuery } from './incident-groups.js';
import type { IncidentStatistics, IncidentStatisticsQuery } from './incident-statistics.js';
import type { IncidentTrendEntry, IncidentTrendQuery } from './incident-trend.js';
import type { InstanceAt, InstanceAtQuery } from './instance-at.js';
import type { HistoryPage, InstanceHistoryQuery } from './instance-history.js';
import type { InstanceRecords, InstanceRecordsQuery } from './instance-records.js';
import type { InstanceSteps, InstanceStepsQuery } from './instance-steps.js';
import type { JobFailure, JobFailuresQuery } from './job-failures.js';
import type { JobTypesQuery, JobTypeStatus } from './job-types.js';
import type { Found, LookUpQuery } from './look-up.js';
import type { SequenceFlowsQuery, TakenFlow } from './sequence-flows.js';
import type { StartForm, StartFormQuery } from './start-form.js';
import type { TenantUsage, UsageQuery } from './usage.js';
import type { VariableChange, VariableChangesQuery } from './variable-changes.js';
import type { VariableValues, VariableValuesQuery } from './variable-values.js';
import type { WaitState, WaitingReasonsQuery } from './waiting-reasons.js';

interface QueryType<Input, Result> {
  readonly query: Input;
  readonly result: Result;
}

/** A result is undefined when there is no such thing, or not for these tenants. */
export interface Queries {
  readonly 'call-hierarchy': QueryType<CallHierarchyQuery, readonly CallHierarchyEntry[] | undefined>;
  readonly 'command-date': QueryType<CommandPlace, string | undefined>;
  readonly 'command-log': QueryType<CommandLogQuery, readonly CommandLogEntry[]>;
  readonly 'definition-resource': QueryType<DefinitionResourceQuery, DefinitionResource | undefined>;
  readonly 'definition-statistics': QueryType<DefinitionStatisticsQuery, DefinitionStatistics>;
  readonly 'element-duration-counts': QueryType<ElementDurationsQuery, readonly DurationCounts[]>;
  readonly 'element-durations': QueryType<ElementDurationsQuery, readonly ElementDurations[]>;
  readonly 'element-statistics': QueryType<ElementStatisticsQuery, readonly ElementStatistics[]>;
  readonly 'finished-instances': QueryType<FinishedInstancesQuery, readonly FinishedInstances[]>;
  readonly 'first-waiting-reasons': QueryType<FirstWaitingReasonsQuery, readonly FirstWaitingReason[]>;
  readonly 'incident-groups': QueryType<IncidentGroupsQuery, readonly IncidentGroup[]>;
  readonly 'incident-statistics': QueryType<IncidentStatisticsQuery, IncidentStatistics>;
  readonly 'incident-trend': QueryType<IncidentTrendQuery, readonly IncidentTrendEntry[]>;
  readonly 'instance-at': QueryType<InstanceAtQuery, InstanceAt | undefined>;
  readonly 'instance-history': QueryType<InstanceHistoryQuery, HistoryPage>;
  readonly 'instance-records': QueryType<InstanceRecordsQuery, InstanceRecords | undefined>;
  readonly 'instance-steps': QueryType<InstanceStepsQuery, InstanceSteps>;
  readonly 'job-failures': QueryType<JobFailuresQuery, readonly JobFailure[]>;
  readonly 'job-types': QueryType<JobTypesQuery, readonly JobTypeStatus[]>;
  readonly 'look-up': QueryType<LookUpQuery, Found | undefined>;
  readonly 'sequence-flows': QueryType<SequenceFlowsQuery, readonly TakenFlow[]>;
  readonly 'start-form': QueryType<StartFormQuery, StartForm>;
  readonly usage: QueryType<UsageQuery, readonly TenantUsage[]>;
  readonly 'variable-changes': QueryType<VariableChangesQuery, readonly VariableChange[]>;
  readonly 'variable-values': QueryType<VariableValuesQuery, readonly VariableValues[]>;
  readonly 'waiting-reasons': QueryType<WaitingReasonsQuery, readonly WaitState[]>;
}
