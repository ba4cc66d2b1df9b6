// What partition 1 makes of initial data when an older version has written its identity data (ADR 145).
import { FEATURE_LEVELS, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { expect, it, onTestFinished } from 'vitest';
import { ReplicatedCluster } from './replicated-cluster.js';

function partitionOfOlderVersion() {
  const partition = new ReplicatedCluster(1, () => 1).partition(1);
  onTestFinished(() => expect(partition.differences).toEqual([]));
  const entryOf = (username: string) => {
    const value = VALUE_TYPES.USER.value.create({ username, passwordHash: 'hash' });
    return { entity: { type: 'USER', value }, creationKey: NO_KEY };
  };
  const start = (intent: string, usernames: readonly string[], restoreToken = '') =>
    partition.send('IDENTITY_SETUP', intent, NO_KEY, { entries: usernames.map(entryOf), restoreToken }).record
      .value.problems;
  start('INITIALIZE', ['ann', 'bob']);
  return {
    partition,
    start,
    upgrade: () => partition.restartOnLogOf(FEATURE_LEVELS.ENGINE_OF_8_9),
    remove: (username: string) => partition.send('USER', 'DELETE', NO_KEY, { username }),
    users: () =>
      [...partition.state.identities.changedAfter(NO_KEY)].map(([, { entity }]) => entity.value.username),
  };
}

it('does not bring back what was deleted before the upgrade, and adds what is new afterwards', () => {
  const { start, upgrade, remove, users } = partitionOfOlderVersion();
  remove('ann');
  upgrade();
  expect(start('APPLY', ['ann', 'bob'])).toEqual([expect.stringMatching(/'ann'.*before the upgrade/)]);
  start('APPLY', ['ann', 'bob', 'cleo']);
  expect(users()).toEqual(['bob', 'cleo']);
  start('APPLY', ['ann', 'bob'], 'today');
  expect(users()).toEqual(['bob', 'cleo', 'ann']);
});

it('adds what is new at the upgrade if nothing was deleted, or only by a purge', () => {
  const { partition, start, upgrade, users } = partitionOfOlderVersion();
  partition.send('PURGE', 'PURGE', NO_KEY, {});
  start('INITIALIZE', ['ann']);
  upgrade();
  expect(start('APPLY', ['ann', 'cleo'])).toEqual([]);
  expect(users()).toEqual(['ann', 'cleo']);
});

it('takes the first initial data of a cluster whose last administrator was deleted after the upgrade', () => {
  const { start, upgrade, remove, users } = partitionOfOlderVersion();
  upgrade();
  remove('ann');
  start('APPLY', ['cleo']);
  expect(users()).toEqual(['bob', 'cleo']);
});

it('does not let a stored INITIALIZE command bring back a deleted entry, until a purge', () => {
  const { partition, start, upgrade, remove, users } = partitionOfOlderVersion();
  upgrade();
  start('APPLY', ['ann', 'bob']);
  remove('ann');
  expect(start('INITIALIZE', ['ann'])).toEqual([expect.stringContaining('stays deleted')]);
  expect(users()).toEqual(['bob']);
  partition.send('PURGE', 'PURGE', NO_KEY, {});
  start('APPLY', ['ann']);
  expect(users()).toEqual(['ann']);
});
