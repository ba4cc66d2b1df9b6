// The ready role `backend` is stored only when every broker knows it (spec 32 §5).
import { FEATURE_LEVELS, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';

it('rejects a grant during the upgrade, and accepts it afterwards', () => {
  const driver = new EngineDriver({ featureLevel: FEATURE_LEVELS.GREVY_2_0 });
  const scopes = [{ kind: 'process', id: 'order' }];
  const role = { role: 'backend', ownerType: 'CLIENT', ownerId: 'shop', isExternal: true, scopes };

  driver.send('READY_ROLE', 'GRANT', NO_KEY, role);
  expect(driver.records.at(-1).rejectionReason).toContain('Finish the upgrade');

  driver.finishUpgrade();
  driver.send('READY_ROLE', 'GRANT', NO_KEY, role);
  expect(driver.records.at(-1).intent).toBe('GRANTED');
});
