// A poll for one job always gets a full batch, which must not make the gateway expect further jobs (ADR 28).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { GrevyClient } from '@grevy/client';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import { recordsIn } from '@grevy/test-support/server/record-file';
import { startWithoutHistory } from '@grevy/test-support/server/running-server';

it('writes one activation for each job, and no empty one', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-single-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const recordsFile = join(directory, 'records.jsonl');
  const server = await startWithoutHistory({ recordsFile });
  onTestFinished(async () => void (await server.stop()));
  const client = new GrevyClient({ address: server.address });
  onTestFinished(async () => void (await client.close()));
  await deployWork(client, 'work');
  const poll = async (requestTimeout: number) => {
    const request = { type: 'work', worker: 'one', timeout: 600_000, maxJobsToActivate: 1, requestTimeout };
    let count = 0;
    for await (const { jobs } of client.activateJobs(request)) count += jobs.length;
    return count;
  };

  for (const backlog of [1, 1, 5, 1]) {
    await startWork(client, 'work', backlog);
    for (let job = 0; job < backlog; job++) expect(await poll(30_000)).toBe(1);
    expect(await poll(-1)).toBe(0);
  }

  await client.close();
  await server.stop();
  const batches = (await recordsIn(recordsFile)).filter(
    ({ valueType, intent }) => valueType === 'JOB_BATCH' && intent === 'ACTIVATED',
  );
  expect(batches.map(({ value }) => value['jobKeys'].length)).toEqual([1, 1, 1, 1, 1, 1, 1, 1]);
});
