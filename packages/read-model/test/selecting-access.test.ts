// The count of a batch operation tells whether its filter has matched, so a filter on business data needs the right to read.
import { field } from '@grevy/test-support/read-model/scenario';
import { expect, test } from 'vitest';
import { permissionToFilter } from '../src/selection/selecting-access.js';

const [STATE, BUSINESS_ID] = [field('state', 'ACTIVE'), field('businessId', '7')];
const READ = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';

test.each([
  [{ kind: 'all', filters: [] }, undefined],
  [{ kind: 'all', filters: [STATE, STATE] }, undefined],
  [{ kind: 'all', filters: [STATE, BUSINESS_ID] }, READ],
  [{ kind: 'all', filters: [STATE, { kind: 'any', filters: [BUSINESS_ID, STATE] }] }, READ],
])('the filter %j of a cancellation needs %s', (filter, permission) => {
  expect(permissionToFilter('CANCEL_PROCESS_INSTANCE', filter)).toBe(permission);
});
