// The Operations page lists commands and audit entries together.
import { expect, it } from 'vitest';
import { auditLinesOf } from '../src/operations/audit-lines.js';

const group = (auditLogKey: string, fields: object = {}) => ({
  ...{ auditLogKey, command: null, processDefinitionId: null },
  ...fields,
});
const entry = (auditLogKey: string, fields: object) => ({
  ...{ auditLogKey, actorId: 'eve', result: 'FAIL', entityDescription: 'No.' },
  ...{ processInstanceKey: null, tenantId: '<default>', relatedEntityKey: null },
  ...fields,
});

it('names each change in plain words, with its process or tenant', () => {
  const joining = {
    ...{ category: 'ADMIN', entityType: 'ROLE', operationType: 'ASSIGN', entityKey: 'admin' },
    ...{ relatedEntityType: 'USER', relatedEntityKey: 'eve' },
  };
  const variable = {
    ...{ entityType: 'VARIABLE', operationType: 'UPDATE', entityKey: 'rate', result: 'SUCCESS' },
    ...{ entityDescription: 'Cluster variable: rate', tenantId: 'red' },
  };
  const command = { valueType: 'PROCESS_INSTANCE', intent: 'CANCEL', sentBy: null, rejectionReason: 'No.' };

  const lines = auditLinesOf(
    [group('3'), group('2'), group('1', { command, processDefinitionId: 'order' })],
    [entry('2', variable), entry('3', joining)],
    new Map([['order', 'Order']]),
  );

  expect(lines.map(({ change, place, reason }) => [change, place, reason])).toEqual([
    ['Add user eve to role admin', undefined, 'No.'],
    ['Update cluster variable rate', 'Tenant red', ''],
    ['Cancel instance', 'Order', 'No.'],
  ]);
});

it('names who has acted with which result, and skips a group whose entry is missing', () => {
  const role = {
    category: 'ADMIN',
    entityType: 'ROLE',
    operationType: 'CREATE',
    entityKey: 'r',
    tenantId: null,
  };
  const command = { sentBy: { name: 'ana' }, result: 'DONE', rejectionReason: null };
  const groups = [
    group('1', { command }),
    group('2', { processDefinitionId: 'order' }),
    group('3'),
    group('4'),
  ];
  const entries = [entry('2', role), entry('3', { ...role, actorId: null, result: 'SUCCESS' })];
  expect(auditLinesOf(groups, entries, new Map())).toMatchObject([
    { actor: 'ana', place: undefined, reason: '' },
    { actor: 'eve', place: 'order', result: 'REJECTED' },
    { actor: undefined, place: undefined, result: 'DONE' },
  ]);
});

it('leaves out the key of an instance, because the line names its case', () => {
  const key = '2251799813685416';
  const creation = { entityType: 'PROCESS_INSTANCE', operationType: 'CREATE', entityKey: key };
  const groups = [group('1', { processInstanceCount: 1 }), group('1', { processInstanceCount: 0 })];
  expect(auditLinesOf(groups, [entry('1', creation)], new Map()).map(({ change }) => change)).toEqual([
    'Create process instance',
    `Create process instance ${key}`,
  ]);
});
