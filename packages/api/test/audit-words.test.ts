// An entry of the audit log in plain words.
import { expect, it } from 'vitest';
import { auditWordsOf } from '../src/audit-words.js';

const ENTRY = {
  ...{
    category: 'ADMIN',
    result: 'SUCCESS',
    entityKey: '7',
    entityDescription: null,
    processInstanceKey: null,
  },
  ...{ relatedEntityType: null, relatedEntityKey: null, inboundChannelToolName: null },
};
const SALES = { relatedEntityType: 'GROUP', relatedEntityKey: 'sales' };

it.each([
  ['UNKNOWN', 'USER', {}, 'Further changes'],
  ['ASSIGN', 'ROLE', { relatedEntityKey: 'eve' }, 'Add user eve to role 7'],
  ['UNASSIGN', 'TENANT', SALES, 'Remove group sales from tenant 7'],
  ['CREATE', 'AUTHORIZATION', SALES, 'Create authorization 7 for group sales'],
  ['SUSPEND', 'BATCH', {}, 'Suspend batch operation 7'],
  ['RESOLVE', 'INCIDENT', { inboundChannelToolName: 'fix' }, 'Resolve incident 7 with the MCP tool fix'],
  ['CREATE', 'PROCESS_INSTANCE', { entityDescription: 'Restart of 6' }, 'Restart process instance 7'],
  ['CANCEL', 'PROCESS_INSTANCE', { entityDescription: 'Restart of 6' }, 'Cancel process instance 7'],
])('%s %s (%#)', (operationType, entityType, fields, change) => {
  expect(auditWordsOf({ ...ENTRY, operationType, entityType, ...fields }).change).toBe(change);
});
