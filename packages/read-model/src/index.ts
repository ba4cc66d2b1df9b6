/** `@grevy/read-model`: the record stream as tables that answer questions. */
export type * from './batch-operations.js';
export type { Change, Progress } from './progress.js';
export * from './query.js';
export * from './read-model.js';
export {
  gapsOf,
  READ_MODEL_FILE,
  startReadModel,
  type Gaps,
  type ReadModelOptions,
  type StartedReadModel,
} from './start-read-model.js';
export { MAX_FAILURE_MESSAGE_LENGTH } from './limits.js';
export { MergedReadModel } from './merging/merged-read-model.js';
export type { Part, PartSource } from './merging/parts.js';
export { answerRequest } from './requests/answer-request.js';
export type { PositionRequest, Request as ReadModelRequest } from './requests/request.js';
export { RequestingReadModel } from './requests/requesting-read-model.js';
export { decisionExpressions, type DecisionExpressions } from './decision-expressions.js';
export { causeOf } from './projection/cause.js';
export { like } from './search/pattern.js';
export { ReadModelError, ReadModelUnavailableError } from './storage/open-database.js';
export type { NewIncident, NewIncidents } from './projection/new-incidents.js';
export type { Past } from './restoring/restore.js';
export type * from './restoring/running-state.js';
export type { Retention } from './retention/remove-expired.js';
export type { Questions } from './questions/questions.js';
export type * from './questions/actor.js';
export type * from './questions/call-hierarchy.js';
export type * from './questions/command-log.js';
export type * from './questions/definition-resource.js';
export type * from './questions/definition-statistics.js';
export type * from './questions/element-durations.js';
export type * from './questions/element-statistics.js';
export type * from './questions/finished-instances.js';
export type * from './questions/first-waiting-reasons.js';
export type * from './questions/incident-groups.js';
export type * from './questions/incident-statistics.js';
export type * from './questions/incident-trend.js';
export type * from './questions/instance-at.js';
export type * from './questions/instance-history.js';
export type * from './questions/instance-records.js';
export type * from './questions/instance-steps.js';
export type * from './questions/job-failures.js';
export type * from './questions/job-types.js';
export type * from './questions/look-up.js';
export type * from './questions/sequence-flows.js';
export type * from './questions/start-form.js';
export type * from './questions/usage.js';
export type * from './questions/variable-changes.js';
export type * from './questions/variable-values.js';
export type * from './questions/waiting-reasons.js';
