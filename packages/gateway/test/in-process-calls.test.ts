// Clients in the same process are admitted, refused and shut down like those over gRPC.
import { ALL_PERMISSIONS, keyToText, makeKey } from '@grevy/protocol';
import { acceptsIdempotencyKeys } from '@grevy/protocol/idempotency-header';
import { expect, it } from 'vitest';
import { DEFAULT_IDENTITY } from '../src/index.js';
import { accept, scriptedGateway } from './scripted-gateway.js';

const userTaskKey = keyToText(makeKey(1, 1));
const callWith = (headers = {}) => ({ header: (name) => headers[name], cancelled: false, onCancelled() {} });
const CALL = callWith();

it.each([
  ['Nothing', {}, /^UNIMPLEMENTED: The gateway has no call Nothing$/],
  ['SearchUserTasks', {}, /^FAILED_PRECONDITION: Finding user tasks needs the read model/],
  ['EditVariables', {}, /^FAILED_PRECONDITION: Edits by path need the REST API/],
  ['CorrectIncident', {}, /^FAILED_PRECONDITION: Edits by path need the REST API/],
  ['CompleteUserTask', { userTaskKey, body: '{' }, /^INVALID_ARGUMENT: The request is not valid JSON/],
  ['CompleteUserTask', { userTaskKey, body: '[]' }, /^INVALID_ARGUMENT: .* expected a JSON object/],
  ['CompleteUserTask', { userTaskKey: keyToText(makeKey(9, 1)) }, /^NOT_FOUND: .* partition 9/],
])('rejects %s with %j', async (name, request, outcome) => {
  const { bus, gateway, outcomeOf } = scriptedGateway();
  expect(await outcomeOf(() => gateway.calls.unary(name, request, CALL))).toMatch(outcome);
  expect(bus.sent).toEqual([]);
});

it.each([
  ['Topology', 'UNIMPLEMENTED: The gateway has no call Topology'],
  ['ActivateJobs', 'PERMISSION_DENIED: This needs the role operator, but the caller is viewer.'],
])('fails the stream %s of a viewer', async (name, outcome) => {
  const { gateway, outcomeOf } = withRoles();
  const streamed = () =>
    new Promise((_, fail) => gateway.calls.stream(name, {}, { ...callAs('viewer'), fail }));
  expect(await outcomeOf(streamed)).toBe(outcome);
});

it.each([
  ['viewer', 'Topology', 'done', 0],
  ['guest', 'Topology', 'PERMISSION_DENIED', 0],
  ['operator', 'UnassignUserTask', 'done', 0],
  ['viewer', 'UnassignUserTask', 'PERMISSION_DENIED', 1],
])('the role %s calls %s: %s, with %i refusals in the audit log', async (role, name, status, count) => {
  const { bus, gateway, outcomeOf } = withRoles();

  const outcome = await outcomeOf(() => gateway.calls.unary(name, { userTaskKey }, callAs(role)));

  expect(outcome.split(':')[0]).toBe(status);
  expect(bus.auditEntries.map(({ value }) => value.entityKey)).toEqual(Array(count).fill(userTaskKey));
});

it('accepts idempotency keys', async () => {
  const { gateway } = scriptedGateway();
  expect(acceptsIdempotencyKeys(await gateway.calls.unary('Topology', {}, CALL))).toBe(true);
});

it.each([
  [99, ['answered', 'closed']],
  [101, ['closed', 'answered']],
])(
  'closes after a response that takes %i ms or its grace period, with no new call',
  async (delayMs, order) => {
    const { bus, runtime, gateway, outcomeOf } = scriptedGateway();
    bus.script = (command) =>
      new Promise((resolve) => runtime.after(delayMs, () => resolve(accept(command))));
    const events = [];
    const unassign = () => gateway.calls.unary('UnassignUserTask', { userTaskKey }, CALL);

    const open = unassign().then(() => events.push('answered'));
    const closed = gateway.close(100).then(() => events.push('closed'));

    expect(await outcomeOf(unassign)).toBe(
      'UNAVAILABLE: The gateway is shutting down. Please try again later.',
    );
    await outcomeOf(() => Promise.all([open, closed]));
    expect([events, bus.commands.length]).toEqual([order, 1]);
  },
);

/** The mock authentication verifies no token, so the issuer is never called. */
function withRoles() {
  const identity = { ...DEFAULT_IDENTITY, issuerBackendUrl: 'http://issuer.invalid' };
  const roles = { claim: 'role', names: { viewer: ['viewer'], operator: ['operator'], admin: [] } };
  return scriptedGateway({
    settings: { authentication: { mode: 'identity', identity, roles } },
    authenticate: async () => ({ sender: { kind: 'user', name: 'ada' }, permissions: ALL_PERMISSIONS }),
  });
}

function callAs(role: string) {
  return callWith({
    authorization: `Bearer e30.${Buffer.from(JSON.stringify({ role })).toString('base64url')}.`,
  });
}
