/**
 * Lists every read model query by name, with its result type. `run-query.ts` maps each name to the query's definition, which
 * contains its SQL and the code that merges and masks its results.
 */
import type {
  CommandLogEntry,
  ElementDurations,
  ElementStatistics,
  BusyInstance,
  FinishedInstances,
  FirstWaitingReason,
  FoundEntity,
  HistoryPage,
  IncidentGroup,
  IncidentTrendEntry,
  InstanceAt,
  InstanceGroup,
  InstanceSteps,
  RestartSource,
  SinceCancellation,
  RunningVersion,
  JobFailure,
  MessageOverview,
  SlowestInstances,
  TakenFlow,
  VariableChange,
  WaitState,
  StartTimer,
} from '@grevy/api';
import type { Page } from '../query.js';
import type { ProblemGroupsQuery } from './problems/problem-group.js';
import type { IncidentCause } from './problems/incident-causes.js';
import type { AddressedTasks } from './problems/addressed-tasks.js';
import type { BannedInstance } from './problems/banned-instances.js';
import type { LateJobs, LateJobsQuery } from './problems/late-jobs.js';
import type { QueueFlow, QueueFlowsQuery } from './problems/queue-flows.js';
import type { HeldJobs, HeldJobsQuery } from './problems/held-jobs.js';
import type { FastLoop, FastLoopsQuery } from './problems/fast-loops.js';
import type { DeadlockedInstances, DeadlocksQuery } from './problems/deadlocked-instances.js';
import type { FinishedJob, LastFinishedJobsQuery } from './problems/last-finished-jobs.js';
import type { RetriedJobs } from './problems/retried-jobs.js';
import type { JobQueue, JobQueuesQuery } from './problems/job-queues.js';
import type { DeadlinesQuery, MissedDeadline } from './problems/missed-deadlines.js';
import type { BusiestInstancesQuery } from './busiest-instances.js';
import type { MessageOverviewQuery } from './messages/message-overview.js';
import type { Candidates, CandidatesQuery } from './messages/near-miss-candidates.js';
import type { CallHierarchyEntry, CallHierarchyQuery } from './call-hierarchy.js';
import type { Cases, CasesQuery } from './cases/cases.js';
import type { AuditGroups, AuditGroupsQuery } from './audit-groups.js';
import type { CommandLogQuery, CommandPlace } from './command-log.js';
import type { DefinitionResource, DefinitionResourceQuery } from './definition-resource.js';
import type { DefinitionStatistics, DefinitionStatisticsQuery } from './definition-statistics.js';
import type { DurationCounts, ElementDurationsQuery } from './element-durations.js';
import type { ElementStatisticsQuery } from './element-statistics.js';
import type { EmbeddedFormQuery } from './embedded-form.js';
import type {
  AddressesQuery,
  CaseInstance,
  CaseMessage,
  KeysQuery,
  MessageAddress,
} from './erasure/case-parts.js';
import type {
  DocumentReference,
  HeldDocumentsQuery,
  ReleasedReferencesQuery,
} from './erasure/document-references.js';
import type { FinishedInstancesQuery } from './finished-instances.js';
import type { FirstWaitingReasonsQuery } from './first-waiting-reasons.js';
import type { IncidentGroupsQuery } from './incident-groups.js';
import type { IncidentStatistics, IncidentStatisticsQuery } from './incident-statistics.js';
import type { IncidentTrendQuery } from './incident-trend.js';
import type { InstanceAtQuery } from './instance-at.js';
import type { EventSender, EventSendersQuery } from './instance-events/event-senders.js';
import type { FoundEvents, InstanceEventsQuery } from './instance-events/instance-events.js';
import type { MissedMessage, MissedMessagesQuery } from './instance-events/missed-messages.js';
import type { InstanceOutcome, InstanceOutcomesQuery } from './instance-outcomes.js';
import type { InstanceHistoryQuery } from './instance-history.js';
import type { InstanceRecords, InstanceRecordsQuery } from './instance-records.js';
import type { InstanceStepsQuery } from './instance-steps.js';
import type { JobActivityQuery, JobActivityRow } from './job-activity.js';
import type { JobFailuresQuery } from './job-failures.js';
import type { JobEventCount, JobStatisticsQuery } from './job-statistics.js';
import type { JobPoliciesQuery, ListedJobPolicy } from './job-policies.js';
import type { JobTypesQuery, OpenJobs } from './job-types.js';
import type { LookUpQuery } from './look-up.js';
import type { ElementTimes, ElementTimesQuery } from './performance/element-times.js';
import type { ProcessPaths, ProcessPathsQuery } from './performance/process-paths.js';
import type { ProcessTrend, ProcessTrendQuery } from './performance/process-trend.js';
import type { SlowestInstancesQuery } from './performance/slowest-instances.js';
import type { InstanceFingerprintsQuery } from './instance-fingerprints.js';
import type { NextStepQuery, NextStepResult } from './next-step.js';
import type { FoundRequest, RequestsQuery } from './requests.js';
import type { FoundRestarts, RestartLinksQuery } from './restarts/restart-links.js';
import type { RestartSourceQuery } from './restarts/restart-source.js';
import type { SinceCancellationQuery } from './restarts/since-cancellation.js';
import type { SequenceFlowsQuery } from './sequence-flows.js';
import type { StartForm, StartFormQuery } from './start-form.js';
import type { StoppedSchedule } from './problems/stopped-schedules.js';
import type { ShownFieldsQuery } from './shown-fields.js';
import type { ChangedValue, ShownValuesQuery } from './shown-values.js';
import type { StartTimersQuery } from './start-timers.js';
import type { SubscriptionStatistics, SubscriptionStatisticsQuery } from './subscription-statistics.js';
import type { TaskWorkloadQuery, WorkloadCounts } from './task-workload.js';
import type { TenantUsage, UsageQuery } from './usage.js';
import type { VariableChangesQuery } from './variable-changes.js';
import type { InstanceTokens, InstanceTokensQuery } from './instance-tokens.js';
import type { InstanceStatesQuery } from './instance-states.js';
import type { BoundFile, BoundFilesQuery } from './bound-files.js';
import type { RunningVersionsQuery } from './running-versions.js';
import type { VariableNamesQuery } from './variable-names.js';
import type { VariableValues, VariableValuesQuery } from './variable-values.js';
import type { PlacedWaitState, WaitStatesQuery } from './wait-states/wait-states.js';
import type { WaitingReasonsQuery } from './waiting-reasons.js';

interface QueryType<Input, Result> {
  readonly query: Input;
  readonly result: Result;
}

/** The queries by name. A result is undefined if the queried entity does not exist, or the caller has no access to it. */
export interface Queries {
  readonly 'audit-groups': QueryType<AuditGroupsQuery, AuditGroups>;
  readonly 'call-hierarchy': QueryType<CallHierarchyQuery, readonly CallHierarchyEntry[] | undefined>;
  readonly cases: QueryType<CasesQuery, Cases>;
  readonly 'command-date': QueryType<CommandPlace, string | undefined>;
  readonly 'command-log': QueryType<CommandLogQuery, readonly CommandLogEntry[]>;
  readonly 'definition-resource': QueryType<DefinitionResourceQuery, DefinitionResource | undefined>;
  readonly 'definition-statistics': QueryType<DefinitionStatisticsQuery, DefinitionStatistics>;
  readonly 'element-duration-counts': QueryType<ElementDurationsQuery, readonly DurationCounts[]>;
  readonly 'element-durations': QueryType<ElementDurationsQuery, readonly ElementDurations[]>;
  readonly 'element-statistics': QueryType<ElementStatisticsQuery, readonly ElementStatistics[]>;
  readonly 'element-times': QueryType<ElementTimesQuery, ElementTimes>;
  readonly 'embedded-form': QueryType<EmbeddedFormQuery, DefinitionResource | undefined>;
  readonly 'busiest-instances': QueryType<BusiestInstancesQuery, readonly BusyInstance[]>;
  readonly 'finished-instances': QueryType<FinishedInstancesQuery, readonly FinishedInstances[]>;
  readonly 'first-waiting-reasons': QueryType<FirstWaitingReasonsQuery, readonly FirstWaitingReason[]>;
  readonly 'incident-groups': QueryType<IncidentGroupsQuery, readonly IncidentGroup[]>;
  readonly 'incident-statistics': QueryType<IncidentStatisticsQuery, IncidentStatistics>;
  readonly 'incident-trend': QueryType<IncidentTrendQuery, readonly IncidentTrendEntry[]>;
  readonly 'instance-at': QueryType<InstanceAtQuery, InstanceAt | undefined>;
  readonly 'event-senders': QueryType<EventSendersQuery, readonly EventSender[]>;
  readonly 'missed-messages': QueryType<MissedMessagesQuery, readonly MissedMessage[]>;
  readonly 'instance-outcomes': QueryType<InstanceOutcomesQuery, readonly InstanceOutcome[]>;
  readonly 'instance-events': QueryType<InstanceEventsQuery, FoundEvents | undefined>;
  readonly 'instance-history': QueryType<InstanceHistoryQuery, HistoryPage>;
  readonly 'instance-records': QueryType<InstanceRecordsQuery, InstanceRecords | undefined>;
  readonly 'instance-steps': QueryType<InstanceStepsQuery, InstanceSteps>;
  readonly 'job-activity': QueryType<JobActivityQuery, readonly JobActivityRow[]>;
  readonly 'job-failures': QueryType<JobFailuresQuery, readonly JobFailure[]>;
  readonly 'job-statistics': QueryType<JobStatisticsQuery, readonly JobEventCount[]>;
  readonly 'task-workload': QueryType<TaskWorkloadQuery, WorkloadCounts>;
  readonly 'job-policies': QueryType<JobPoliciesQuery, readonly ListedJobPolicy[]>;
  readonly 'job-types': QueryType<JobTypesQuery, readonly OpenJobs[]>;
  readonly 'look-up': QueryType<LookUpQuery, FoundEntity | undefined>;
  readonly 'message-overview': QueryType<MessageOverviewQuery, MessageOverview>;
  readonly 'near-miss-candidates': QueryType<CandidatesQuery, Candidates>;
  readonly 'process-paths': QueryType<ProcessPathsQuery, ProcessPaths>;
  readonly 'process-trend': QueryType<ProcessTrendQuery, ProcessTrend>;
  readonly requests: QueryType<RequestsQuery, readonly FoundRequest[]>;
  readonly 'next-step': QueryType<NextStepQuery, NextStepResult>;
  readonly 'instance-fingerprints': QueryType<InstanceFingerprintsQuery, readonly string[]>;
  readonly 'sequence-flows': QueryType<SequenceFlowsQuery, readonly TakenFlow[]>;
  readonly 'slowest-instances': QueryType<SlowestInstancesQuery, SlowestInstances>;
  readonly 'start-form': QueryType<StartFormQuery, StartForm>;
  readonly 'feed-installation': QueryType<object, string | undefined>;
  readonly 'shown-fields': QueryType<ShownFieldsQuery, readonly string[]>;
  readonly 'shown-values': QueryType<ShownValuesQuery, readonly ChangedValue[]>;
  readonly 'start-timers': QueryType<StartTimersQuery, readonly StartTimer[]>;
  readonly 'subscription-statistics': QueryType<
    SubscriptionStatisticsQuery,
    readonly SubscriptionStatistics[]
  >;
  readonly usage: QueryType<UsageQuery, readonly TenantUsage[]>;
  readonly 'variable-changes': QueryType<VariableChangesQuery, readonly VariableChange[]>;
  readonly 'variable-names': QueryType<VariableNamesQuery, readonly string[]>;
  readonly 'instance-tokens': QueryType<InstanceTokensQuery, readonly InstanceTokens[]>;
  readonly 'instance-states': QueryType<InstanceStatesQuery, readonly InstanceGroup[]>;
  readonly 'bound-files': QueryType<BoundFilesQuery, readonly BoundFile[]>;
  readonly 'running-versions': QueryType<RunningVersionsQuery, readonly RunningVersion[]>;
  readonly 'variable-values': QueryType<VariableValuesQuery, readonly VariableValues[]>;
  readonly 'wait-states': QueryType<WaitStatesQuery, Page<PlacedWaitState>>;
  readonly 'waiting-reasons': QueryType<WaitingReasonsQuery, readonly WaitState[]>;

  // The following queries are used only by the server itself.
  readonly 'case-addresses': QueryType<KeysQuery, readonly MessageAddress[]>;
  readonly 'case-instances': QueryType<KeysQuery, readonly CaseInstance[]>;
  readonly 'case-messages': QueryType<AddressesQuery, readonly CaseMessage[]>;
  readonly 'existing-instances': QueryType<KeysQuery, readonly number[]>;
  readonly 'held-documents': QueryType<HeldDocumentsQuery, readonly number[]>;
  readonly 'incident-causes': QueryType<ProblemGroupsQuery, readonly IncidentCause[]>;
  readonly 'addressed-tasks': QueryType<ProblemGroupsQuery, readonly AddressedTasks[]>;
  readonly 'stopped-schedules': QueryType<ProblemGroupsQuery, readonly StoppedSchedule[]>;
  readonly 'banned-instances': QueryType<ProblemGroupsQuery, readonly BannedInstance[]>;
  readonly 'late-jobs': QueryType<LateJobsQuery, readonly LateJobs[]>;
  readonly 'queue-flows': QueryType<QueueFlowsQuery, readonly QueueFlow[]>;
  readonly 'held-jobs': QueryType<HeldJobsQuery, readonly HeldJobs[]>;
  readonly 'last-finished-jobs': QueryType<LastFinishedJobsQuery, readonly FinishedJob[]>;
  readonly 'fast-loops': QueryType<FastLoopsQuery, readonly FastLoop[]>;
  readonly 'deadlocked-instances': QueryType<DeadlocksQuery, readonly DeadlockedInstances[]>;
  readonly 'retried-jobs': QueryType<ProblemGroupsQuery, readonly RetriedJobs[]>;
  readonly 'job-queues': QueryType<JobQueuesQuery, readonly JobQueue[]>;
  readonly 'missed-deadlines': QueryType<DeadlinesQuery, readonly MissedDeadline[]>;
  readonly 'restart-links': QueryType<RestartLinksQuery, readonly FoundRestarts[]>;
  readonly 'restart-source': QueryType<RestartSourceQuery, readonly RestartSource[]>;
  readonly 'since-cancellation': QueryType<SinceCancellationQuery, readonly SinceCancellation[]>;
  readonly 'references-of-holders': QueryType<KeysQuery, readonly DocumentReference[]>;
  readonly 'released-references': QueryType<ReleasedReferencesQuery, readonly DocumentReference[]>;
}
