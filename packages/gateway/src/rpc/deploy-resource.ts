/** Translates the gRPC call DeployResource into its gateway command. */
import { deployResources } from '../commands/deploy-resources.js';
import { int64OfKey } from '../grpc/int64.js';
import { deploymentsOf } from './deployment-metadata.js';
import { commandRpc } from './unary-rpc.js';

export const deployResourceRpc = commandRpc('DeployResource', deployResources, {
  request: ({ resources, tenantId }) => ({ files: resources, tenantId }),
  response: ({ key, deployment, ...warned }) => ({
    key: int64OfKey(key),
    deployments: deploymentsOf(deployment),
    tenantId: deployment.tenantId,
    ...warned,
  }),
});
