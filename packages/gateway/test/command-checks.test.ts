// What the gateway rejects before a command reaches a log.
import {
  DEFAULT_TENANT_ID,
  FULL_ACCESS,
  listedTenants,
  makeKey,
  MAX_NUMBER_LENGTH,
  NO_KEY,
} from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { activateAdHocElements } from '../src/commands/activate-ad-hoc-elements.js';
import { broadcastSignal } from '../src/commands/broadcast-signal.js';
import { changeClusterVariable } from '../src/commands/change-cluster-variable.js';
import { completeJob } from '../src/commands/complete-job.js';
import { correlateMessage } from '../src/commands/correlate-message.js';
import { createProcessInstance } from '../src/commands/create-process-instance.js';
import { editVariables } from '../src/commands/edit-variables.js';
import { evaluateConditional } from '../src/commands/evaluate-conditional.js';
import { releaseJobs, retryJobsNow } from '../src/commands/recover-jobs.js';
import { updateJob } from '../src/commands/update-job.js';
import { assignUserTaskToGroup, completeUserTask } from '../src/commands/user-tasks.js';
import { MAX_METADATA_ENTRIES, MAX_METADATA_LENGTH } from '../src/limits.js';
import { failure, rejection } from './answers.js';
import { accept, granted, scriptedGateway } from './scripted-gateway.js';

const KEY = makeKey(1, 1);
/** Its partition exists, but no entity can have it. */
const FOREIGN = (2n << 51n) - 1n;
const UPDATE = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';
const EMPTY = { variables: '', tenantId: '' };
const EDITS = { ...EMPTY, elementInstanceKey: KEY, edits: [], ifMissing: false, refreshesCopies: false };
const VARIABLE = { intent: 'CREATE', name: 'erp', value: '1' };
const START = {
  ...{ ...EMPTY, bpmnProcessId: 'order', version: -1, processDefinitionKey: NO_KEY },
  ...{ startInstructions: [], runtimeInstructions: [], tags: [], businessId: '' },
};
const edit = (fields: object) => ({ ...EDITS, edits: [{ path: 'total', value: '1', ...fields }] });
const withEntries = (count: number) => ({
  ...VARIABLE,
  metadata: new Map(Array.from({ length: count }, (_, index) => [`n${index}`, index])),
});

it.each([
  ['no such job', updateJob, { jobKey: FOREIGN, retries: 1 }],
  ['no such job', retryJobsNow, { jobKey: FOREIGN }],
  ['no such process instance', retryJobsNow, { processInstanceKey: FOREIGN }],
  ['no such user task', completeUserTask, { ...EMPTY, userTaskKey: FOREIGN }],
  ['no such element', editVariables, { ...EDITS, elementInstanceKey: FOREIGN }],
  ['no such process definition', evaluateConditional, { ...EMPTY, processDefinitionKey: FOREIGN }],
  ['no ad-hoc sub-process', activateAdHocElements, { adHocSubProcessInstanceKey: FOREIGN, elements: [] }],
])('finds %s with a key that Grevy cannot have given (%#)', async (words, command, request) => {
  const { bus, execute } = scriptedGateway();

  const outcome = await execute(command, request);

  expect([outcome.split(':')[0], bus.sent]).toEqual(['NOT_FOUND', []]);
  for (const part of [words, `key '${FOREIGN}'`]) expect(outcome).toContain(part);
});

it.each([
  ["No scope has the key '-1'", editVariables, edit({ scopeKey: NO_KEY })],
  [`No scope has the key '${FOREIGN}'`, editVariables, edit({ scopeKey: FOREIGN })],
  ["A value in the edit of 'total' cannot be stored as a variable", editVariables, edit({ expected: '{' })],
  ['No groupId provided.', assignUserTaskToGroup, { userTaskKey: KEY, groupId: ' ' }],
  ['Expected the value of a cluster variable to be JSON', changeClusterVariable, { ...VARIABLE, value: '{' }],
  [
    `Expected the integers in the value of a cluster variable to have at most ${MAX_NUMBER_LENGTH} characters`,
    changeClusterVariable,
    { ...VARIABLE, value: '9'.repeat(MAX_NUMBER_LENGTH + 1) },
  ],
])('rejects an argument: %s', async (message, command, request) => {
  const { bus, execute } = scriptedGateway();
  expect([await execute(command, request), bus.sent]).toEqual([`INVALID_ARGUMENT: ${message}`, []]);
});

describe('a cluster variable', () => {
  const ofTenants = (...ids) => ({ access: { ...FULL_ACCESS, tenants: listedTenants(ids) } });

  it('has metadata of a limited size', { tags: 'long' }, async () => {
    const { execute } = scriptedGateway();
    const ofLength = (length) => ({ ...VARIABLE, metadata: new Map([['a', 'x'.repeat(length - 8)]]) });

    for (const request of [withEntries(MAX_METADATA_ENTRIES), ofLength(MAX_METADATA_LENGTH)])
      expect(await execute(changeClusterVariable, request)).toBe('done');
    for (const request of [withEntries(MAX_METADATA_ENTRIES + 1), ofLength(MAX_METADATA_LENGTH + 1)])
      expect(await execute(changeClusterVariable, request)).toMatch(/^INVALID_ARGUMENT: .* the metadata/);
  });

  it.each([
    [undefined, ofTenants('north'), /^PERMISSION_DENIED: .* needs access to the tenant '<default>'$/],
    [undefined, ofTenants('north', DEFAULT_TENANT_ID), /^done$/],
    [DEFAULT_TENANT_ID, ofTenants('north'), /^NOT_FOUND: .* no such tenant/],
    [DEFAULT_TENANT_ID, undefined, /^done$/],
  ])('of the tenant %s needs access to the default one (%#)', async (tenantId, caller, outcome) => {
    expect(await scriptedGateway().execute(changeClusterVariable, { ...VARIABLE, tenantId }, caller)).toMatch(
      outcome,
    );
  });

  it.each([
    ['SECRET_REFERENCE', { 'SECRET.REVEAL': ['OTHER'] }, /^PERMISSION_DENIED: .*'REVEAL'.*\[\*, KEY\]/],
    ['SECRET_REFERENCE', { 'SECRET.REVEAL': ['KEY'] }, /^done$/],
    ['SECRET_REFERENCE', { 'RESOURCE.CREATE': ['*'] }, /^done$/],
    ['JSON', {}, /^done$/],
  ])('of the kind %s names a secret with the permissions %j', async (kind, grants, outcome) => {
    const request = { ...VARIABLE, kind, value: '"camunda.secrets.KEY"' };
    const caller = granted({ 'CLUSTER_VARIABLE.CREATE': ['*'], ...grants });
    expect(await scriptedGateway().execute(changeClusterVariable, request, caller)).toMatch(outcome);
  });
});

describe('a command for many instances', () => {
  const SIGNAL = { ...EMPTY, signalName: 'go' };
  const [NOBODY, OPERATOR] = [granted({}), granted({ [UPDATE]: ['order'] })];
  const SUPPORT = granted({}, { repairedProcessIds: ['order'] });
  const ofProcess = (processDefinitionId) => ({ jobType: 'pay', worker: 'w', processDefinitionId });

  it.each([
    [false, broadcastSignal, SIGNAL, NOBODY],
    [true, broadcastSignal, SIGNAL, OPERATOR],
    [true, broadcastSignal, SIGNAL, granted({ 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE': ['order'] })],
    [false, retryJobsNow, ofProcess(undefined), NOBODY],
    [true, retryJobsNow, ofProcess(undefined), SUPPORT],
    [true, retryJobsNow, ofProcess('order'), OPERATOR],
    [false, retryJobsNow, ofProcess('refund'), OPERATOR],
    [false, releaseJobs, ofProcess('order'), SUPPORT],
  ])('is sent only with a permission that can apply: %s (%#)', async (isSent, command, request, caller) => {
    const { bus, execute } = scriptedGateway();
    const status = (await execute(command, request, caller)).split(':')[0];
    expect([status, bus.commands.length]).toEqual(isSent ? ['done', 1] : ['PERMISSION_DENIED', 0]);
  });
});

it.each([
  [
    (command) => accept({ ...command, intent: 'NOT_CORRELATED' }),
    "NOT_FOUND: Expected to find subscription for message with name 'paid' and correlation key 'A-1', but none was found.",
  ],
  [() => rejection('CORRELATE', 'NOT_FOUND', 'Nobody waits'), 'NOT_FOUND: Nobody waits'],
  [() => failure('OUTCOME_UNKNOWN', 'Lost'), 'ABORTED: Time out between gateway and broker: Lost'],
])('says NOT_FOUND only of a message that no instance has got (%#)', async (script, outcome) => {
  const { bus, execute } = scriptedGateway();
  bus.script = script;
  expect(await execute(correlateMessage, { ...EMPTY, name: 'paid', correlationKey: 'A-1' })).toBe(outcome);
});

it('takes a result that only cancels the remaining instances for that of an ad-hoc sub-process', async () => {
  const { bus, execute } = scriptedGateway();
  await execute(completeJob, { ...EMPTY, jobKey: KEY, result: { isCancelRemainingInstances: true } });
  expect(bus.commands[0].value.result).toMatchObject({
    type: 'AD_HOC_SUB_PROCESS',
    cancelRemainingInstances: true,
  });
});

it.each([
  [{ hiddenNames: ['iban'] }, { iban: '(hidden)' }, 'INVALID_ARGUMENT'],
  [{ hiddenNames: ['iban'] }, { iban: 'DE02', note: '(hidden)' }, 'done'],
  [{ keepsHiddenValues: true }, { note: '(hidden)' }, 'INVALID_ARGUMENT'],
  [{ keepsHiddenValues: true, hiddenNames: ['iban'] }, { note: '(hidden)' }, 'done'],
  [{}, { iban: '(hidden)' }, 'done'],
])('with the settings %j, a start with %j is %s', async (settings, variables, status) => {
  const request = { ...START, variables: JSON.stringify(variables) };
  const outcome = await scriptedGateway({ settings }).execute(createProcessInstance, request);
  expect(outcome.split(':')[0]).toBe(status);
});

describe('an Idempotency-Key', () => {
  const caller = { access: FULL_ACCESS, idempotencyHeader: 'once' };

  it('tells requests for different definitions apart', async () => {
    const { bus, execute } = scriptedGateway();
    for (const processDefinitionKey of [KEY, KEY, makeKey(1, 2)])
      await execute(createProcessInstance, { ...START, bpmnProcessId: '', processDefinitionKey }, caller);

    const [first, ...others] = bus.commands.map(({ value }) => value.requestHash);
    expect(others.map((hash) => hash === first)).toEqual([true, false]);
  });
});
