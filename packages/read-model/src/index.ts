/** `@grevy/read-model`: the record stream as tables that answer queries. */
export { ANY_CHANGE, type Change, type Progress } from './progress.js';
export { type MissingHistory, missingHistoryOf } from './missing-history.js';
export { dueTasksQuery } from './entities/user-tasks/due-tasks.js';
export * from './query.js';
export * from './read-model.js';
export {
  DEFAULT_RETENTION,
  READ_MODEL_FILE,
  startReadModel,
  type StartedReadModel,
} from './start-read-model.js';
export { QueryThreadPool } from './thread/query-thread-pool.js';
export type { ReadModelImage } from './image/read-model-image.js';
export type { RequireSpace } from './storage/free-space.js';
export { gapsOf, type Gaps } from './restoring/gaps.js';
export { mergeDamagedFile, type SalvageOptions } from './restoring/older-file/merge-damaged-file.js';
export { mergeOlderFile } from './restoring/older-file/merge-older-file.js';
export type { MergeResult } from './restoring/older-file/merge-rows.js';
export { fileToSalvage, replaceReadModel } from './storage/damage.js';
export { copyPartition, reduceToPartition } from './restoring/divide-file.js';
export { lastRecordIn, verifyReadModel } from './storage/inspect-file.js';
export { READ_MODEL_VERSION } from './storage/schema.js';
export { digestOf, referencesIn } from './entities/document-references/references.js';
export { UPLOADED_FOR_HOLDER } from './entities/document-references/row.js';
export type { ProblemGroup } from './queries/problems/problem-group.js';
export type { IncidentCause } from './queries/problems/incident-causes.js';
export type { LateJobs } from './queries/problems/late-jobs.js';
export type { QueueFlow } from './queries/problems/queue-flows.js';
export type { JobGroup } from './queries/problems/job-group.js';
export type { RetriedJob, RetriedJobs } from './queries/problems/retried-jobs.js';
export type { JobQueue } from './queries/problems/job-queues.js';
export {
  checksumOf,
  type DocumentReference,
  type ReleasedReferencesQuery,
} from './queries/erasure/document-references.js';
export { existingInstances, inPages } from './selection/in-pages.js';
export { selectCases } from './selection/select-cases.js';
export { selectMessages } from './selection/select-messages.js';
export { catchUp, type LogEnds, resourceHistoryOf } from './selection/resource-history.js';
export { countItems, equals, IS_RUNNING, pagesOf, selectItems } from './selection/select-items.js';
export { ITEM_PERMISSIONS, permissionToFilter } from './selection/selecting-access.js';
export {
  type BatchOperationCheck,
  hasWholeSelection,
  showsBatchOperation,
} from './selection/shown-batch-operation.js';
export { Projection } from './projection/projection.js';
export type { Database } from './storage/sqlite.js';
export { indexContent } from './storage/variables/index-content.js';
export { INDEX_TABLES, VARIABLE_TABLES } from './storage/variables/tables.js';
export { MergedReadModel } from './merging/merged-read-model.js';
export type { Shard, ShardSource } from './merging/shards.js';
export { executeRequest } from './requests/execute-request.js';
export { untilAborted } from './until-aborted.js';
export { publicReadModel, type PublicReadModel } from './public-read-model.js';
export {
  resultOfBrokerResponse,
  toBrokerRequest,
  type BrokerReadModelRequest,
} from './requests/broker-request.js';
export type { PositionRequest, Request as ReadModelRequest } from './requests/request.js';
export { hasNoneStartEvent } from './entities/process-definitions/model-description.js';
export { RequestingReadModel } from './requests/requesting-read-model.js';
export { decodeResult } from './thread/decode-result.js';
export { RequestHandler } from './thread/request-handler.js';
export { keepingStatements } from './storage/kept-statements.js';
export { cursorText, cursorValues } from './search/cursor.js';
export { compared } from '@grevy/api/compared-values';
export { inMemoryFilter } from './search/in-memory-filter.js';
export { assembleResult } from './result-size.js';
export { openDatabase, ReadModelError, ReadModelUnavailableError } from './storage/open-database.js';
export { MAX_LOGGED_MESSAGE_LENGTH } from './limits.js';
export type { NewIncident, NewIncidents } from './entities/incidents/new-incidents.js';
export type * from './restoring/running-state.js';
export type { RetentionSource } from './retention/followed-retention.js';
export type { Retention } from './retention/remove-expired.js';
export type { Queries } from './queries/queries.js';
export type * from './queries/cases/cases.js';
export type * from './queries/definition-resource.js';
export type * from './queries/definition-statistics.js';
export { replayLinesOf } from './queries/replay-records.js';
export type { Pending, Unread } from './queries/instance-tree.js';
export { formOfTask, variablesOfTask } from './selection/task-with-form.js';
export type { FoundRequest, RequestPlace } from './queries/requests.js';
export type * from './queries/incident-statistics.js';
export type { FoundVariable } from './queries/instance-events/event-variables.js';
export type * from './queries/job-activity.js';
export type * from './queries/job-statistics.js';
export type * from './queries/job-types.js';
export type * from './queries/task-workload.js';
export { joinShares } from './queries/task-workload.js';
export { WORKABLE_STATES } from './entities/user-tasks/row.js';
export { countIn, meanOf, percentileOf, sumOfHistograms } from './queries/performance/histogram.js';
export type * from './queries/performance/process-trend.js';
export type { Period } from './queries/performance/selection.js';
export { HOUR_MS } from './storage/column-values.js';
export { clusterVariableId } from './entities/cluster-variables/fields.js';
export { permissionToRead } from './entities/entities.js';
export { seesEveryProcess } from './search/permissions.js';
export { causeOfMasked, isCauseMasked } from './masking/masked-cause.js';
export { formValueMask } from './masking/form-value.js';
export { HIDDEN, HIDDEN_TEXT } from './masking/masked-names.js';
export { variablesOfPath } from './search/business-value.js';
export { maskedDocument } from './masking/masked-document.js';
export { canReach } from './merging/change-groups.js';
export { type JobsWithBacklog, jobTypesWithBacklog } from './job-backlog.js';
export type { ScrubProgress } from './thread/whole-file-reads.js';
