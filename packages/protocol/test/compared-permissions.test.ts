// What a command carries of its caller's permissions (ADR 149).
import { describe, expect, test } from 'vitest';
import {
  FEATURE_LEVELS,
  FULL_ACCESS,
  requiredFeatureLevel,
  senderOfCommand,
  VALUE_TYPES,
} from '../src/index.js';

const SENDER = { kind: 'client', name: 'worker' };
const on = (...resourceIds: string[]) => ({ resourceIds, properties: [] });
const accessWith = (onProcesses: object) => ({
  ...FULL_ACCESS,
  sender: SENDER,
  permissions: {
    kind: 'granted',
    grants: { PROCESS_DEFINITION: onProcesses },
    username: undefined,
    groups: ['a'],
  },
});
const levelOfCompletion = (sender) =>
  requiredFeatureLevel({
    valueType: 'JOB',
    intent: 'COMPLETE',
    value: VALUE_TYPES.JOB.value.create({}),
    sender,
  });

test('a caller who has the permission on every process sends a command that older brokers can read', () => {
  const sender = senderOfCommand(accessWith({ UPDATE_PROCESS_INSTANCE: on('*') }), 'JOB', 'FAIL');

  expect(sender).toBe(SENDER);
  expect(levelOfCompletion(sender)).toBe(FEATURE_LEVELS.INITIAL);
});

test('a completion also carries the grants on user tasks, because its key may be that of a native task', () => {
  const grantsOf = (onProcesses) =>
    senderOfCommand(accessWith(onProcesses), 'JOB', 'COMPLETE').permissions?.grants;
  const worker = { UPDATE_PROCESS_INSTANCE: on('*'), COMPLETE_USER_TASK: on('order') };

  expect(grantsOf(worker)).toEqual({ PROCESS_DEFINITION: worker });
  expect(grantsOf({ ...worker, UPDATE_USER_TASK: on('*') })).toBeUndefined();
});

test('any other caller sends only the grants that matter, and waits for the upgrade', () => {
  const sender = senderOfCommand(
    accessWith({ UPDATE_PROCESS_INSTANCE: on('order'), READ_USER_TASK: on('*') }),
    'JOB',
    'FAIL',
  );

  expect(sender.permissions).toEqual({
    kind: 'granted',
    grants: { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: on('order') } },
    groups: [],
  });
  expect(levelOfCompletion(sender)).toBe(FEATURE_LEVELS.ENGINE_OF_8_9);
});

test('callers who share their permissions keep their own names', () => {
  const access = accessWith({ UPDATE_PROCESS_INSTANCE: on('order') });
  const other = { ...access, sender: { kind: 'user', name: 'mia' } };

  const senders = [access, access, other].map((each) => senderOfCommand(each, 'JOB', 'FAIL'));

  expect(senders.map(({ name }) => name)).toEqual(['worker', 'worker', 'mia']);
  expect(senders[1]).toBe(senders[0]);
});

describe('the role `support`', () => {
  const permissionsOf = (held: string[], valueType, intent) => {
    const access = accessWith({ UPDATE_PROCESS_INSTANCE: on(...held) });
    const permissions = { ...access.permissions, repairedProcessIds: ['*'] };
    return senderOfCommand({ ...access, permissions }, valueType, intent).permissions;
  };

  test.each([
    ['INCIDENT', 'RESOLVE'],
    ['JOB', 'UPDATE_RETRIES'],
    ['VARIABLE_DOCUMENT', 'UPDATE'],
    ['VARIABLE_DOCUMENT', 'CORRECT'],
    ['VARIABLE_DOCUMENT', 'QUERY'],
  ])('may send %s %s for every process, and is limited where it is no operator', (valueType, intent) => {
    expect(permissionsOf(['order'], valueType, intent)).toEqual({
      kind: 'granted',
      grants: { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: on('order', '*') } },
      groups: [],
      unlimitedProcessIds: ['order'],
    });
  });

  test('gains nothing for another command', () => {
    expect(permissionsOf(['order'], 'JOB', 'FAIL')).toEqual({
      kind: 'granted',
      grants: { PROCESS_DEFINITION: { UPDATE_PROCESS_INSTANCE: on('order') } },
      groups: [],
    });
  });

  test('does not limit an operator of all processes', () => {
    expect(permissionsOf(['*'], 'VARIABLE_DOCUMENT', 'CORRECT')).toBeUndefined();
  });
});
