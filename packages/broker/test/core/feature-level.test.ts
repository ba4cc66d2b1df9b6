// A partition writes the level of the previous release or that of this one, whichever release has written its log (ADR 107).
import { encodeRecords } from '@grevy/log';
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { olderLog } from '@grevy/test-support/engine/older-log';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { newReplay } from './polled-partition.js';
import { ReplicatedCluster } from './replicated-cluster.js';

const AT = { nowMs: 1_700_000_000_000, monotonicMs: 0 };
const MODEL = modelToXml('process p\n s: startEvent\n t: serviceTask type=work\n f: s -> t');
const RESOURCES = [{ resourceName: 'p.bpmn', resource: Buffer.from(MODEL) }];
const OLDER_LEVELS = Array.from({ length: PREVIOUS_RELEASE.featureLevel - 1 }, (_, index) => index + 1);

it.each(OLDER_LEVELS)('raises level %i before it processes a command that was left on the log', (level) => {
  const older = new EngineDriver();
  older.deploy(RESOURCES);
  older.pause();
  older.create('p');
  const batch = { firstPosition: 1, payload: encodeRecords(olderLog(older.records, level)) };
  const [leader, follower] = [newReplay(), newReplay()];
  for (const replay of [leader, follower]) {
    replay.apply(batch);
    replay.engine.state.featureLevel.raise(level);
  }

  const turn = leader.becomeLeader({ clusterFeatureLevel: () => level }, AT).turn(AT, () => 0);
  follower.apply(turn);

  const { state } = follower.engine;
  expect(turn.exceptions).toEqual([]);
  expect([state.featureLevel.current, state.jobs.size]).toEqual([PREVIOUS_RELEASE.featureLevel, 1]);
  expect(state.tables.dump()).toEqual(leader.engine.state.tables.dump());
});

it('stays at the level of the previous release until every broker can read the latest one', () => {
  const partition = new ReplicatedCluster(1, () => 1, PREVIOUS_RELEASE.featureLevel).partition(1);
  partition.deploy(RESOURCES);
  partition.loseLeader();
  partition.create('p');
  expect(partition.followerState.featureLevel.current).toBe(PREVIOUS_RELEASE.featureLevel);
  expect(partition.records.filter(({ valueType }) => valueType === 'LOWEST_KEY')).toEqual([]);

  partition.clusterFeatureLevel = LATEST_FEATURE_LEVEL;
  partition.create('p');

  expect(partition.followerState.featureLevel.current).toBe(LATEST_FEATURE_LEVEL);
});
