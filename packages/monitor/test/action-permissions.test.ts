// The monitor offers an action only to a person who has every permission that it needs.
import './mock-page.js';
import { expect, it } from 'vitest';
import { deniedText } from '../src/sign-in/denial.js';
import { NEEDS } from '../src/sign-in/needs.js';
import { missingRoleOf } from '../src/sign-in/permissions.js';

const on = (verb: string, id = 'order') => `PROCESS_DEFINITION ${verb}_PROCESS_INSTANCE ${id}`;
const batch = (kind: string) => `BATCH CREATE_BATCH_OPERATION_${kind} *`;
const MODEL = 'PROCESS_DEFINITION READ_PROCESS_DEFINITION order';
const userWith = (grants: string[]) => ({
  permissions: grants.map((grant) => {
    const [resourceType, permissionType, ...resourceIds] = grant.split(' ');
    return { resourceType, permissionType, resourceIds, properties: [] };
  }),
});

it.each([
  ['startInstance', [on('CREATE')]],
  ['batchRetry', [on('UPDATE'), batch('RESOLVE_INCIDENT')]],
  ['batchCancel', [on('CANCEL'), batch('CANCEL_PROCESS_INSTANCE')]],
  ['batchCancel', [on('CANCEL', '*'), 'BATCH CREATE *']],
  ['batchSuspend', [on('SUSPEND'), batch('SUSPEND_PROCESS_INSTANCE')]],
  ['batchMove', [on('MODIFY'), MODEL, batch('MODIFY_PROCESS_INSTANCE')]],
  ['batchMigrate', [on('UPDATE'), MODEL, batch('MIGRATE_PROCESS_INSTANCE')]],
  ['batchDelete', [on('DELETE'), batch('DELETE_PROCESS_INSTANCE')]],
  ['completeTask', ['USER_TASK COMPLETE *', 'USER_TASK READ *']],
  ['publishMessage', ['MESSAGE CREATE order']],
  ['controlBatch', ['BATCH UPDATE *']],
  ['readBatches', ['BATCH READ *']],
  ['readPublishedMessages', ['MESSAGE READ *']],
  ['readRules', ['DECISION_DEFINITION READ_DECISION_DEFINITION order']],
  ['readEvaluations', ['DECISION_DEFINITION READ_DECISION_INSTANCE order']],
  ['readAuditLog', ['AUDIT_LOG READ *']],
  ['readCluster', ['SYSTEM READ *']],
  ['openProcess', [on('READ')]],
  ['openProcess', [MODEL]],
  ['openOperations', ['AUDIT_LOG READ *']],
  ['openAdmin', ['COMPONENT ACCESS identity']],
])('%s needs each of %j', (action, grants) => {
  const needs = NEEDS[action]('order');
  expect(deniedText(userWith(grants), needs)).toBeUndefined();
  for (const [index, grant] of grants.entries())
    expect(deniedText(userWith(grants.toSpliced(index, 1)), needs), grant).toContain('permission');
});

it('names the target of a migration if its permission is missing', () => {
  expect(deniedText(userWith([on('UPDATE'), MODEL]), NEEDS.migrateInstance('order', 'refund'))).toContain(
    'refund',
  );
});

it('lets the ready role support repair its own processes, and nothing more', () => {
  const user = { permissions: [], repairedProcessIds: ['order'] };
  const allNeeds = [
    NEEDS.repairInstance('order'),
    NEEDS.repairInstance('refund'),
    NEEDS.updateInstance('order'),
  ];
  expect(allNeeds.map((needs) => deniedText(user, needs) === undefined)).toEqual([true, false, false]);
});

it('offers repairs by the permission alone if the user has no role that names repaired processes', () => {
  expect(deniedText(userWith([on('UPDATE')]), NEEDS.repairInstance('order'))).toBeUndefined();
});

it.each(['deploy', 'batchDelete', 'openAdmin'])(
  '%s needs the role admin where tokens have roles',
  (action) => {
    expect(
      ['operator', 'admin'].map((role) => deniedText({ role, permissions: null }, NEEDS[action]())),
    ).toEqual([expect.stringContaining('admin'), undefined]);
  },
);

const ADMINISTRATION = [NEEDS.deploy(), NEEDS.batchDelete('order'), NEEDS.openAdmin()];

it('leaves deploying, deleting and the admin page to the role admin', () => {
  for (const needs of ADMINISTRATION) {
    expect(missingRoleOf({ role: 'operator', permissions: null }, needs)).toBe('admin');
    expect(missingRoleOf({ role: 'admin', permissions: null }, needs)).toBeUndefined();
  }
});

it('ignores the role where permissions are checked, or nobody signs in', () => {
  expect(missingRoleOf(null, NEEDS.deploy())).toBeUndefined();
  for (const needs of ADMINISTRATION)
    expect(missingRoleOf({ role: 'operator', permissions: [] }, needs)).toBeUndefined();
});
