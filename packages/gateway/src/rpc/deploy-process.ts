/**
 * The deprecated gRPC call DeployProcess. It works like DeployResource for the default tenant, but its response lists only
 * processes.
 */
import { deployResources } from '../commands/deploy-resources.js';
import { int64OfKey } from '../grpc/int64.js';
import { processMetadata } from './deployment-metadata.js';
import { commandRpc } from './unary-rpc.js';

export const deployProcessRpc = commandRpc('DeployProcess', deployResources, {
  request: ({ processes }) => ({
    files: processes.map(({ name, definition }) => ({ name, content: definition })),
    tenantId: undefined,
  }),
  response: ({ key, deployment, ...warned }) => ({
    key: int64OfKey(key),
    processes: deployment.processesMetadata.map(processMetadata),
    ...warned,
  }),
});
