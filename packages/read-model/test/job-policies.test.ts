// Who sees job policies, how they are restored, and how they divide the waiting jobs.
import { FULL_ACCESS, NO_KEY } from '@grevy/protocol';
import { beforeAll, expect, it } from 'vitest';
import { runningState } from '@grevy/test-support/read-model/running-state';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { jobTypesWithBacklog } from '../src/job-backlog.js';
import { JOB_TYPES } from '../src/queries/job-types.js';
import { runQuery } from '../src/queries/run-query.js';
import { restore } from '../src/restoring/restore.js';

const scenario = new Scenario();

beforeAll(() => {
  for (const id of ['order', 'refund']) {
    scenario.deploy(`process ${id}\n  start: startEvent\n  pay: serviceTask type=charge\n  f: start -> pay`);
    for (let count = 0; count < 5; count += 1) scenario.create(id);
  }
  scenario.activate('charge');
  scenario.engine.send('JOB_POLICY', 'SET', NO_KEY, { jobType: 'charge', maxActive: 3 });
  scenario.engine.send('JOB_POLICY', 'PAUSE', NO_KEY, { jobType: 'charge', bpmnProcessId: 'refund' });
  scenario.catchUp();
});

it('applies a limit once to the jobs of all read models, and a narrow pause to its process only', async () => {
  const shard = scenario.ask('job-types', {});
  const results = {
    'job-types': await JOB_TYPES.merge({}, { askAll: async () => [shard, shard] }),
    'job-policies': scenario.ask('job-policies', {}),
  };
  const [{ backlog }] = await jobTypesWithBacklog({ ask: async (name) => results[name] }, {}, FULL_ACCESS, 0);
  expect(backlog).toMatchObject([
    { reason: 'WORKER', count: 1, oldestDate: null },
    { reason: 'LIMIT', count: 7, isExhausted: false, oldestDate: shard[0].oldestWaitingDate },
    { reason: 'PAUSE', count: 10, policy: { processDefinitionId: 'refund' } },
  ]);
});

it('shows no policy to another tenant', () => {
  const countFor = (tenantId: string) =>
    runQuery(
      scenario.database,
      'job-policies',
      {},
      { ...FULL_ACCESS, tenants: { kind: 'listed', tenantIds: [tenantId] } },
    ).length;
  expect([countFor('<default>'), countFor('other')]).toEqual([2, 0]);
});

it("replaces the policies with those of the engine's state after a gap", async () => {
  const stale = new Scenario();
  stale.engine.send('JOB_POLICY', 'PAUSE', NO_KEY, { jobType: 'deleted in the gap' });
  stale.catchUp();
  const running = runningState(scenario.engine.state, scenario.engine.records.length);
  await restore(stale.projection, { records: [], running }, 0);
  expect(runQuery(stale.database, 'job-policies', {}, FULL_ACCESS)).toEqual(scenario.ask('job-policies', {}));
});
