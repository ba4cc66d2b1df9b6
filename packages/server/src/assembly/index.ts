/** `@grevy/server/assembly`: the parts of a server that need no disk, thread or port. The simulator assembles them in one thread. */
export { brokerReport } from '../broker-report.js';
export { clusterReadModel } from '../cluster/cluster-read-model.js';
export { handleRequests } from '../cluster/handle-requests.js';
export { ledPartitions, restServerState } from '../rest-server-state.js';
export { assemble } from './assemble.js';
export { portlessFrontend } from './portless-frontend.js';
