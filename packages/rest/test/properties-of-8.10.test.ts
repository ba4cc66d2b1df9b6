// Responses have the properties that clients of 8.10 require (spec 36 §1). `e2e/clients/python-client-10.test.ts` has such a client.
import { expect, it, vi } from 'vitest';
import { orderScene } from './order-scene.js';
import { send } from '@grevy/test-support/rest/rest-calls';

const ACTIVATION = { type: 'pay', timeout: 60_000, maxJobsToActivate: 10 };

it(
  'gives a job the business id of its instance, which a called instance inherits',
  { tags: 'long' },
  async () => {
    const { post, search, start } = await orderScene({ partitionCount: 1 });
    await post('/process-instances', { processDefinitionId: 'order', businessId: 'B-1' });
    await start('order');
    await post('/process-instances', { processDefinitionId: 'top', businessId: 'B-3' });
    const jobs = ['B-1', null, 'B-3'].map((businessId) => ({ businessId, priority: 0 }));
    expect((await post('/jobs/activation', ACTIVATION)).body.jobs).toMatchObject(
      jobs.map((job) => ({ ...job, physicalTenantId: 'default', jobLeaseToken: null })),
    );
    expect((await search('jobs')).items).toMatchObject(jobs);
  },
);

it('describes the server and its partitions', { tags: 'long' }, async () => {
  const { server } = await orderScene({ settings: { maxMessageSizeBytes: 1_000_000 } });
  expect((await send(server, 'GET', '/system/configuration')).body).toMatchObject({
    authentication: { canLogout: false, isLoginDelegated: false },
    cloud: { stage: null },
    components: { active: [] },
    deployment: { isMultiTenancyEnabled: false, maxRequestSize: 1_000_000 },
  });
  const { bus } = server.gateway.services;
  const topology = bus.topology();
  const [broker] = topology.brokers;
  const changes = [undefined, 'JOINING', 'LEAVING'];
  const partitions = broker.partitions.map((partition, index) => ({ ...partition, change: changes[index] }));
  vi.spyOn(bus, 'topology').mockReturnValue({ ...topology, brokers: [{ ...broker, partitions }] });
  expect((await send(server, 'GET', '/topology')).body.brokers).toMatchObject([
    { brokerId: '0', partitions: [{ state: 'active' }, { state: 'joining' }, { state: 'leaving' }] },
  ]);
});
