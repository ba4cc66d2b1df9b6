// Three brokers of the last release are upgraded one by one while clients work, and one is rolled back on the way (ADR 49).
// The law of failovers applies throughout, at a gateway of each version, also when a leader of either version is killed (ADR 120).
import { describe, expect, test } from 'vitest';
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE } from '@grevy/protocol';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { startUnretriedClient } from './unretried-client.js';
import { useFeatures } from './used-features.js';
import { NATS_SERVER } from '@grevy/test-support/cluster/running-cluster';
import {
  EVENTUALLY,
  managementOf,
  clusterUnderLoad,
  restart,
  startAndLead,
  startGateway,
  expectAllReadable,
  endedInstancesOn,
  storedFeatureLevels,
} from './upgraded-cluster.js';

const RELEASE = await releasedServer();
const LIGHT_LOAD_PAUSE_MS = 600;

describe.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'an upgrade from the previous release',
  () => {
    test('lets a broker be rolled back with its history, until the last one is upgraded', async () => {
      const { cluster, gateway, deliveries, notes } = await clusterUnderLoad(RELEASE, LIGHT_LOAD_PAUSE_MS);
      let ended = await useFeatures(cluster.broker(0), 'before');
      const clients = [
        await startUnretriedClient('at-older-gateway', gateway),
        await startUnretriedClient('at-newer-gateway', await startGateway(cluster)),
      ];
      // The first kill hits a leader of the release, and the second one of this version.
      for (let kills = 0; kills < 2; kills += 1) {
        await cluster.kill(1, { withServer: false });
        for (const client of clients) await client.goesOn();
        await startAndLead(cluster, 1);
      }
      // It leads partition 1, which also has the deployments and the identity data.
      ended += await useFeatures(await restart(cluster, 0), 'upgraded');
      await expect.poll(() => endedInstancesOn(cluster, 0), EVENTUALLY).toBe(ended);
      expectAllReadable(cluster);

      // A broker takes a checkpoint when it stops, so the release has to read that too.
      const rolledBack = await restart(cluster, 0, RELEASE);

      expect(endedInstancesOn(cluster, 0)).toBe(ended);
      // Each broker has announced the new feature level by now, but never all at the same time.
      await restart(cluster, 2);
      ended += await useFeatures(rolledBack, 'rolled-back');
      await expect.poll(() => endedInstancesOn(cluster, 0), EVENTUALLY).toBe(ended);
      await expect
        .poll(async () => (await managementOf(rolledBack).get('/health')).status, EVENTUALLY)
        .toBe(204);
      expectAllReadable(cluster);
      expect(await storedFeatureLevels(cluster, [2, 3])).toEqual(
        Array(2).fill(PREVIOUS_RELEASE.featureLevel),
      );

      const upgraded = await restart(cluster, 0);

      ended += await useFeatures(upgraded, 'after');
      for (const nodeId of cluster.running) {
        await expect.poll(() => endedInstancesOn(cluster, nodeId), EVENTUALLY).toBe(ended);
      }
      expect(await storedFeatureLevels(cluster, [1, 2, 3])).toEqual(Array(3).fill(LATEST_FEATURE_LEVEL));
      expect(rolledBack.output() + upgraded.output()).not.toMatch(
        /has missed records|was fetched|is incomplete|damaged/,
      );
      for (const client of clients) await client.expectNothingNoticed();
      await deliveries.end(notes);
      expectAllReadable(cluster);
    }, 900_000);
  },
);
