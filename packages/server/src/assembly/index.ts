/** `@grevy/server/assembly`: the parts of a server that need no disk, thread or port. The simulator assembles them in one thread. */
export { brokerReport } from '../broker-report.js';
export { clusterReadModel } from '../cluster/cluster-read-model.js';
export { handleRequests } from '../cluster/handle-requests.js';
export { WorkerSurvey } from '../cluster/worker-survey.js';
export { STOP_GRACE_MS } from '../limits.js';
export { ledPartitions, restServerState } from '../rest-server-state.js';
export { gatewayOptionsOf, type RestBackend, restOptionsOf } from './api-options.js';
export { assemble, type Frontend } from './assemble.js';
