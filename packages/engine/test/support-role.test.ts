// The ready role `support` is stored only when no broker of 1.5 is left (spec 32 §5, ADR 205).
import { FEATURE_LEVELS, requiredFeatureLevel, VALUE_TYPES } from '@grevy/protocol';
import { expect, it } from 'vitest';

it('keeps initial data that has the role from a leader of 1.5', () => {
  const value = VALUE_TYPES.IDENTITY_SETUP.value.create({ grantsSupport: true });
  expect(requiredFeatureLevel({ valueType: 'IDENTITY_SETUP', intent: 'APPLY', value })).toBe(
    FEATURE_LEVELS.GREVY_1_6,
  );
});
