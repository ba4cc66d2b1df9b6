// When a gateway writes the entries of the directory of people, against a real engine and in virtual time (ADR 302).
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { queryPeople } from '@grevy/engine';
import { NO_KEY } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { beforeEach, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { identityDataOf } from '../src/identity/identity-data.js';
import { PEOPLE_RETRY_MS, PEOPLE_WAIT_MS } from '../src/limits.js';
import { SILENT } from '../src/logger.js';
import { PeopleDirectory } from '../src/people/people-directory.js';
import { People } from '../src/people/people.js';

const DAY_MS = 86_400_000;
const DATA = identityDataOf([]);
let engine, runtime, people, fault;

async function send({ valueType, intent, key, value }) {
  if (fault !== undefined) return fault;
  if (intent === 'QUERY')
    return { kind: 'accepted', record: { valueType, value: queryPeople(engine.state, 'leader', value) } };
  engine.send(valueType, intent, key, value);
  return { kind: 'accepted' };
}

const gateway = () =>
  new People({
    bus: { send },
    identity: { current: async () => DATA },
    settings: { authentication: { mode: 'oidc', oidc: { groupsClaim: 'groups' } } },
    runtime,
    logger: SILENT,
  });

function signIn(claims: object, more = {}, at = people) {
  at.remember(randomUUID(), () => ({
    username: 'u-1',
    claims,
    groupIds: ['a', 'b'],
    tenantIds: [],
    ...more,
  }));
  return setImmediate();
}

async function pass(ms: number) {
  await setImmediate();
  await runtime.advance(ms);
  await setImmediate();
}

const entry = async () => (await people.current()).remembered.get('u-1');
const writes = () =>
  engine.records.filter(({ recordType, intent }) => recordType === 'COMMAND' && intent === 'REMEMBER').length;

beforeEach(() => {
  engine = new EngineDriver({ environment: { allowsPurge: true } });
  runtime = new VirtualRuntime();
  people = gateway();
  fault = undefined;
});

it('writes an entry only when it changes, whichever gateway sees the token', async () => {
  await signIn({ name: 'Rita' });
  await pass(DAY_MS);
  await signIn({ name: 'Rita' }, { groupIds: ['b', 'a'] }, gateway());
  expect(writes()).toBe(1);

  await signIn({ name: 'Rita\r\nBerg' }, {}, gateway());
  await signIn({ name: 'An older token', iat: runtime.now() / 1000 - 60 });
  engine.send('PERSON', 'REMEMBER', NO_KEY, { username: 'u-1', name: 'A delayed command', signedInAt: 1 });

  expect([writes(), (await entry()).name]).toEqual([3, 'Rita Berg']);
  expect(engine.replayed().state.people.get('u-1')).toEqual(await entry());
});

it('keeps what a bearer token leaves out, but never the verification of another address', async () => {
  await signIn({}, { idClaims: { name: 'Rita', email: 'rita@example.com', email_verified: 'true' } });
  await signIn({ preferred_username: 'rb', email: 'rita@example.com' });
  expect([writes(), await entry()]).toMatchObject([1, { name: 'Rita', emailStatus: 'VERIFIED' }]);

  await signIn({ email: 'other@example.com' });
  expect(await entry()).toMatchObject({ email: 'other@example.com', emailStatus: 'UNKNOWN' });
  await signIn(
    { email: 'rita@example.com', email_verified: true },
    { idClaims: { email: 'third@example.com' } },
  );
  expect(await entry()).toMatchObject({ email: 'third@example.com', emailStatus: 'UNKNOWN' });
  await signIn({}, { idClaims: { preferred_username: 'rb' } });
  expect(await entry()).toMatchObject({ name: 'rb', email: '' });
});

it.each([
  ['VERIFIED', ['boss']],
  ['UNVERIFIED', []],
])('gives a remembered address that is %s the mapping rules %j', (emailStatus, ruleIds) => {
  const claim = { claimName: 'email', claimValue: 'boss@example.com' };
  const directory = new PeopleDirectory(
    { ...DATA, mappingRules: [{ mappingRuleId: 'boss', ...claim }] },
    new Map([['u-1', { username: 'u-1', email: claim.claimValue, emailStatus, mappedClaims: [claim] }]]),
    { authentication: { mode: 'oidc', oidc: {} } },
  );
  expect(directory.containersOf(['USER', 'u-1'], 'MAPPING_RULE')).toEqual(ruleIds);
});

it('reads a missing groups claim as no groups only in a session whose sources have all responded', async () => {
  await signIn({ name: 'Rita' });
  await signIn({ name: 'Rita' }, { groupIds: undefined });
  await signIn({}, { groupIds: undefined, idClaims: {}, isIncomplete: true });
  expect(await entry()).toMatchObject({ name: 'Rita', groupIds: ['a', 'b'] });

  await signIn({}, { groupIds: undefined, idClaims: {} });
  expect((await entry()).groupIds).toEqual([]);
});

it.each([{ azp: 'backend' }, { preferred_username: 'service-account-backend' }])(
  'ignores the program %j',
  async (claims) => {
    await signIn(claims);
    expect(writes()).toBe(0);
  },
);

it('deletes those who no longer sign in, however many they are', { tags: 'long' }, async () => {
  for (let id = 1; id <= 1500; id++) void signIn({ name: 'x'.repeat(250) }, { username: `u-${id}` });
  await pass(100 * DAY_MS);
  await signIn({ name: 'x'.repeat(250) });
  expect((await gateway().current()).remembered.size).toBe(1500);

  await pass(100 * DAY_MS);

  expect([...(await people.current()).ids('USER')]).toEqual(['u-1']);
  await pass(PEOPLE_RETRY_MS);
  expect(engine.state.people.size).toBe(1);
});

it('keeps only the name of somebody who has left in use, beyond the retention and until a new sign-in', async () => {
  const known = async () => {
    const directory = await people.current();
    const members = directory.usersOf([['GROUP', 'a']]);
    return [directory.nameOf('USER', 'u-1'), directory.ids('USER').size, members.size];
  };
  await signIn({ name: 'Rita' });
  await signIn({ name: 'Sam' }, { username: 'u-2' });
  await pass(DAY_MS);
  const leftAt = runtime.now();
  engine.send('PERSON', 'LEAVE', NO_KEY, { username: 'u-1', leftAt });
  await pass(400 * DAY_MS);

  await signIn({ name: 'A bearer token' });
  await signIn({ name: 'A renewed session' }, { idClaims: {} });
  await signIn({ name: 'A delayed sign-in' }, { idClaims: {}, startedAtMs: leftAt - 1 });
  engine.send('PERSON', 'REMEMBER', NO_KEY, { username: 'u-1', signedInAt: runtime.now() });
  engine.send('PERSON', 'LEAVE', NO_KEY, { username: 'u-1', leftAt: runtime.now() });
  expect(await known()).toEqual(['Rita', 0, 0]);
  expect(engine.replayed().state.people.get('u-1').leftAt).toBe(leftAt);

  await signIn({ name: 'Rita Berg' }, { idClaims: {}, startedAtMs: runtime.now() });
  expect(await known()).toEqual(['Rita Berg', 1, 1]);
});

it('forgets everybody with a purge', async () => {
  await signIn({ name: 'Rita' });
  engine.send('PURGE', 'PURGE', NO_KEY, {});
  await signIn({ name: 'Sam' }, { username: 'u-2' }, gateway());

  expect([...(await people.current()).ids('USER')]).toEqual(['u-2']);
});

it.each(['RESOURCE_EXHAUSTED', 'TIMEOUT'])('writes an entry by itself after %s', async (code) => {
  await people.current();
  fault = { kind: 'failed', code };
  await signIn({ name: 'Rita' });
  expect(await entry()).toBeUndefined();

  fault = undefined;
  await pass(PEOPLE_RETRY_MS);

  expect(engine.state.people.get('u-1').name).toBe('Rita');
});

it('serves the last version while partition 1 hangs, and never an empty one for an unknown one', async () => {
  await signIn({ name: 'Rita' });
  fault = { kind: 'failed', code: 'TIMEOUT' };
  await expect(gateway().current()).rejects.toThrow('partition 1');
  fault = new Promise(() => undefined);

  const [last, none] = await Promise.all([entry(), gateway().ifAvailable(), pass(PEOPLE_WAIT_MS)]);

  expect([last.name, none]).toEqual(['Rita', undefined]);
});
