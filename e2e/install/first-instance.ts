import { expect } from 'vitest';
import type { Application } from '@grevy/test-support/install/application';
import { MODELS } from './library-checks.js';
import type { NodeVersion } from '@grevy/test-support/install/node-versions';
import { withServer } from './started-gateway.js';

/** Starts the installed server, deploys a process, creates an instance and finds it again in the read model. */
export async function expectFirstInstance(application: Application, node?: NodeVersion): Promise<void> {
  await application.write(MODELS);
  await withServer(application, node, async ({ gateway, rest }) => {
    await application.run(node, 'grevy', 'deploy', 'order.bpmn', '--address', gateway);
    const created = await application.run(node, 'grevy', 'create', 'order', '--address', gateway);
    expect(created).toMatch(/^\d+ \(order, version 1\)\n$/);
    const instance = `http://${rest}/v2/process-instances/${created.replace(/ .*\n/, '')}`;
    await expect
      .poll(async () => (await fetch(instance)).json())
      .toMatchObject({ processDefinitionId: 'order' });
  });
}
