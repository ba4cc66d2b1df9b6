// The Operations page lists commands and audit entries together, each change once.
import { expect, it } from 'vitest';
import { auditLinesOf } from '../src/operations/audit-lines.js';

const at = (second: number) => new Date(second * 1000).toISOString();
const command = (position: number, rejectionType: string) => ({
  ...{ partitionId: 1, position, date: at(position), valueType: 'PROCESS_INSTANCE', intent: 'CANCEL' },
  ...{ key: '7', processInstanceKey: null, sentBy: { name: 'eve' }, result: 'REJECTED', rejectionType },
  rejectionReason: 'No.',
});
const entry = (position: number, fields: object) => ({
  ...{ auditLogKey: String(2 ** 51 + position), timestamp: at(position), actorId: 'eve', result: 'FAIL' },
  ...{ entityType: 'PROCESS_INSTANCE', operationType: 'CANCEL', entityKey: '7', entityDescription: 'No.' },
  ...{ processInstanceKey: null, processDefinitionId: null, tenantId: '<default>', relatedEntityKey: null },
  ...fields,
});

it('names each change in plain words, and counts repeated refusals', () => {
  const joining = {
    ...{ category: 'ADMIN', entityType: 'ROLE', operationType: 'ASSIGN', entityKey: 'admin' },
    ...{ relatedEntityType: 'USER', relatedEntityKey: 'eve' },
  };
  const variable = {
    ...{ entityType: 'VARIABLE', operationType: 'UPDATE', entityKey: 'rate', result: 'SUCCESS' },
    ...{ entityDescription: 'Cluster variable: rate', tenantId: 'red' },
  };
  const lines = auditLinesOf({
    commands: [command(2, 'FORBIDDEN'), command(1, 'NOT_FOUND')],
    entries: [[entry(6, joining), entry(5, joining), entry(3, {}), entry(1, {})], [entry(4, variable)]],
    processNames: new Map(),
  });
  expect(lines.map(({ change, count, place, reason }) => [change, count, place, reason])).toEqual([
    ['Add user eve to role admin', 2, undefined, 'No.'],
    ['Update cluster variable rate', 1, 'Tenant red', ''],
    ['Cancel process instance 7', 1, undefined, 'No.'],
    ['Cancel instance', 1, undefined, 'No.'],
  ]);
});
