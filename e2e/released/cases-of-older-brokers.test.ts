// An upgraded gateway names and finds cases, although no broker knows the query for them yet (ADR 208).
import { describe, expect, onTestFinished, test } from 'vitest';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { deployListener, EVENTUALLY, PARTITIONS } from './upgraded-cluster.js';

const RELEASES = {
  '194e4764': await releasedServer('194e4764'),
  '6cc835fd': await releasedServer('6cc835fd'),
};

describe.each(Object.entries(RELEASES))('with brokers of %s', (_name, release) => {
  test.skipIf(release === undefined || NATS_SERVER === undefined)(
    'a list has the names of its cases, and finds them by words that are not masked',
    async () => {
      const cluster = await RunningCluster.start({
        size: 3,
        partitionsCount: PARTITIONS,
        firstEntry: release,
      });
      onTestFinished(() => cluster.destroy());
      const [port] = await freePorts(1);
      const gateway = await startServer(
        ['--contact-points', cluster.contactPoints],
        {
          ...CLUSTER_ENVIRONMENT,
          ZEEBE_GATEWAY_CLUSTER_PORT: String(port),
          GREVY_REST_MASKEDVARIABLES: 'iban',
        },
        'gateway',
      );
      onTestFinished(async () => void (await gateway.stop()));
      await deployListener(cluster.broker(0));
      for (const variables of [
        { taskContextDisplayName: 'Ana Souza – Taxi' },
        { taskContextDisplayName: 'Ana DE0212', iban: 'DE0212', claimId: 'C-2' },
      ]) {
        const body = { processDefinitionId: 'listener', variables: { id: 'named', ...variables } };
        await send(cluster.broker(0), 'POST', '/process-instances', { body });
      }

      const casesOf = async (body) => {
        const found = await send(gateway, 'POST', '/grevy/process-instances/search', { body });
        return found.body.items?.flatMap(({ caseName }) => caseName ?? []).sort() ?? found.body;
      };
      await expect.poll(() => casesOf({}), EVENTUALLY).toEqual(['Ana Souza – Taxi', 'C-2']);
      expect(await casesOf({ caseName: 'ANA' })).toEqual(['Ana Souza – Taxi']);
    },
    120_000,
  );
});
