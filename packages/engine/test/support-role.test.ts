// The ready role `support` is stored only when no broker of 1.5 is left (spec 32 §5, ADR 205).
import { FEATURE_LEVELS, NO_KEY, requiredFeatureLevel, VALUE_TYPES } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';

it('rejects a grant during the upgrade, and accepts it afterwards', () => {
  const driver = new EngineDriver({ featureLevel: FEATURE_LEVELS.GREVY_1_5 });
  const scopes = [{ kind: 'process', id: 'order' }];
  const role = { role: 'support', ownerType: 'USER', ownerId: 'sam', isExternal: true, scopes };

  driver.send('READY_ROLE', 'GRANT', NO_KEY, role);
  expect(driver.records.at(-1).rejectionReason).toMatch(/'support', but not every broker is upgraded/);

  driver.finishUpgrade();
  driver.send('READY_ROLE', 'GRANT', NO_KEY, role);
  expect(driver.records.at(-1).intent).toBe('GRANTED');
});

it('keeps initial data that has the role from a leader of 1.5', () => {
  const value = VALUE_TYPES.IDENTITY_SETUP.value.create({ grantsSupport: true });
  expect(requiredFeatureLevel({ valueType: 'IDENTITY_SETUP', intent: 'APPLY', value })).toBe(
    FEATURE_LEVELS.GREVY_1_6,
  );
});
