// A single broker whose disk is full for a moment goes on by itself.
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';

test.skipIf(process.platform !== 'linux')(
  'a partition rejects commands while its log cannot be written, and loses nothing',
  async () => {
    // Given
    const data = await mkdtemp(join(tmpdir(), 'grevy-full-disk-'));
    const server = await startServer(['--data', data, '--no-read-model']);
    const calls = new GatewayCalls(server.address);
    onTestFinished(async () => {
      calls.close();
      await server.stop();
      await rm(data, { recursive: true });
    });
    const health = async () => (await new ManagementCalls(server.managementAddress).get('/health')).status;
    const create = () =>
      calls.call('CreateProcessInstance', { bpmnProcessId: 'orders', version: -1, variables: '{}' });
    const limitFiles = (bytes: string) =>
      execFileSync('prlimit', [`--pid=${server.process.pid}`, `--fsize=${bytes}:`]);
    const content = Buffer.from(chargeProcess('orders'));
    await calls.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
    const before = await create();

    // When
    limitFiles('1');
    const during = create();
    await expect.poll(health).toBe(503);
    await expect(create()).rejects.toThrow(/RESOURCE_EXHAUSTED/);
    limitFiles('unlimited');

    // Then
    const created = [before, await during, await create()].map((instance) => instance['processInstanceKey']);
    expect(await health()).toBe(204);
    const request = { type: 'orders', worker: 'test', timeout: 60_000, maxJobsToActivate: 10 };
    const jobs = (await calls.collect('ActivateJobs', request)).flatMap((answer) => answer['jobs']);
    expect(jobs).toMatchObject(created.map((processInstanceKey) => ({ processInstanceKey })));
  },
);
