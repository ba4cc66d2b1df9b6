// A command that carries permissions passes only a handler that compares them (ADR 179).
import { NO_KEY } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';

test('a restricted sender is refused by a handler without a guard', () => {
  const driver = new EngineDriver();
  const value = { name: 'paid', correlationKey: 'k', timeToLive: 1000 };
  const publish = () => {
    driver.send('MESSAGE', 'PUBLISH', NO_KEY, value);
    const { intent, rejectionType } = driver.records.at(-1);
    return [intent, rejectionType];
  };

  driver.sender = { kind: 'user', name: 'anna', permissions: { kind: 'granted', grants: {}, groups: [] } };
  expect(publish()).toEqual(['PUBLISH', 'FORBIDDEN']);
  driver.sender = { kind: 'user', name: 'anna' };
  expect(publish()).toEqual(['PUBLISHED', 'NULL_VAL']);
});
