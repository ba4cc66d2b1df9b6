/** DeployResource: deploys processes, decisions and forms. */
import { deploy } from './deployment.js';
import { deploymentsOf } from './deployment-metadata.js';
import type { UnaryRpc } from './unary-rpc.js';

export const deployResource: UnaryRpc<'DeployResource'> = {
  name: 'DeployResource',
  handle: async (request, caller, services) => {
    const tenantId = services.tenants.ofRequest('DeployResource', request.tenantId, caller);
    const { key, value, warned } = await deploy(request.resources, tenantId, caller, services);
    return { key, deployments: deploymentsOf(value), tenantId: value.tenantId, ...warned };
  },
};
