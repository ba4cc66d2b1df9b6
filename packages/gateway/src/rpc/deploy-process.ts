/** DeployProcess (deprecated): as DeployResource, for the default tenant; answers with the processes only. */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { deploy } from './deployment.js';
import { processMetadata } from './deployment-metadata.js';
import type { UnaryRpc } from './unary-rpc.js';

export const deployProcess: UnaryRpc<'DeployProcess'> = {
  name: 'DeployProcess',
  handle: async (request, caller, services) => {
    const files = request.processes.map(({ name, definition }) => ({ name, content: definition }));
    const { key, value, warned } = await deploy(files, DEFAULT_TENANT_ID, caller, services);
    return { key, processes: value.processesMetadata.map(processMetadata), ...warned };
  },
};
