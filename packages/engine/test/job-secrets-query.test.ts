// A gateway drops the variables of a report on a job that has ended, so the partition says that only of jobs that it has had.
import { VALUE_TYPES } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, test } from 'vitest';
import { queryJobs } from '../src/commands/job-queue/query.js';

test('a job has ended only if the partition has issued its key', () => {
  const engine = new EngineDriver();
  const model = modelToXml('process order\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay');
  engine.deploy([{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(model) }]);
  engine.create('order');
  const { state } = engine.engine;
  const hasEnded = (reportedJobKey) =>
    queryJobs(state, VALUE_TYPES.JOB_QUEUE.value.create({ tenantId: '', jobType: '', reportedJobKey }), 0)
      .hasJobEnded;
  const jobKey = engine.records.find(({ valueType }) => valueType === 'JOB').key;
  expect(hasEnded(jobKey)).toBe(false);

  engine.send('JOB', 'COMPLETE', jobKey, {});

  expect([hasEnded(jobKey), hasEnded(state.keys.peek(0))]).toEqual([true, false]);
});
