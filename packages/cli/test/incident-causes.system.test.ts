// `grevy incidents` on errors with ids and stack traces in them.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { run } from '@grevy/test-support/processes/run-in-process';

let api: EmbeddedApi;

const incidents = async (...args: string[]) =>
  (await run('grevy', ['incidents', ...args, '--rest-address', api.restAddress])).stdout;

beforeAll(async () => {
  api = await startEmbeddedApi({ partitionCount: 1 });
  await fillWithUntidyData(`http://${api.restAddress}`, { miwg: false });
  // The generator fails this job last.
  await vi.waitUntil(async () => (await incidents()).includes('Überweisung'), { timeout: 20_000 });
});
afterAll(() => api.stop());

it('shows one line of each error, and its stack trace on request', async () => {
  const table = await incidents('process:shipping');
  expect(table).toContain("JOB_NO_RETRIES: KeyError: 'parcel-");
  expect(table).not.toContain('worker.py');
  expect(await incidents('process:shipping', '--trace')).toContain('\n    File "/srv/shipping/worker.py"');
});

it('shows one row for a cause in all versions, whose id finds its incidents', async () => {
  const rows = (await incidents('--by-cause')).split('\n').filter((row) => row.includes('java.lang'));
  expect(rows).toEqual([expect.stringMatching(/^[\da-f]{8} +4 +order +1,2 +charge /)]);
  expect(JSON.parse(await incidents(`cause:${rows[0].slice(0, 8)}`, '--json')).items).toHaveLength(4);
});
