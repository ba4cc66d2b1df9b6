/** Moves running instances and their history into Grevy (spec 37 §1). */
export type * from './bundle/bundle-item.js';
export * from './bundle/bundle.js';
export type { DocumentReference, DocumentSource } from './bundle/document-references.js';
export { bundleInMemory } from './bundle/memory-bundle.js';
export { openBundle } from './bundle/open-bundle.js';
export { writeBundle, type WriteOptions } from './bundle/write-bundle.js';
export { applyBundle, type ApplyResult } from './target/apply-bundle.js';
export { checkBundle, type CheckOptions } from './target/check/check-bundle.js';
export {
  allFindingsOf,
  type CheckReport,
  type FindingGroup,
  type ProcessReport,
} from './target/check/check-report.js';
export { documentSourceOf } from './target/documents.js';
export { abortImport, releaseImport } from './target/end-import.js';
export { exportServer, liftHold } from './target/export-server.js';
export type { ImportStep, OnProgress } from './target/import-progress.js';
export { formatStored, type ImportState, readImportState } from './target/import-status.js';
export { ServerConnection, ServerError } from './target/server-connection.js';
export type { Note } from './target/shared-data/shared-data.js';
export * from './target/transport.js';
export { verifyBundle, type VerifyResult } from './target/verify-bundle.js';
export { MergedSource, openRecordSource } from './records/open-records.js';
export type { RecordSelection, RecordSource } from './records/record-source.js';
export { SortedSpill } from './records/sorted-spill.js';
export { shadowRun, type ShadowRunOptions } from './shadow-run.js';
export { readRecords, type RecordOptions } from './readers/records/read-records.js';
export { ModelFiles } from './readers/model-files.js';
export { DueDates } from './readers/rest/due-dates.js';
export { readSearches } from './readers/rest/read-searches.js';
export { isStateDump, readStateDumps } from './readers/state-dump/read-state-dumps.js';
export { sourcePositions } from './readers/state-dump/source-positions.js';
export { fetchAssignees, withAssignees } from './readers/tasklist-assignees.js';
export { HistoryPlan, type HistoryCounts } from './history/history-plan.js';
export { readRecordedHistory } from './history/recorded-history.js';
export { readSearchedHistory } from './history/searched-history.js';
export { retentionOf, sendHistory } from './history/send-history.js';
