/** Every question by its name, with its answer; each is explained in the file of the same name. */
import type { CallHierarchyEntry, CallHierarchyQuestion } from './call-hierarchy.js';
import type { CommandLogEntry, CommandLogQuestion, CommandPlace } from './command-log.js';
import type { DefinitionResource, DefinitionResourceQuestion } from './definition-resource.js';
import type { DefinitionStatistics, DefinitionStatisticsQuestion } from './definition-statistics.js';
import type { DurationCounts, ElementDurations, ElementDurationsQuestion } from './element-durations.js';
import type { ElementStatistics, ElementStatisticsQuestion } from './element-statistics.js';
import type { FinishedInstances, FinishedInstancesQuestion } from './finished-instances.js';
import type { FirstWaitingReason, FirstWaitingReasonsQuestion } from './first-waiting-reasons.js';
import type { IncidentGroup, IncidentGroupsQuestion } from './incident-groups.js';
import type { IncidentStatistics, IncidentStatisticsQuestion } from './incident-statistics.js';
import type { IncidentTrendEntry, IncidentTrendQuestion } from './incident-trend.js';
import type { InstanceAt, InstanceAtQuestion } from './instance-at.js';
import type { HistoryPage, InstanceHistoryQuestion } from './instance-history.js';
import type { InstanceRecords, InstanceRecordsQuestion } from './instance-records.js';
import type { InstanceSteps, InstanceStepsQuestion } from './instance-steps.js';
import type { JobFailure, JobFailuresQuestion } from './job-failures.js';
import type { JobTypesQuestion, JobTypeStatus } from './job-types.js';
import type { Found, LookUpQuestion } from './look-up.js';
import type { SequenceFlowsQuestion, TakenFlow } from './sequence-flows.js';
import type { StartForm, StartFormQuestion } from './start-form.js';
import type { TenantUsage, UsageQuestion } from './usage.js';
import type { VariableChange, VariableChangesQuestion } from './variable-changes.js';
import type { VariableValues, VariableValuesQuestion } from './variable-values.js';
import type { WaitingPlace, WaitingReasonsQuestion } from './waiting-reasons.js';

interface Asked<Question, Answer> {
  readonly question: Question;
  readonly answer: Answer;
}

/** An answer is undefined when there is no such thing, or not for these tenants. */
export interface Questions {
  readonly 'call-hierarchy': Asked<CallHierarchyQuestion, readonly CallHierarchyEntry[] | undefined>;
  readonly 'command-date': Asked<CommandPlace, string | undefined>;
  readonly 'command-log': Asked<CommandLogQuestion, readonly CommandLogEntry[]>;
  readonly 'definition-resource': Asked<DefinitionResourceQuestion, DefinitionResource | undefined>;
  readonly 'definition-statistics': Asked<DefinitionStatisticsQuestion, DefinitionStatistics>;
  readonly 'element-duration-counts': Asked<ElementDurationsQuestion, readonly DurationCounts[]>;
  readonly 'element-durations': Asked<ElementDurationsQuestion, readonly ElementDurations[]>;
  readonly 'element-statistics': Asked<ElementStatisticsQuestion, readonly ElementStatistics[]>;
  readonly 'finished-instances': Asked<FinishedInstancesQuestion, readonly FinishedInstances[]>;
  readonly 'first-waiting-reasons': Asked<FirstWaitingReasonsQuestion, readonly FirstWaitingReason[]>;
  readonly 'incident-groups': Asked<IncidentGroupsQuestion, readonly IncidentGroup[]>;
  readonly 'incident-statistics': Asked<IncidentStatisticsQuestion, IncidentStatistics>;
  readonly 'incident-trend': Asked<IncidentTrendQuestion, readonly IncidentTrendEntry[]>;
  readonly 'instance-at': Asked<InstanceAtQuestion, InstanceAt | undefined>;
  readonly 'instance-history': Asked<InstanceHistoryQuestion, HistoryPage>;
  readonly 'instance-records': Asked<InstanceRecordsQuestion, InstanceRecords | undefined>;
  readonly 'instance-steps': Asked<InstanceStepsQuestion, InstanceSteps>;
  readonly 'job-failures': Asked<JobFailuresQuestion, readonly JobFailure[]>;
  readonly 'job-types': Asked<JobTypesQuestion, readonly JobTypeStatus[]>;
  readonly 'look-up': Asked<LookUpQuestion, Found | undefined>;
  readonly 'sequence-flows': Asked<SequenceFlowsQuestion, readonly TakenFlow[]>;
  readonly 'start-form': Asked<StartFormQuestion, StartForm>;
  readonly usage: Asked<UsageQuestion, readonly TenantUsage[]>;
  readonly 'variable-changes': Asked<VariableChangesQuestion, readonly VariableChange[]>;
  readonly 'variable-values': Asked<VariableValuesQuestion, readonly VariableValues[]>;
  readonly 'waiting-reasons': Asked<WaitingReasonsQuestion, readonly WaitingPlace[]>;
}
