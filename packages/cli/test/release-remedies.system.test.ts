// The dry runs name what a release does to start timers, open tasks and called instances, and their advice gives the right result.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';

const ROOT = mkdtempSync(join(tmpdir(), 'grevy-remedies-'));
const EVENTUALLY = { timeout: 10_000 };
const ASK = 'userTask native=true formId=choice';
const FORM = `{"id": "choice", "type": "default", "components": [{"id": "a", "type": "radio", "key": "action", "validate": {"required": true},
  "values": [{"label": "Go back", "value": "undo"}, {"label": "Pay", "value": "next"}]}]}`;
const SHOP = {
  'choice.form': FORM,
  'shop.bpmn': `process shop
    start: startEvent
    review: ${ASK}
    which: exclusiveGateway default=f3
    basket: serviceTask type=basket
    pay: serviceTask type=pay
    f0: start -> review
    f1: review -> which
    f2: which -> basket if "=action = 'undo'"
    f3: which -> pay`,
};
const CALLING = {
  ...SHOP,
  'shop.bpmn': SHOP['shop.bpmn'].replace(ASK, 'callActivity calls=step binding=deployment'),
  'step.bpmn': `process step\n begin: startEvent\n ask: ${ASK} binding=deployment\n g: begin -> ask`,
};

/** @param change texts and their replacements, in all files */
function folderOf(files: object, ...change: string[]) {
  const folder = mkdtempSync(join(ROOT, 'models-'));
  for (const [name, source] of Object.entries(files)) {
    const text = change.reduce(
      (all, old, at) => (at % 2 ? all : all.replaceAll(old, change[at + 1])),
      source,
    );
    writeFileSync(
      join(folder, name),
      name.endsWith('.bpmn') ? modelToXml(text).replaceAll(/'|&apos;/g, '"') : text,
    );
  }
  return folder;
}

let server: EmbeddedApi;
const grevy = (...words: string[]) =>
  run('grevy', words, {
    env: { ZEEBE_ADDRESS: server.gatewayAddress, ZEEBE_REST_ADDRESS: server.restAddress },
  });
const printed = async (...words: string[]) => {
  const { stdout, stderr } = await grevy(...words);
  return stdout + stderr;
};
const findingsOf = async (folder: string) =>
  JSON.parse(await printed('deploy', '--dry-run', '--json', folder)).findings;
/** This operation waits until the read model is current. */
const settle = () => send(server, 'GET', '/grevy/running-versions?tenantId=<default>');
const search = async (resource: string, filter = {}) => {
  await settle();
  return (await send(server, 'POST', `/${resource}/search`, { body: { filter } })).body.items;
};
const migrate = async (line: string) => {
  await settle();
  return printed('migrate', ...line.split(' '));
};

async function start(folder: string) {
  expect(await printed('deploy', folder)).toContain('process shop');
  await grevy('create', 'shop');
}

/** Chooses "Go back" in the form that the open task shows, and returns the job that follows. */
async function goBack() {
  const [{ userTaskKey }] = await search('user-tasks', { state: 'CREATED' });
  const { schema } = (await send(server, 'GET', `/user-tasks/${userTaskKey}/form`)).body;
  const [{ key, values }] = JSON.parse(schema).components;
  await send(server, 'POST', `/user-tasks/${userTaskKey}/completion`, {
    body: { variables: { [key]: values[0].value } },
  });
  return (await search('jobs', { state: 'CREATED' }))[0].type;
}

beforeAll(async () => {
  server = await startEmbeddedApi({ isClockAdjustable: true });
});
beforeEach(() => server.purge());
afterAll(async () => {
  await server.stop();
  rmSync(ROOT, { recursive: true });
});

describe.each([
  [['action', 'wish'], "does not write 'wish'"],
  [['undo', 'return'], `can set 'action' to "undo"`],
  [['action', 'wish', 'choice', 'choice2'], "does not write 'wish'"],
])('after the change %j', (change, misfit) => {
  it('names the form that an open task keeps, until it is replaced', async () => {
    await start(folderOf(SHOP));
    const next = folderOf(SHOP, ...change);
    expect(await findingsOf(next)).toEqual([]);
    await grevy('deploy', next);
    expect(await findingsOf(next)).toEqual([]);
    const advice = new RegExp(`${misfit}.*--replace-form review`, 's');
    expect(await migrate('shop --dry-run')).toMatch(advice);
    expect(await migrate('shop --yes')).toMatch(advice);
    expect(await findingsOf(next)).toMatchObject([{ message: expect.stringMatching(advice) }]);
    expect(await migrate('shop --replace-form review --dry-run')).toMatch(/^This would migrate 1 of 1 .*\n$/);
    expect(await migrate('shop --replace-form review --yes')).toMatch(/^Migrated 1 .*\n$/);
    expect(await findingsOf(next)).toEqual([]);
    expect(await goBack()).toBe('basket');
  });

  it('names the called instance, and then its form', async () => {
    await start(folderOf(CALLING));
    await grevy('deploy', folderOf(CALLING, ...change));
    expect(await migrate('shop --dry-run')).toMatch(
      new RegExp(`of 'step'. It ${misfit}.*grevy migrate step`, 's'),
    );
    const [{ processInstanceKey }] = await search('process-instances', { processDefinitionId: 'shop' });
    expect(await printed('suspend', processInstanceKey, '--with-called')).toContain('Suspended');
    expect(await migrate('step --yes')).toContain(misfit);
    expect(await migrate('shop --dry-run')).toContain('migrate step with --replace-form ask');
    await migrate('step --replace-form ask --yes');
    expect(await migrate('shop --yes')).toMatch(/^Migrated 1 .*\n$/);
    await grevy('resume', processInstanceKey, '--with-called');
    expect(await goBack()).toBe('basket');
  });
});

it.each([
  ['an unchanged form', ['type=pay', 'type=charge'], /^This would.*\n$/],
  ['another label', ['Go back', 'Back'], /No conflict/],
  ['both options', ['"undo"}', '"return"}', "= 'undo'", "in ('undo', 'return')"], /No conflict/],
  ['another type', ['radio', 'checkbox', "= 'undo'", '= true'], /as a string, but 'f2' expects a boolean/],
  ['a mapped task', ['review', 'look', 'undo', 'return'], /--replace-form look/, ' --map review=look'],
])('judges the migration to a version with %s', async (_, change, expected, flags = '') => {
  const pinned = [ASK, `${ASK} binding=deployment`];
  await start(folderOf(SHOP, ...pinned));
  await grevy('deploy', folderOf(SHOP, ...pinned, ...change));
  expect(await migrate(`shop --dry-run${flags}`)).toMatch(expected);
});

it('names a renamed field of an object, and an error that is no longer caught', async () => {
  const base = [
    'action',
    'cart.action',
    'g: begin',
    'no: endEvent error=GONE\n h: begin -> wait\n wait: serviceTask type=w\n i: wait -> no\n g: begin',
    'f0:',
    'caught: boundaryEvent attachedTo=review error=GONE\n f0:',
  ];
  await start(folderOf(CALLING, ...base));
  await grevy('deploy', folderOf(CALLING, ...base, 'GONE', 'LOST', 'action', 'wish'));
  const report = await migrate('shop --dry-run');
  expect(report).toContain("throw the error 'GONE'");
  expect(report).toContain("does not write 'cart.wish'");
});

it('warns of migrating a called instance that has written its result under the old name', async () => {
  const base = ['g: begin', 'log: serviceTask type=log\n h: ask -> log\n g: begin'];
  await start(folderOf(CALLING, ...base));
  await goBack();
  await grevy('deploy', folderOf(CALLING, ...base, 'action', 'wish'));
  expect(await migrate('step --dry-run')).toContain("'wish' is missing. The calling process may read it");
});

it('completes its advice to migrate', async () => {
  await start(folderOf(SHOP));
  expect(
    await printed('deploy', '--dry-run', folderOf(SHOP, 'type=pay', 'type=charge', 'undo', 'return')),
  ).toMatch(/migrate the instances.*\nshop: note: .*--replace-form review\n.*: 1 finding/);
});

it.each([ASK, `${ASK} binding=deployment`, 'userTask formId=choice'])(
  'rolls back the bad form of %s',
  async (task) => {
    const good = folderOf(SHOP, ASK, task);
    await grevy('deploy', good);
    await start(folderOf(SHOP, ASK, task, '"action"', '"actoin"'));
    expect((await printed('deploy', good)).includes('--replace-form review')).toBe(
      !task.includes('deployment'),
    );
    await migrate('shop --replace-form review --yes');
    expect(await goBack()).toBe('basket');
  },
);

it.each([
  ['"valuesKey": "shops", "validate": {"required": true}', 1],
  ['"valuesExpression": "=shops", "validate": {"required": true}', 1],
  ['"valuesExpression": "=get or else(shops, [1])", "validate": {"required": true}', 0],
  ['"valuesKey": "shops"', 0],
])('judges a new choice with %s', async (properties, count) => {
  const base = [
    'f0:',
    'wait: intermediateCatchEvent timeDuration=P1D\n a: start -> wait\n b: wait -> review\n f0:',
  ];
  await start(folderOf(SHOP, ...base));
  const next = folderOf(
    SHOP,
    ...base,
    ']}]}',
    `]}, {"id": "b", "type": "select", "key": "place", ${properties}}]}`,
    ASK,
    `${ASK} in.shops="=[1]"`,
  );
  expect(await findingsOf(next)).toHaveLength(count);
  await grevy('deploy', next);
  const dryRun = await migrate('shop --replace-form review --dry-run');
  expect(dryRun.includes("'shops' is missing")).toBe(!properties.includes('get or else'));
});

const LOOP = 'loop.inputCollection="=[1,2]" loop.outputCollection=offers loop.outputElement="=price"';
it.each([
  `serviceTask type=quote ${LOOP}`,
  `serviceTask type=quote ${LOOP} loop.sequential=true`,
  `subProcess ${LOOP} {\n in: startEvent\n t: serviceTask type=quote\n g: in -> t\n}`,
])('names a renamed result inside the loop of %s', async (element) => {
  const files = {
    'shop.bpmn': `process shop\n s: startEvent\n each: ${element}\n f: s -> each`,
    'contract.json':
      '{"processes": {"shop": {"start": {}}}, "jobs": {"quote": {"returns": {"type": "object", "properties": {"price": {"type": "number"}}, "required": ["price"]}}}}',
  };
  await start(folderOf(files));
  expect(await findingsOf(folderOf(files))).toEqual([]);
  expect(await findingsOf(folderOf(files, 'price', 'cost'))).toMatchObject([
    { message: expect.stringContaining("'price'") },
  ]);
});

describe('a start timer', () => {
  const PAST = 'timeDate=2020-01-01T00:00:00Z';
  const filesOf = (timer: string) => ({
    ...CALLING,
    'rise.bpmn': `process rise\n due: startEvent ${timer}\n t: serviceTask type=raise\n f: due -> t`,
  });
  const CHANGE = ['type=raise', 'type=raise retries=5'];
  const pin = (date: string) => send(server, 'PUT', '/clock', { body: { timestamp: Date.parse(date) } });

  it.each([
    [PAST, 1, /starts an instance at once, even if it has run/],
    ['timeCycle=R/P7D', 0, /shifts from 2090-01-08T00:00:00Z to 2090-01-10T00:00:00Z/],
    ['timeCycle=R3/P2D', 0, /remaining runs change from 2 to 3/],
    ['timeCycle=R1/P1D', 0, /no such run left/],
    ['timeCycle="0 0 9 L * *"', 0, /^(?!rise)/],
  ])('with %s is reported only if its own file changes', async (timer, exitCode, expected) => {
    await pin('2090-01-01');
    await grevy('deploy', folderOf(filesOf(timer)));
    await pin('2090-01-03');
    expect(await findingsOf(folderOf(filesOf(timer), 'Go back', 'Back'))).toEqual([]);
    const changed = folderOf(filesOf(timer), ...CHANGE);
    await expect
      .poll(() => grevy('deploy', '--dry-run', changed), EVENTUALLY)
      .toMatchObject({ exitCode, stdout: expect.stringMatching(expected) });
    expect((await grevy('deploy', changed)).stderr).toMatch(expected);
  });

  it('does not run again if it is paused for the deployment', async () => {
    await grevy('deploy', folderOf(filesOf(PAST)));
    await expect.poll(() => search('jobs'), EVENTUALLY).toHaveLength(1);
    await grevy('schedules', 'pause', 'rise');
    expect((await grevy('deploy', folderOf(filesOf(PAST), ...CHANGE))).stderr).toBe('');
    await grevy('schedules', 'resume', 'rise');
    expect((await send(server, 'GET', '/grevy/schedules')).body.items).toEqual([]);
    expect(await search('jobs')).toHaveLength(1);
  });
});

it('gives the same findings to an account that can only read', async () => {
  const api = await startConfiguredApi({ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' });
  onTestFinished(() => api.stop());
  const as = (user: string, line: string, ...paths: string[]) =>
    run('grevy', [...line.split(' '), ...paths], {
      input: 'a password',
      env: {
        ZEEBE_ADDRESS: api.gatewayAddress,
        ZEEBE_REST_ADDRESS: api.restAddress,
        ...(user && { CAMUNDA_BASIC_AUTH_USERNAME: user, CAMUNDA_BASIC_AUTH_PASSWORD: 'a password' }),
      },
    });
  const files = { ...SHOP, 'rise.bpmn': 'process rise\n due: startEvent timeDate=2020-01-01T00:00:00Z' };
  await as('', 'user create root --first-admin');
  await as('root', 'deploy', folderOf(files, '"action"', '"actoin"'));
  for (const line of [
    'create shop',
    'user create ci',
    'authorization grant PROCESS_DEFINITION * READ_PROCESS_DEFINITION READ_PROCESS_INSTANCE --user ci',
    'authorization grant DECISION_DEFINITION * READ_DECISION_DEFINITION --user ci',
    'authorization grant RESOURCE * READ --user ci',
  ])
    await as('root', line);
  await as('root', 'deploy', folderOf(files));
  const next = folderOf(files, '2020', '2021');
  expect((await as('ci', 'deploy --dry-run', next)).stdout).toMatch(
    /\[immediate-start\]\n.*--replace-form review \[breaking-change\]\n.*2 findings/,
  );
  expect((await as('ci', 'deploy', next)).stderr).toContain('PERMISSION_DENIED');
});
