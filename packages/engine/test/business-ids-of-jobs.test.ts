// Standalone gateways are upgraded last, and an older one cannot read a job batch that has business ids.
import { FEATURE_LEVELS, NO_KEY, requiredFeatureLevel } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

function activated(businessIds: readonly string[], fetchesBusinessIds: boolean) {
  const engine = new EngineDriver();
  const model = modelToXml(
    'process order\n start: startEvent\n pay: serviceTask type=pay\n f1: start -> pay',
  );
  engine.deploy([{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(model) }]);
  for (const businessId of businessIds) {
    engine.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'order', businessId });
  }
  const request = { type: 'pay', timeout: 1_000, maxJobsToActivate: 10, fetchesBusinessIds };
  return engine.send('JOB_BATCH', 'ACTIVATE', NO_KEY, request).record;
}

it('lists the business ids in the order of the jobs', () => {
  expect(activated(['', 'B-2', ''], true).value.businessIds).toEqual(['', 'B-2', '']);
});

it('responds with nothing new to a gateway that has not asked for them', () => {
  const response = activated(['B-1'], false);
  expect(response.value.jobs).toHaveLength(1);
  expect(requiredFeatureLevel(response)).toBeLessThan(FEATURE_LEVELS.HARDENING);
});
