// The count of a batch operation tells whether its filter has matched, so a filter on business data needs the right to read.
import { field } from '@grevy/test-support/read-model/scenario';
import { expect, test } from 'vitest';
import { permissionToFilter, selectingAccess } from '../src/selection/selecting-access.js';
import { permitted } from './support/stored-read-model.js';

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

test('a filter on the data of decisions needs the right to read decisions', () => {
  expect(permissionToFilter('DELETE_DECISION_INSTANCE', BUSINESS_ID)).toBe(
    'DECISION_DEFINITION.READ_DECISION_INSTANCE',
  );
});

test.each([
  [STATE, ['a', 'b']],
  [BUSINESS_ID, ['b']],
])('the filter %j selects among the processes %j', (filter, processIds) => {
  const access = permitted({ CANCEL_PROCESS_INSTANCE: ['a', 'b'], READ_PROCESS_INSTANCE: ['b', 'c'] });
  const { permissions } = selectingAccess(access, 'process-instances', 'CANCEL_PROCESS_INSTANCE', filter);
  expect(permissions.grants.PROCESS_DEFINITION.READ_PROCESS_INSTANCE.resourceIds).toEqual(processIds);
});
