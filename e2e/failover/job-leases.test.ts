// Leases, priorities and secrets in a cluster: over a failover, and through a standalone gateway that alone has the secrets.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const EVENTUALLY = { timeout: 60_000, interval: 250 };
const VALUE = 'zq8Xv3-value';
const MODEL = modelToXml(`process pay
  start: startEvent
  charge: serviceTask type=charge jobPriority="=urgency" in.token="=camunda.secrets.TOKEN"
  f1: start -> charge`);

describe.skipIf(NATS_SERVER === undefined)('after the loss of a leader', () => {
  test('only the current token counts, priorities still order the jobs, and no broker has a secret', async () => {
    const cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 1,
      env: { GREVY_READMODEL_ENABLED: 'false' },
    });
    onTestFinished(() => cluster.destroy());
    const gateway = await startServer(
      [],
      {
        ...CLUSTER_ENVIRONMENT,
        ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS: cluster.contactPoints,
        GREVY_SECRETS_READENVIRONMENT: 'true',
        GREVY_SECRETS_ALLOWUNPROTECTEDAPI: 'true',
        SECRET_TOKEN: VALUE,
      },
      'gateway',
    );
    onTestFinished(async () => void (await gateway.stop()));
    const post = (path: string, body: object) => send(gateway, 'POST', path, { body });
    const poll = async (withLease: boolean, maxJobsToActivate: number) =>
      (await post('/jobs/activation', { type: 'charge', timeout: 600_000, maxJobsToActivate, withLease }))
        .body.jobs;
    await expect.poll(async () => (await deployed(gateway, MODEL)).status, EVENTUALLY).toBe(200);
    for (const urgency of [1, 2, 3, 4])
      await post('/process-instances', { processDefinitionId: 'pay', variables: { urgency } });
    const [old] = await poll(true, 1);
    await post(`/jobs/${old.jobKey}/failure`, { retries: 1, jobLeaseToken: old.jobLeaseToken });
    const [current, returned] = await poll(true, 2);
    await post(`/jobs/${returned.jobKey}/failure`, { retries: 1, jobLeaseToken: returned.jobLeaseToken });
    const { brokers } = (await send(gateway, 'GET', '/topology')).body;

    await cluster.kill(brokers.find(({ partitions }) => partitions[0]?.role === 'leader').nodeId, {
      withServer: true,
    });

    const complete = ({ jobKey, jobLeaseToken, variables }) =>
      post(`/jobs/${jobKey}/completion`, { jobLeaseToken, variables });
    await expect
      .poll(async () => (await complete(old)).body.detail, EVENTUALLY)
      .toContain('not the current one');
    expect((await complete(current)).status).toBe(204);
    expect(await poll(false, 10)).toMatchObject(
      [2, 1].map((priority) => ({ priority, variables: { token: VALUE } })),
    );
    expect(await poll(true, 10)).toMatchObject([{ priority: 3 }]);
    for (const nodeId of cluster.running) await cluster.kill(nodeId, { withServer: true });
    const files = readdirSync(cluster.directory, { recursive: true, withFileTypes: true }).filter((entry) =>
      entry.isFile(),
    );
    expect(
      files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name)).includes(VALUE)),
    ).toEqual([]);
  });
});
