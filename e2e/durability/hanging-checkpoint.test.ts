// The file system below the state of one partition accepts no writes any more.
import { cpSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { HAS_LOOP_DEVICE, LoopDisk } from '@grevy/test-support/processes/loop-disk';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startWithoutHistory } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const MODEL = taskProcess('waiting', [['task', 'work']]);
const EVENTUALLY = { timeout: 45_000, interval: 250 };

it.skipIf(!HAS_LOOP_DEVICE)(
  'a checkpoint that hangs is a stall, and the other partitions keep taking theirs',
  async () => {
    const dataDirectory = directoryWith();
    const settings = { dataDirectory, partitionCount: 3 };
    // After a restart, the partitions have to read these instances from their checkpoints.
    const first = await startWithoutHistory(settings);
    const creator = new GrevyClient({ address: first.address, environment: {} });
    await creator.deployResource({ resources: [{ name: 'waiting.bpmn', content: Buffer.from(MODEL) }] });
    const keys: string[] = [];
    while (keys.length < 18)
      keys.push((await creator.createProcessInstance({ bpmnProcessId: 'waiting' })).processInstanceKey);
    await creator.close();
    await first.stop();
    const state = join(dataDirectory, 'partitions/2/state');
    renameSync(state, `${state}.moved`);
    const disk = new LoopDisk(state);
    onTestFinished(() => disk.remove());
    cpSync(`${state}.moved`, state, { recursive: true });
    const server = await startWithoutHistory(settings, { GREVY_BROKER_PARTITIONTHREADS: '0' });
    onTestFinished(async () => {
      disk.thaw();
      await server.stop('SIGKILL');
    });
    const client = new GrevyClient({ address: server.address, environment: {} });
    onTestFinished(() => client.close());
    const management = new ManagementCalls(server.managementAddress);
    const work = async () => {
      for (const processInstanceKey of keys.splice(0, 6))
        await client.cancelProcessInstance({ processInstanceKey });
      // The response waits for all partitions.
      management.post('/actuator/partitions/takeSnapshot').catch(() => undefined);
    };
    const upToDate = async () => {
      const { body } = await management.get('/actuator/partitions');
      return [1, 2, 3].filter((id) => body[id].processedPositionInSnapshot === body[id].processedPosition);
    };
    await work();
    await expect.poll(upToDate, EVENTUALLY).toEqual([1, 2, 3]);

    disk.freeze();
    for (let round = 0; round < 2; round++) {
      await work();
      await expect.poll(upToDate, EVENTUALLY).toEqual([1, 3]);
    }

    await expect
      .poll(async () => (await management.get('/actuator/health')).text, EVENTUALLY)
      .toContain('The checkpoint of partition 2 makes no progress');
    expect((await management.get('/health')).status).toBe(503);
    expect((await management.get('/ready')).status).toBe(204);

    disk.thaw();
    await expect.poll(upToDate, EVENTUALLY).toEqual([1, 2, 3]);
    await expect.poll(async () => (await management.get('/health')).status, EVENTUALLY).toBe(204);
  },
);
