// Priorities, leases and secrets in a test engine, with the workers of the client.
import { expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestEngine } from '../src/index.js';

const MODEL = modelToXml(`process pay jobPriority=5
  start: startEvent
  charge: serviceTask type=charge in.header='="Bearer " + camunda.secrets.TOKEN + " " + uuid()'
  f1: start -> charge`);

async function started(secrets: Record<string, string>) {
  const engine = await TestEngine.start({ secrets });
  await engine.deploy({ name: 'pay.bpmn', content: MODEL });
  return engine;
}

it.each([false, true])(
  'gives a worker with leases its secret, and logs no value (stream: %s)',
  async (stream) => {
    await using engine = await started({ TOKEN: 'the value of the token' });
    const seen = [];
    engine.client.openWorker({
      type: 'charge',
      withLease: true,
      stream,
      autoComplete: true,
      onError: () => undefined,
      handler: async (job, { variables }) => {
        seen.push({ ...job, ...variables });
        if (seen.length === 1) throw new Error(`Rejected: ${variables.header}`);
        return variables;
      },
    });

    await engine.client.createProcessInstanceWithResult({ bpmnProcessId: 'pay' });

    const expected = { priority: 5, header: expect.stringMatching(/^Bearer the value of the token \w/) };
    expect(seen).toMatchObject([expected, expected]);
    expect(seen[0].jobLeaseToken).not.toBe(seen[1].jobLeaseToken);
    const log = JSON.stringify(engine.records.map(({ value }) => value));
    expect(log).toContain('Rejected: Bearer camunda.secrets.TOKEN');
    expect(log).not.toContain('the value of the token');
  },
);

it('raises an incident that says how to give a missing secret', async () => {
  await using engine = await started({});
  engine.client.openWorker({ type: 'charge', handler: () => Promise.reject(new Error('It must not run')) });

  await engine.client.createProcessInstance({ bpmnProcessId: 'pay' });
  await engine.idle();

  expect(engine.records.filter(({ valueType }) => valueType === 'INCIDENT')).toMatchObject([
    {
      value: {
        errorType: 'SECRET_RESOLUTION_ERROR',
        errorMessage: expect.stringContaining("{ secrets: { 'TOKEN'"),
      },
    },
  ]);
});

it('lets a test complete a job that a worker has leased', async () => {
  await using engine = await started({ TOKEN: 'a token' });
  await engine.client.createProcessInstance({ bpmnProcessId: 'pay' });
  const poll = { type: 'charge', timeout: 1000, maxJobsToActivate: 1, withLease: true };
  for await (const { jobs } of engine.client.activateJobs(poll)) expect(jobs).toHaveLength(1);

  await engine.jobAt('charge').complete();

  expect(engine.records.at(-1)).toMatchObject({ intent: 'ELEMENT_COMPLETED', value: { elementId: 'pay' } });
});
