// How the rules of an installation change, and what nodes say about them.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { previewRules, SETTINGS, statementOf } from '@grevy/configuration';
import { describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { MAX_RULE_DISAGREEMENT_MS, RULES_SYNC } from '../../src/limits.js';
import { loadConfiguration } from '../../src/configuration/load-configuration.js';
import { Installation } from './installation.js';
import { METHOD, OF_NODE, OPEN_API } from './protected-settings.js';

const MASKS = 'grevy.rest.maskedVariables';
const RETENTION = 'grevy.readModel.retention';
const DEFAULTS = 'grevy.rules.useDefaults';
const TOKEN = 'grevy.management.token';
const SCHEDULE = 'zeebe.broker.data.backup.schedule';
const ZONE = 'grevy.engine.timeZone';
const MODE = 'zeebe.broker.gateway.security.authentication.mode';
const IDENTITY = 'zeebe.broker.gateway.security.authentication.identity';
const OIDC = 'camunda.security.authentication.oidc';
const BASIC = { [METHOD]: 'basic' };
const SECRET = { [TOKEN]: 'a-token-of-sixteen-characters' };
const DAY_MS = 86_400_000;
const LOCAL = 'io.camunda.document.store.localstorage.LocalStorageDocumentStoreProvider';
const oidc = (issuer: string) => ({
  [METHOD]: 'oidc',
  [`${OIDC}.issuerUri`]: `http://127.0.0.1:1/${issuer}`,
});
const identity = (issuer: string) => ({
  [MODE]: 'identity',
  [`${IDENTITY}.issuerBackendUrl`]: `http://127.0.0.1:1/${issuer}`,
});
const authenticationOf = (rules) => rules.options.gateway.settings.authentication;
const all = (value: unknown, count = 3) => Array(count).fill(value);

describe('a change', () => {
  test('waits for every running broker, and the problem says who states what', async () => {
    const installation = await Installation.of(3, { [MASKS]: 'iban' });
    for (const id of [0, 1]) await installation.reload(id, { [MASKS]: 'pin' });
    expect(installation.problems()).toEqual([]);
    await installation.pass(MAX_RULE_DISAGREEMENT_MS);
    expect(installation.valuesOf(MASKS)).toEqual(all('iban'));
    expect(installation.problems()).toEqual(
      [0, 1].map((id) =>
        expect.stringMatching(
          `^Broker ${id}: .*"iban" is in force.*brokers 0, 1 state "pin", and broker 2 states "iban"`,
        ),
      ),
    );

    installation.stop(2);
    await installation.pass(0);
    expect(installation.valuesOf(MASKS)).toEqual(all('pin', 2));
    expect(installation.stored.changed).toEqual([MASKS]);
    expect(installation.problems()).toEqual([]);
    expect(installation.nodes.get(0).log.at(-1)).toBe(
      `The rule ${MASKS} has changed from "iban" to "pin", which may be less strict.`,
    );
  });

  test('needs more than half of the members', async () => {
    const installation = await Installation.of(2, {});
    installation.stop(1);
    await installation.reload(0, { [MASKS]: 'pin' });
    expect(installation.valuesOf(MASKS)).toEqual([undefined]);
  });

  test('waits for a running broker that does not respond', async () => {
    const installation = await Installation.of(3, {});
    installation.stop(2);
    installation.responses.set(2, {});
    for (const id of [0, 1]) await installation.reload(id, { [MASKS]: 'pin' });
    expect(installation.valuesOf(MASKS)).toEqual(all(undefined, 2));
  });

  test('is not made by a broker that waits to be added', async () => {
    const installation = await Installation.of(1, { [MASKS]: 'iban' });
    await installation.start(1, { [MASKS]: 'iban,pin' });
    expect([installation.valuesOf(MASKS), installation.stored.version]).toEqual([all('iban', 2), 1]);
    await installation.reload(0, { [MASKS]: 'card' });
    expect(installation.valuesOf(MASKS)).toEqual(all('card', 2));
  });

  test('is not made by a stray line about security', async () => {
    const installation = await Installation.of(3, {});
    const rules = await installation.start(1, { 'camunda.security.authorizations.enabled': true });
    expect([authenticationOf(rules), installation.stored.version]).toEqual([{ mode: 'none' }, 1]);
  });

  test('is not held up by spellings, or by places that each node has for itself', async () => {
    const REDIRECT = `${OIDC}.redirectUri`;
    const file = (id: number) => ({ ...oidc('a'), [REDIRECT]: `http://node-${id}/sso-callback` });
    const installation = await Installation.of(2, [file(0), file(1)]);
    await installation.reload(0, { ...file(0), [MASKS]: 'a,b', [RETENTION]: '30d' });
    await installation.reload(1, { ...file(1), [MASKS]: ['b', 'a'] });
    expect(installation.valuesOf(MASKS)).toEqual(all('a,b', 2));
    expect(installation.nodes.get(1).rules.configuration.given(SETTINGS[REDIRECT]).raw).toContain('node-1');
  });

  test.each([
    [
      'a shorter retention of one process',
      { [RETENTION]: '3650d' },
      { [`${RETENTION}OfProcess.order`]: '7d' },
    ],
    [
      'the names of a role',
      { ...identity('a'), 'grevy.rest.roles.claim': 'roles' },
      { 'grevy.rest.roles.admin': ['contractors'] },
    ],
    ['a pause', {}, { 'grevy.jobs.policies': [{ jobType: 'pay', paused: true }] }],
    ['a time zone', {}, { [ZONE]: 'Asia/Tokyo' }],
    ['an open API', BASIC, { [OPEN_API]: true }],
    ['all audiences', oidc('a'), { [`${OIDC}.audiences`]: ['*'] }],
  ])('deletes %s', async (_, rest, line) => {
    const installation = await Installation.of(1, { ...rest, ...line });
    const { options } = await installation.start(0, rest);
    expect(installation.stored.changed).toEqual(Object.keys(line));
    expect(installation.load(rest).server).toMatchObject({
      broker: options.broker,
      readModel: options.readModel,
    });
    expect(authenticationOf({ options })).toEqual(
      authenticationOf({ options: installation.load(rest).server }),
    );
  });

  test('of the identity provider leaves nothing of the old one', async () => {
    const old = {
      [`${IDENTITY}.jwksUrl`]: 'http://127.0.0.1:1/old/keys',
      [`${IDENTITY}.issuer`]: 'old',
      [`${IDENTITY}.audience`]: 'old',
    };
    const installation = await Installation.of(1, { ...identity('old'), ...old });
    expect(JSON.stringify(authenticationOf(await installation.start(0, identity('new'))))).not.toContain(
      'old',
    );
  });

  test('keeps a rule that only a newer release knows', async () => {
    const installation = new Installation(1);
    installation.storeAsPreviousRelease({ 'grevy.future': 'on' });
    await installation.start(0, { [MASKS]: 'pin' });
    expect(installation.stored.rules.map(({ name }) => name)).toEqual(
      expect.arrayContaining([MASKS, 'grevy.future']),
    );
  });

  test('of a thousand retentions is stored', async () => {
    const ids = Array.from({ length: 1_000 }, (_, index) => `process-${index}`);
    const file = { [`${RETENTION}OfProcess`]: Object.fromEntries(ids.map((id) => [id, '90d'])) };
    const installation = await Installation.of(1, file);
    const rules = await installation.start(0, {});
    expect(Object.keys(rules.retention.current().ofProcess)).toEqual(ids);
  });
});

describe('the guard', () => {
  const keyed = { [METHOD]: 'oidc', [`${OIDC}.jwkSetUri`]: 'http://127.0.0.1:1/keys' };

  test.each([
    [{}, MASKS, 'iban', {}],
    [{}, MASKS, 'iban', { [MASKS]: '' }],
    [{}, METHOD, 'basic', { [MODE]: 'none' }],
    [{}, RETENTION, '90d', { 'grevy.readModel.retension': '90d' }],
    [{ [RETENTION]: '60d' }, `${RETENTION}OfProcess.loan`, 'unlimited', {}],
    [{}, 'grevy.audit.retention', '90d', {}],
    [{}, 'grevy.starts.businessIdRetention', '1d', {}],
    [{}, 'grevy.starts.idempotencyKeyRetention', '7d', {}],
    [{}, 'zeebe.broker.data.backup.retention.cleanupSchedule', 'none', {}],
    [{}, 'grevy.postgresql.includeVariables', 'total', {}],
    [{}, 'grevy.postgresql.excludeVariables', 'iban', {}],
    [{}, TOKEN, SECRET[TOKEN], {}],
    [BASIC, 'camunda.security.multiTenancy.checksEnabled', true, {}],
    [BASIC, 'camunda.security.multiTenancy.apiEnabled', false, {}],
    [BASIC, 'grevy.security.minPasswordLength', 12, {}],
    [oidc('a'), `${OIDC}.audiences`, 'grevy', {}],
    [oidc('a'), `${OIDC}.clockSkew`, '1s', {}],
    [keyed, `${OIDC}.issuer`, 'company', {}],
    [identity('a'), `${IDENTITY}.audience`, 'grevy', {}],
    [identity('a'), `${IDENTITY}.clockSkew`, '1s', {}],
    [identity('a'), 'grevy.rest.roles.claim', 'roles', {}],
  ])(
    'with %j keeps the whole set without a line for %s, and both lines that it offers work',
    async (rest, path, value, instead) => {
      const installation = await Installation.of(1, { ...rest, [path]: value });
      const file = { ...rest, ...instead, 'grevy.engine.maxLoopSteps': 500 };
      await installation.start(0, file);
      expect(installation.stored.version).toBe(1);
      const [problem, ...others] = installation.problems();
      expect([installation.nodes.get(0).log, others.length]).toEqual([
        expect.arrayContaining([expect.stringContaining(`line for ${path},`)]),
        path === TOKEN ? 1 : 0,
      ]);
      const [keeping, weaker] = [...(others[0] ?? problem).matchAll(/`(.*?)`/g)].map(([, line]) =>
        parse(line.replace('<the secret>', SECRET[TOKEN])),
      );

      await installation.reload(0, { ...file, ...keeping });
      expect(installation.stored.changed).toEqual(['grevy.engine.maxLoopSteps']);
      await installation.reload(0, { ...file, ...weaker });
      expect([installation.stored.changed, installation.problems()]).toEqual([[path], []]);
    },
  );

  test('does not let implied passwords replace an identity provider', async () => {
    const installation = await Installation.of(1, oidc('a'));
    const rules = await installation.start(0, { 'camunda.security.authorizations.enabled': true });
    expect(authenticationOf(rules).mode).toBe('oidc');
  });

  test("lets Zeebe's setting end Zeebe's authentication", async () => {
    const installation = await Installation.of(1, { ...identity('a'), 'grevy.rest.roles.claim': 'roles' });
    expect(authenticationOf(await installation.start(0, { [MODE]: 'none' }))).toEqual({ mode: 'none' });
  });

  test('needs the line on every broker', async () => {
    const installation = await Installation.of(2, { [MASKS]: 'iban' });
    await installation.reload(0, { [MASKS]: [] });
    await installation.reload(1, {});
    expect(installation.valuesOf(MASKS)).toEqual(all('iban', 2));
    await installation.reload(1, { [MASKS]: '[]' });
    expect(installation.valuesOf(MASKS)).toEqual(all(undefined, 2));
  });

  test.each([
    [{ [DEFAULTS]: 'grevy.rest.port' }, /no rule of the installation/],
    [{ [DEFAULTS]: MASKS, [MASKS]: 'iban' }, /also has a value/],
  ])('does not let a server start with %j', (settings, message) => {
    expect(() => new Installation(1).load(settings)).toThrow(message);
  });
});

test('an empty list switches no authentication on, and implies no version', () => {
  const { server, compatibility } = new Installation(1).load({ [`${OIDC}.audiences`]: [] });
  expect([authenticationOf({ options: server }).mode, compatibility.version]).toEqual(['none', '8.3']);
});

describe('a new cluster', () => {
  test('takes the set of the majority, and its gateway waits for that', async () => {
    const installation = new Installation(3);
    const gateway = await installation.start('gateway', {});
    await installation.start(0, {});
    await installation.start(1, { [MASKS]: 'iban' });
    await installation.pass(RULES_SYNC.leaderWaitMs);
    expect(gateway.refusalOfClients).toMatch(/first rules(?!.*iban)/);
    expect(installation.nodes.get(0).log.at(-1)).toContain(
      'broker 0 states its default, and broker 1 states "iban"',
    );
    await installation.start(2, { [MASKS]: 'iban' });
    expect(installation.valuesOf(MASKS)).toEqual(all('iban', 4));
  });

  test('does not start while the majority omits what one broker protects', async () => {
    const installation = await Installation.of(3, [{ [MASKS]: 'iban' }, {}, {}]);
    expect([...installation.nodes.values()].map(({ rules }) => rules.isKnown)).toEqual(all(false));
  });
});

describe('a reload', () => {
  test('names the settings that need a restart, and takes the rules, the token and the initial users', async () => {
    const installation = await Installation.of(1, {});
    const users = { 'camunda.security.initialization.users': [{ username: 'ann', password: 'secret' }] };
    expect(await installation.reload(0, { ...users, ...SECRET, 'grevy.rest.port': 1234 })).toContain(
      'grevy.rest.port',
    );
    const { options, managementToken } = installation.nodes.get(0).rules;
    expect([options.rest.port, managementToken]).toEqual([8080, SECRET[TOKEN]]);
    expect(options.gateway.settings).toMatchObject({
      authentication: { mode: 'basic' },
      identityData: { initialData: { users: [{ username: 'ann' }] } },
    });
    expect(JSON.stringify([installation.stored, installation.nodes.get(0).log])).not.toContain(SECRET[TOKEN]);
  });

  test('lengthens a retention at once, even while partition 1 is down', async () => {
    const installation = await Installation.of(1, {});
    installation.isLed = false;
    await installation.reload(0, { [RETENTION]: '90d' });
    expect(installation.nodes.get(0).rules.retention.current().afterEndMs).toBe(90 * DAY_MS);
  });
});

describe('a standalone gateway', () => {
  test.each([
    [BASIC, {}, { mode: 'basic', unprotectedApi: false }],
    [BASIC, { [OPEN_API]: true }, { mode: 'basic', unprotectedApi: false }],
    [BASIC, { [MODE]: 'none' }, { mode: 'basic' }],
    [BASIC, oidc('b'), { mode: 'basic' }],
    [BASIC, { 'camunda.security.authorizations.enabled': false }, { authorizationsEnabled: true }],
    [BASIC, { [METHOD]: 'none' }, { mode: 'none' }],
    [{ ...BASIC, [OPEN_API]: true }, { [OPEN_API]: false }, { unprotectedApi: false }],
    [
      { ...oidc('a'), [`${OIDC}.audiences`]: 'x,y' },
      { ...oidc('a'), [`${OIDC}.audiences`]: 'x' },
      { oidc: { audiences: ['x'] } },
    ],
    [
      { ...oidc('a'), [`${OIDC}.audiences`]: 'x' },
      { ...oidc('a'), [`${OIDC}.audiences`]: 'z' },
      { oidc: { audiences: ['x'] } },
    ],
    [
      { ...oidc('a'), [`${OIDC}.audiences`]: 'x' },
      { ...oidc('a'), [`${OIDC}.audiences`]: '*' },
      { oidc: { audiences: ['x'] } },
    ],
    [oidc('a'), { ...oidc('a'), [`${OIDC}.audiences`]: '*' }, { oidc: { audiences: [] } }],
    [
      identity('a'),
      { ...identity('b'), 'grevy.rest.roles.claim': 'roles' },
      { roles: { claim: 'roles' }, identity: { issuerBackendUrl: 'http://127.0.0.1:1/a' } },
    ],
  ])('in front of brokers with %j, and with %j itself', async (ofBrokers, settings, expected) => {
    const installation = await Installation.of(1, { ...ofBrokers, [MASKS]: 'iban' });
    const rules = await installation.start('gateway', settings);
    expect(authenticationOf(rules)).toMatchObject(expected);
    expect(rules.masks).toEqual(['iban']);
  });

  test('adds protection for its own callers alone', async () => {
    const installation = await Installation.of(1, { [MASKS]: 'iban' });
    const own = { ...oidc('a'), [MASKS]: 'iban,pin', 'grevy.rest.maskedByNameOnly': 'iban,pin' };
    expect(authenticationOf(await installation.start('gateway', own)).mode).toBe('oidc');
    expect([METHOD, MASKS, 'grevy.rest.maskedByNameOnly'].map((path) => installation.valuesOf(path))).toEqual(
      [
        [undefined, 'oidc'],
        ['iban', 'iban, pin'],
        [undefined, 'pin'],
      ],
    );
    expect(installation.nodes.get('gateway').log).toEqual([]);
  });

  test('fills in what the brokers leave out, but shortens no retention', async () => {
    const installation = await Installation.of(1, {});
    const own = { 'grevy.secrets.readEnvironment': true, 'grevy.security.people.retention': '1d' };
    await installation.start('gateway', own);
    expect(Object.keys(own).map((path) => installation.valuesOf(path)[1])).toEqual(['true', undefined]);
  });

  test('warns of a value that does not apply', async () => {
    const installation = await Installation.of(1, { [MASKS]: 'iban' });
    await installation.start('gateway', { [MASKS]: [] });
    expect(installation.nodes.get('gateway').log).toEqual([
      expect.stringContaining('can only add protection'),
    ]);
  });

  test('is not ready without a secret of the installation', async () => {
    const installation = await Installation.of(1, SECRET);
    expect((await installation.start('gateway', {})).obstacle).toContain(TOKEN);
  });
});

describe('a broker that lacks', () => {
  test('the management token is ready with a closed port, so that a rolling restart can remove it', async () => {
    const installation = await Installation.of(2, SECRET);
    const rules = await installation.start(0, { [DEFAULTS]: TOKEN });
    expect(rules).toMatchObject({ obstacle: undefined, refusalOfOperators: expect.stringContaining(TOKEN) });
    await installation.start(1, { [DEFAULTS]: TOKEN });
    expect(rules.refusalOfOperators).toBeUndefined();
  });

  test('the backup schedule keeps it, and reports if it has no store', async () => {
    const installation = await Installation.of(3, {
      ...OF_NODE,
      [SCHEDULE]: '0 30 2 * * *',
      [ZONE]: 'Asia/Tokyo',
    });
    const rules = await installation.start(0, {});
    expect(rules.backupTiming.schedule).toEqual({ cron: '0 30 2 * * *', zone: 'Asia/Tokyo' });
    expect(installation.problems()).toEqual([expect.stringContaining('a store for scheduled backups')]);
  });

  test('a directory serves nobody and does not lead, until all brokers give the store up', async () => {
    const installation = new Installation(2);
    const path = join(installation.directory, 'documents');
    mkdirSync(path);
    for (const id of [0, 1])
      await installation.start(id, { 'document.store': { files: { class: LOCAL, path } } });
    rmSync(path, { recursive: true });
    const rules = await installation.start(0, {});
    expect(rules).toMatchObject({ cannotFollow: true, refusalOfClients: expect.stringContaining(path) });

    installation.isLed = false;
    await installation.start(1, {});
    await installation.pass(RULES_SYNC.leaderWaitMs);
    expect(rules).toMatchObject({ cannotFollow: false, refusalOfClients: undefined });
  });
});

test('a running node that cannot follow new rules stops serving by its former ones', async () => {
  const installation = await Installation.of(3, {});
  for (const id of [1, 2]) installation.stop(id);
  installation.storeAsPreviousRelease({ [MASKS]: 'iban', 'grevy.tasklist.formOrigins': 'no origin' });
  await installation.pass(0);
  expect(installation.nodes.get(0).rules).toMatchObject({
    cannotFollow: true,
    masks: ['*'],
    refusalOfClients: expect.stringContaining('formOrigins'),
  });
});

describe('initial data', () => {
  const file = {
    'camunda.security.initialization.users': [{ username: 'ann', password: 'short' }],
    'grevy.security.minPasswordLength': 12,
  };

  test('of a new server must meet the rules', () => {
    expect(() => new Installation(1).load(file)).toThrow('at least 12 characters');
  });

  test('that may exist already does not keep a node from following them', async () => {
    const installation = new Installation(1);
    mkdirSync(join(installation.directory, 'partitions'));
    expect((await installation.start(0, { ...file, [MASKS]: 'iban' })).masks).toEqual(['iban']);
  });
});

describe('an upgrade from 2.1', () => {
  const STORED = { [MASKS]: 'iban', 'grevy.engine.maxLoopSteps': '500' };

  test('changes nothing while a broker of that release runs, and each broker keeps its backup schedule', async () => {
    const installation = new Installation(3);
    installation.storeAsPreviousRelease(STORED);
    installation.responses.set(2, { statement: { values: { [MASKS]: 'iban' }, authentication: 'none' } });
    for (const id of [0, 1]) await installation.start(id, { [MASKS]: 'iban' });
    expect(installation.stored.id).toBe('older');
    const file = { ...OF_NODE, [MASKS]: 'iban', [SCHEDULE]: 'PT1H' };
    for (const id of [0, 1]) await installation.start(id, file);
    expect(installation.nodes.get(0).rules.backupTiming.schedule).toEqual({ intervalMs: 3_600_000 });

    installation.responses.clear();
    await installation.start(2, file);
    expect(installation.stored.changed).toEqual(['grevy.engine.maxLoopSteps', SCHEDULE]);
  });

  test('keeps a protection that no file mentions, and takes backups meanwhile', async () => {
    const installation = new Installation(1);
    installation.storeAsPreviousRelease(STORED);
    const rules = await installation.start(0, { ...OF_NODE, [SCHEDULE]: 'PT1H' });
    expect([rules.masks, rules.backupTiming.schedule]).toEqual([['iban'], { intervalMs: 3_600_000 }]);
  });

  test('stores the rules that were left to each node, so that one file no longer changes them', async () => {
    const installation = new Installation(2);
    installation.storeAsPreviousRelease({});
    for (const id of [0, 1]) await installation.start(id, {});
    const rules = await installation.start(0, { ...OF_NODE, [SCHEDULE]: 'PT1H', [ZONE]: 'Asia/Tokyo' });
    expect([rules.backupTiming, rules.options.broker.partitions.engine.zone]).toEqual([{}, 'UTC']);
  });
});

describe('while partition 1 is down', () => {
  test('a majority of the copies lets a node serve, but not delete', async () => {
    const installation = await Installation.of(3, BASIC);
    installation.isLed = false;
    for (const id of [1, 2]) installation.stop(id);
    const rules = await installation.start(0, {});
    await installation.pass(RULES_SYNC.leaderWaitMs);
    expect([rules.refusalOfClients, rules.refusalOfOperators]).toEqual(
      all(expect.stringContaining('serves nobody'), 2),
    );

    await installation.start(1, {});
    expect([authenticationOf(rules).mode, rules.obstacle, rules.retention.current()]).toEqual([
      'basic',
      undefined,
      undefined,
    ]);
    installation.isLed = true;
    await installation.pass(0);
    expect(rules.retention.current()).toBeDefined();
  });

  test.each([0, 2])('a node takes the newest copy, although broker %i has an older one', async (behind) => {
    const installation = await Installation.of(3, {});
    installation.stop(behind);
    for (const id of installation.nodes.keys()) await installation.reload(id, { [MASKS]: 'iban' });
    installation.isLed = false;
    await installation.start(behind, {});
    await installation.start('gateway', {});
    await installation.pass(RULES_SYNC.leaderWaitMs);
    expect(installation.valuesOf(MASKS)).toEqual(all('iban', 4));
  });
});

test('rules that partition 1 has lost with its log are stored again from the copies', async () => {
  const installation = await Installation.of(2, { [MASKS]: 'iban' });
  for (const id of [0, 1]) installation.stop(id);
  installation.stored = { ...installation.stored, version: 0, id: '', rules: [] };
  for (const id of [0, 1]) await installation.start(id, {});
  expect(installation.stored.rules).toContainEqual(expect.objectContaining({ name: MASKS }));
});

test('a preview has the changes and the objections, and nothing for the running file', async () => {
  const file = {
    [MASKS]: ['iban', 'pin'],
    'grevy.jobs.policies': [{ jobType: 'pay', paused: true }],
    ...SECRET,
  };
  const installation = await Installation.of(1, file);
  const preview = (settings) =>
    previewRules(installation.nodes.get(0).rules.list(), statementOf(installation.load(settings).stating));
  expect(preview(file)).toEqual({ changes: [], objections: [] });
  expect(preview({ ...SECRET, [RETENTION]: '7d' })).toEqual({
    changes: [
      { name: MASKS, from: '"iban, pin"', to: 'its default', warning: 'may be less strict' },
      { name: 'grevy.jobs.policies', from: '"0.jobType=pay, 0.paused=true"', to: 'its default' },
      { name: RETENTION, from: 'its default', to: '"7d"', warning: 'may be less strict' },
    ],
    objections: [{ name: MASKS, advice: expect.stringContaining(`${MASKS}: []`) }],
  });
});

const CONTINUOUS = 'zeebe.broker.data.backup.continuous';

test.each([
  [{}, 'ends all automatic backups'],
  [{ [SCHEDULE]: 'None' }, 'ends all automatic backups'],
  [{ [CONTINUOUS]: true }, 'ends the scheduled backups'],
  [{ [SCHEDULE]: 'PT6H', [CONTINUOUS]: false }, 'ends the continuous backups'],
  [{ [SCHEDULE]: 'PT1H' }, ''],
])('a preview of %j in place of a backup schedule warns: "%s"', (settings, expected) => {
  const installation = new Installation(1);
  const store = {
    'zeebe.broker.data.backup.store': 'FILESYSTEM',
    'zeebe.broker.data.backup.filesystem.basePath': 'backups',
  };
  const statement = statementOf(installation.load({ ...store, ...settings }).stating);
  const { changes } = previewRules([{ path: SCHEDULE, value: 'PT6H' }], statement);
  expect(changes.flatMap(({ warning }) => warning ?? []).join()).toBe(expected);
});

describe('the time zone', () => {
  test.each(['BST', 'ist', 'EST'])('is not the abbreviation %s', (zone) => {
    expect(() => new Installation(1).load({ [ZONE]: zone })).toThrow('such as Europe/London');
  });

  test('is stated by TZ, which is no abbreviation either', () => {
    const load = (TZ: string) => {
      vi.stubEnv('TZ', TZ);
      return loadConfiguration({ environment: { TZ }, flags: { '--ephemeral': 'true' } });
    };
    expect(statementOf(load('Asia/Tokyo').stating).values).toEqual({ [ZONE]: 'Asia/Tokyo' });
    expect(() => load('EST')).toThrow('TZ: "EST" is an abbreviation');
    vi.unstubAllEnvs();
  });
});
