// The Python client `camunda-orchestration-sdk`, unmodified: user tasks and documents.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { reviewProcess } from '@grevy/test-support/models/review-process';
import { pythonRestDriver } from '@grevy/test-support/clients/toolchains';
import { startServer } from '@grevy/test-support/server/running-server';
import { send } from '@grevy/test-support/rest/rest-calls';

const program = await pythonRestDriver();

describe.skipIf(program === undefined)('the Python client over REST', () => {
  let server, client;
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    client = await DriverProcess.start(program, `http://${server.restAddress}/v2`);
  });
  afterAll(async () => {
    await client?.close();
    await server?.stop();
  });

  const call = async (name, request) => (await client.call(name, request)).result;

  it('claims, updates and completes a native user task', async () => {
    await call('deploy', { xml: reviewProcess('reviewed', { hasListener: false }) });
    const { processInstanceKey } = await call('start', { processDefinitionId: 'reviewed' });
    const { items } = await call('searchUserTasks', {
      filter: { state: 'CREATED', candidateGroup: 'sales' },
    });
    expect(items).toMatchObject([{ name: 'Review', processInstanceKey, assignee: null }]);
    const key = items[0].userTaskKey;
    const claim = (assignee) => call('assign', { key, assignee, allowOverride: false });
    await claim('ann');
    await expect(claim('bob')).rejects.toMatchObject({ code: 'ConflictError' });
    await call('unassign', { key });
    await claim('bob');
    await call('update', { key, changeset: { priority: 80, dueDate: '2030-01-02T03:04:05+00:00' } });
    await call('complete', { key, variables: { approved: true } });
    expect(await call('getUserTask', { key })).toMatchObject({
      state: 'COMPLETED',
      assignee: 'bob',
      priority: 80,
      dueDate: '2030-01-02T03:04:05+00:00',
    });
    const metrics = await (await fetch(`http://${server.managementAddress}/actuator/prometheus`)).text();
    expect(metrics).toMatch(/^grevy_user_task_events_total\{.*action="completed".*\} 1$/m);
    await expect(call('complete', { key })).rejects.toMatchObject({ code: 'NotFoundError' });
  });

  it('denies a completion as a task listener', async () => {
    await call('deploy', { xml: reviewProcess('guarded') });
    const { processInstanceKey } = await call('start', { processDefinitionId: 'guarded' });
    const [{ userTaskKey }] = (await call('searchUserTasks', { filter: { processInstanceKey } })).items;
    // The driver makes one call at a time, and this one waits for the listener.
    const completion = send(server, 'POST', `/user-tasks/${userTaskKey}/completion`);
    const { jobs } = await call('activateJobs', { type: 'guarded', timeout: 60_000, maxJobsToActivate: 1 });
    expect(jobs).toMatchObject([{ listenerEventType: 'COMPLETING', userTask: { userTaskKey } }]);
    const result = { type: 'userTask', denied: true, deniedReason: 'Too early' };
    await call('completeJob', { key: jobs[0].jobKey, result });
    expect(await completion).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining('Too early') },
    });
  });

  it('uploads documents alone and in a batch, downloads and deletes them', async () => {
    const download = ({ documentId, storeId, contentHash }) =>
      call('download', { documentId, storeId, contentHash });
    const customProperties = { year: 2030 };
    const document = await call('upload', {
      name: 'März.txt',
      text: 'Grüße',
      metadata: { customProperties },
    });
    expect(document.metadata).toMatchObject({ fileName: 'März.txt', size: 7, customProperties });
    expect(await download(document)).toBe('Grüße');
    await call('deleteDocument', { documentId: document.documentId });
    await expect(download(document)).rejects.toMatchObject({ code: 'NotFoundError' });

    const { createdDocuments } = await call('uploadBatch', {
      files: { 'a.txt': 'first', 'b.txt': 'second' },
      metadata: [{ fileName: 'renamed.txt' }, {}],
    });
    expect(createdDocuments.map(({ metadata }) => metadata.fileName)).toEqual(['renamed.txt', 'b.txt']);
    expect(await Promise.all(createdDocuments.map(download))).toEqual(['first', 'second']);
  });
});
