// A hierarchy that is larger than any batch or request moves to a server that is killed in the middle of it (spec 37 §9).
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ITEM_LOOP } from '@grevy/test-support/models/waiting-orders';
import { applyState, exportState, importCall } from '@grevy/test-support/rest/import-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { startServer } from '@grevy/test-support/server/running-server';

const ITEMS = 20_000;
const WAIT = { timeout: 120_000, interval: 500 };

it('imports an instance with 20,000 items', { timeout: 400_000 }, async () => {
  const source = await startEmbeddedApi({ partitionCount: 1, isReadable: false });
  onTestFinished(source.stop);
  await deployed(source, ITEM_LOOP);
  const body = {
    processDefinitionId: 'items',
    variables: { items: Array.from({ length: ITEMS }, (_, index) => index) },
  };
  await send(source, 'POST', '/process-instances', { body });
  // The hold waits until all items have been activated.
  const state = await exportState(source);
  const parts = state.hierarchies;
  const entries = parts.flatMap((part) => part.entries);
  expect([parts.length > 10, entries.filter(({ type }) => type === 'JOB').length]).toEqual([true, ITEMS]);

  const directory = await mkdtemp(join(tmpdir(), 'grevy-import-'));
  let target = await startServer(['--data', directory]);
  onTestFinished(async () => {
    await target.stop();
    await rm(directory, { recursive: true });
  });
  const countOf = async (resource: string) =>
    (await send(target, 'POST', `/${resource}/search`, { body: { page: { limit: 1 } } })).body.page
      .totalItems;

  await applyState(target, { ...state, hierarchies: [] });
  for (const [index, { rootKey, entries: ofPart }] of parts.slice(0, 5).entries()) {
    const hierarchies = [{ rootKey, entries: ofPart, part: index + 1, partCount: parts.length }];
    await importCall(target, 'instances', { bundleId: 'bundle', hierarchies });
  }
  await target.stop('SIGKILL');
  target = await startServer(['--data', directory]);
  expect((await send(target, 'GET', '/grevy/import')).body.partitions).toMatchObject([
    { hold: 'IMPORT', hierarchies: 0, incompleteHierarchies: 1 },
  ]);
  expect(await countOf('element-instances')).toBe(0);

  expect(await applyState(target, state)).toEqual([
    'UNCHANGED',
    ...Array(parts.length - 1).fill('STORED'),
    'IMPORTED',
  ]);
  await importCall(target, 'release');
  await target.stop('SIGKILL');
  target = await startServer(['--data', directory]);

  const { rootKey } = parts[0];
  const reasonsOf = async () =>
    (await send(target, 'GET', `/grevy/process-instances/${rootKey}/waiting-reasons`)).body.items?.map(
      ({ reason }) => reason,
    );
  await expect
    .poll(reasonsOf, WAIT)
    .toContainEqual({ kind: 'MULTI_INSTANCE', done: 0, active: ITEMS, withIncident: 0, total: ITEMS });
  const activation = { type: 'check', timeout: 60_000, maxJobsToActivate: 1, fetchVariable: ['item'] };
  const [job] = (await send(target, 'POST', '/jobs/activation', { body: activation })).body.jobs;
  expect(job).toMatchObject({
    jobKey: entries.find(({ type }) => type === 'JOB').key,
    variables: { item: 0 },
  });
  expect((await send(target, 'POST', `/jobs/${job.jobKey}/completion`)).status).toBe(204);
  await expect
    .poll(reasonsOf, WAIT)
    .toContainEqual(expect.objectContaining({ kind: 'MULTI_INSTANCE', done: 1 }));
});
