// `grevy problems`, against three partitions.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { type EmbeddedApi, type ServedApi, startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

let server: EmbeddedApi;

const problems = ({ restAddress }: ServedApi) => run('grevy', ['problems', '--rest-address', restAddress]);

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 3 });
});
afterAll(() => server.stop());

it('gives the all-clear only if every kind was checked', async () => {
  expect(await problems(server)).toMatchObject({ exitCode: 0, stderr: 'No problems.\n' });
  const partial = await server.startOtherGateway({
    replace: ({ state }) => ({
      state: { ...state, partitions: async () => (await state.partitions()).slice(0, 2) },
    }),
  });
  const { exitCode, stderr } = await problems(partial);
  expect(exitCode).toBe(1);
  expect(stderr).toContain('Could not check for problems: Partition 3 has no leader');
  expect(stderr).not.toContain('No problems');
});

it('prints one row for each problem', async () => {
  await deployed(server, oneStepProcess('order', STEPS.job));
  for (const type of ['ship', 'ship', 'ship', null])
    await send(server, 'POST', '/process-instances', {
      body: { processDefinitionId: 'order', variables: { type } },
    });
  await expect
    .poll(async () => (await problems(server)).stdout, { timeout: 20_000 })
    .toMatch(/\nincidents +1 +order +step .*\nunserved-jobs +3 +order +ship .*No worker.*\n$/);
});
