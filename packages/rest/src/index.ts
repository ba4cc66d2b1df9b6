/** The Orchestration Cluster API /v2 over bus and read model. */
export { openRestApi, type RestApi, type RestApiOptions, startRestApi } from './rest-api.js';
export type {
  BrokerReport,
  ExporterReport,
  PartitionState,
  ServerProblem,
  ServerState,
} from './rest-services.js';
export { readClusterStatus } from './cluster-status.js';
export { connectorOverviewOf } from './connectors/connector-overview.js';
export { type AddressedTask, TaskReaders } from './people/task-readers.js';
export type { RestServerSettings } from './http/rest-server.js';
export type { BrowserSignInSettings } from './sign-in/issuer-sessions.js';
export type { ReadSecret } from './sign-in/session-secret.js';
export { CaseDocuments, uploadsFor } from './documents/case-documents.js';
export * from './documents/document-entry.js';
export { DocumentStore } from './documents/document-store.js';
export {
  distinctStores,
  type DocumentLimits,
  type DocumentStores,
  writableStores,
} from './documents/document-stores.js';
export {
  removeAbandonedUploads,
  removeAllDocuments,
  removeExpiredDocuments,
} from './documents/document-sweep.js';
export { MemoryStorage } from './documents/memory-storage.js';
export * from './documents/object-storage.js';
export type { PublicAddressSettings } from './http/public-address.js';
export { boundModels, formModel } from './bound-models.js';
export { caseNameOf } from './inbox/case-name.js';
export { OPERATIONS } from './operations/operations.js';
export type {
  AgedConnectorReport,
  ConnectorReport,
  ConnectorReportStore,
} from './connectors/connector-reports.js';
