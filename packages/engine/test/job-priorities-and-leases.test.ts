// What the transcripts cannot show: several tenants, the count of skipped jobs, and a cluster that is being upgraded.
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const fileWith = (attributes: string) => ({
  resourceName: 'p.bpmn',
  resource: new TextEncoder().encode(
    modelToXml(`process p\n start: startEvent\n task: serviceTask type=t ${attributes}\n f1: start -> task`),
  ),
});
const POLL = { type: 't', timeout: 1_000, maxJobsToActivate: 10 };

it('orders the jobs of several tenants, leased or not, by priority and then by age', () => {
  const engine = new EngineDriver();
  const tenantIds = ['a', 'b'];
  for (const tenantId of tenantIds)
    engine.send(
      'DEPLOYMENT',
      'CREATE',
      NO_KEY,
      { resources: [fileWith('jobPriority="=x"')], tenantId },
      tenantIds,
    );
  const create = (tenantId: string, x: number) =>
    engine.send(
      'PROCESS_INSTANCE_CREATION',
      'CREATE',
      NO_KEY,
      { bpmnProcessId: 'p', tenantId, variables: `{"x":${x}}` },
      tenantIds,
    );
  const poll = (withLease: boolean) =>
    engine
      .send(
        'JOB_BATCH',
        'ACTIVATE',
        NO_KEY,
        { ...POLL, tenantIds: [...tenantIds, 'a'], withLease },
        tenantIds,
      )
      .record.value.jobs.map(({ tenantId, priority }) => `${tenantId}${priority}`);
  create('b', 0);
  create('a', 2);
  poll(true);
  engine.advance(1_001);
  for (const [tenantId, x] of [
    ['a', -1],
    ['a', 0],
    ['b', 2],
    ['b', 3],
  ])
    create(tenantId, x);
  engine.restart();

  expect(poll(false)).toEqual(['b3', 'b2', 'a0', 'a-1']);
  expect(engine.postCommitTasks.at(-1)).toEqual({ kind: 'jobs-skipped', jobType: 't', count: 2 });
  engine.advance(1_001);
  expect(poll(true)).toEqual(['b3', 'a2', 'b2', 'b0', 'a0', 'a-1']);
});
