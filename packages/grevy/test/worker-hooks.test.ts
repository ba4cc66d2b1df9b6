// What an application's hooks learn about its workers' jobs.
import { GrevyClient } from '@grevy/client';
import { TestEngine } from '@grevy/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';

const MODEL = 'process order\n start: startEvent\n pay: serviceTask type=pay retries=2\n f1: start -> pay';

it.each(['client', 'workerDefaults', 'worker'])(
  'tells aroundJob the outcome, and the onError of the %s the error',
  async (owner) => {
    const engine = await TestEngine.start();
    onTestFinished(() => engine.close());
    const error = new Error('declined');
    const ends = [];
    const listeners = { client: vi.fn(), [owner]: vi.fn() };
    const client = new GrevyClient({
      ...engine.connection,
      onError: listeners.client,
      workerDefaults: { onError: listeners.workerDefaults },
      tracing: { aroundJob: (_job, run) => run().then((end) => (ends.push(end), end)) },
    });
    onTestFinished(() => client.close());
    await client.deployResource({
      resources: [{ name: 'order.bpmn', content: Buffer.from(modelToXml(MODEL)) }],
    });
    const handler = vi.fn().mockRejectedValueOnce(error);
    client.openWorker({
      type: 'pay',
      autoComplete: true,
      handler,
      ...(owner === 'worker' && { onError: listeners.worker }),
    });

    await client.createProcessInstance({ bpmnProcessId: 'order' });

    await expect.poll(() => ends).toEqual([{ outcome: 'failed', error }, { outcome: 'completed' }]);
    expect(listeners[owner].mock.calls).toMatchObject([[error, { type: 'pay' }]]);
    expect(listeners.client).toHaveBeenCalledTimes(owner === 'client' ? 1 : 0);
  },
);
