// A cluster uses a feature only when every broker has announced that it can read it.
import { FEATURE_LEVELS, LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { ClusterFeatureLevel } from '../src/roles/cluster-feature-level.js';

const shapeOf = (clusterSize) => ({ clusterSize, partitionsCount: 1, replicationFactor: 1 });

it('stays at the initial level while a broker has not been heard, or announces none', () => {
  const cluster = new ClusterFeatureLevel(0, { shape: shapeOf(3) });

  cluster.announced(1, LATEST_FEATURE_LEVEL);
  cluster.announced(3, LATEST_FEATURE_LEVEL);
  expect(cluster.level).toBe(FEATURE_LEVELS.INITIAL);
  cluster.announced(2, undefined);
  expect(cluster.level).toBe(FEATURE_LEVELS.INITIAL);
  cluster.announced(2, LATEST_FEATURE_LEVEL);
  expect(cluster.level).toBe(LATEST_FEATURE_LEVEL);
});

it('counts the brokers of the newest configuration, whose ids may have gaps', () => {
  const cluster = new ClusterFeatureLevel(0, { shape: shapeOf(3) });
  cluster.announced(5, LATEST_FEATURE_LEVEL);

  cluster.configured({ shape: shapeOf(2), layout: { version: 9, brokerIds: [0, 5] } });
  cluster.configured({ shape: shapeOf(3), layout: { version: 8, brokerIds: [0, 1, 5] } });
  cluster.announced(1, undefined);

  expect(cluster.level).toBe(LATEST_FEATURE_LEVEL);
});

it('does not go beyond the level of this broker', () => {
  const cluster = new ClusterFeatureLevel(0, { shape: shapeOf(2) });

  cluster.announced(1, LATEST_FEATURE_LEVEL + 1);

  expect(cluster.level).toBe(LATEST_FEATURE_LEVEL);
});
