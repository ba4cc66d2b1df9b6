// Definitions of an older release keep their meaning until they are deployed again (ADR 119). The server of 194e4764 wrote
// `older-definitions/194e4764.tar.gz`: it deployed FIRST and then SECOND, and one order waits for its job.
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { startServer } from '../../packages/grevy/dist/index.js';
import { FIRST, SECOND } from './older-definitions/files.js';

const ARCHIVE = fileURLToPath(new URL('older-definitions/194e4764.tar.gz', import.meta.url));

it('names them at the start, and gives them the new meaning when their files are deployed again', async () => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'grevy-older-'));
  onTestFinished(() => rm(dataDirectory, { recursive: true, force: true }));
  await promisify(execFile)('tar', ['-xzf', ARCHIVE, '-C', dataDirectory]);
  const warnings = [];
  const quiet = () => undefined;
  const warn = (_fields, message) => warnings.push(message);
  const logger = { trace: quiet, debug: quiet, info: quiet, warn, error: quiet };
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    managementPort: 0,
    dataDirectory,
    logger,
  });
  onTestFinished(() => server.stop());
  const client = new GrevyClient({ address: `127.0.0.1:${server.gatewayAddress.port}`, environment: {} });
  onTestFinished(async () => void (await client.close({ deadlineMs: 0 })));
  const calledVersions = [];
  client.openWorker({ type: 'accept', autoComplete: true, handler: async () => ({}) });
  client.openWorker({
    type: 'report',
    autoComplete: true,
    handler: async (job) => {
      calledVersions.push(JSON.parse(String(job.variables)).shipping);
      return {};
    },
  });

  await expect
    .poll(() => warnings.filter((message) => message?.includes('older release')), { timeout: 20_000 })
    .toEqual([
      'These definitions were deployed by an older release and keep its meaning: ' +
        "process 'order' (version 1, order.bpmn) ignores bindings; " +
        "process 'shipping' (version 2, shipping.bpmn) ignores version tags; " +
        "decision 'fee' (version 1, fee.dmn) ignores version tags; " +
        "form 'address' (version 1, address.form) ignores version tags. " +
        'Deploy their files again to get versions with the new meaning. Running instances keep the old one.',
    ]);
  await expect.poll(() => calledVersions, { timeout: 20_000 }).toEqual(['v2']);

  const { deployments } = await client.deployResource({ resources: FIRST });
  await client.deployResource({ resources: SECOND });
  await client.createProcessInstanceWithResult({ bpmnProcessId: 'order' });
  await client.createProcessInstanceWithResult({ bpmnProcessId: 'order', version: 1 });

  expect(deployments).toMatchObject([
    { process: { bpmnProcessId: 'order', version: 2 } },
    { process: { bpmnProcessId: 'shipping', version: 3 } },
    { process: { bpmnProcessId: 'plain', version: 1 } },
    { decision: { version: 2 } },
    { decisionRequirements: { version: 2 } },
    { form: { version: 2 } },
  ]);
  expect(calledVersions).toEqual(['v2', 'v1', 'v2']);
});
