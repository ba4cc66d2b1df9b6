// `grevy migrate --strict` and its remedies on a server that checks permissions, with the roles that the release guide names.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { readText } from '@grevy/test-support/repository/repository';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

const PASSWORD = 'a password';
const ROOT = mkdtempSync(join(tmpdir(), 'grevy-strict-'));
/** The commands of the guide that create an account or grant it something. */
const GRANTS = readText('docs/guides/rollouts.md').match(
  /(?<=npx grevy )(user create|(authorization )?grant) .*/g,
);

let server: Awaited<ReturnType<typeof startConfiguredApi>>;

const as = (user: string, line: string) =>
  run('grevy', line.replaceAll("'", '').split(' '), {
    input: PASSWORD,
    env: {
      ZEEBE_ADDRESS: server.gatewayAddress,
      ZEEBE_REST_ADDRESS: server.restAddress,
      ...(user && { CAMUNDA_BASIC_AUTH_USERNAME: user, CAMUNDA_BASIC_AUTH_PASSWORD: PASSWORD }),
    },
  });
const succeeds = async (user: string, line: string) => {
  const { exitCode, stdout, stderr } = await as(user, line);
  expect(exitCode, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
};
const grevy = (line: string) => as('dev', line);
const call = async (method: string, path: string, body?: object) =>
  send(server, method, path, { body, headers: { authorization: `Basic ${btoa(`root:${PASSWORD}`)}` } });
/** This operation waits until the read model is current. */
const settle = () => call('GET', '/grevy/running-versions?tenantId=<default>');

beforeAll(async () => {
  server = await startConfiguredApi({ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' });
  await succeeds('', 'user create root --first-admin');
  for (const line of GRANTS) await succeeds('root', line);
});
afterAll(async () => {
  await server.stop();
  rmSync(ROOT, { recursive: true });
});

function folderOf(files: Record<string, string>): string {
  const folder = mkdtempSync(join(ROOT, 'models-'));
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(folder, name), name.endsWith('.bpmn') ? modelToXml(text) : text);
  return folder;
}

/** Each row is a path. The job type of all tasks is the ID of the process. */
function modelOf(id: string, rows: readonly string[], ...more: string[]): string {
  const paths = rows.map((row) => row.split(' '));
  const typeOf = (name: string) =>
    ({ start: 'startEvent', fork: 'parallelGateway', join: 'parallelGateway' })[name];
  return [
    `process ${id}`,
    ...[...new Set(paths.flat())].map((name) => `${name}: ${typeOf(name) ?? `serviceTask type=${id}`}`),
    ...paths.flatMap((path) => path.slice(1).map((to, at) => `${path[at]}-${to}: ${path[at]} -> ${to}`)),
    ...more,
  ].join('\n');
}

/** Starts an instance of the source, and releases the target as the guide says. Returns the key. */
async function release(id: string, source: string, target: string): Promise<string> {
  await succeeds('dev', `deploy ${folderOf({ 'p.bpmn': source })}`);
  const [key] = /\d{16}/.exec(await succeeds('dev', `create ${id}`));
  const folder = folderOf({ 'p.bpmn': target });
  for (const user of ['ci', 'dev']) await succeeds(user, `deploy --dry-run ${folder}`);
  await succeeds('dev', `deploy ${folder}`);
  await settle();
  return key;
}

/** Completes the jobs that are open now. Returns their elements. */
async function work(type: string): Promise<string[]> {
  const request = { type, timeout: 60_000, maxJobsToActivate: 10, requestTimeout: -1 };
  const { jobs } = (await call('POST', '/jobs/activation', request)).body;
  for (const { jobKey } of jobs) await call('POST', `/jobs/${jobKey}/completion`, {});
  await settle();
  return jobs.map(({ elementId }) => elementId);
}

const instanceOf = async (key: string) =>
  (await settle(), await call('GET', `/process-instances/${key}`)).body;

async function finish(type: string, key: string): Promise<string[]> {
  const done = [];
  for (let jobs = await work(type); jobs.length > 0; jobs = await work(type)) done.push(...jobs);
  expect(await instanceOf(key)).toMatchObject({ state: 'COMPLETED', processDefinitionVersion: 2 });
  return done.sort();
}

const HIRING = ['start fork laptop join pay', 'fork badge join'];
const IN_A_ROW = ['start laptop badge pay'];

it.each([
  [
    'third',
    [...HIRING, 'fork parking join'],
    "The join 'join' would wait for ever",
    ['badge', 'laptop', 'parking', 'pay'],
  ],
  ['row', IN_A_ROW, "are no longer joined, so 'badge', 'pay' would run twice", ['badge', 'laptop', 'pay']],
])(
  'refuses the tokens that do not fit %s, and names a modification that works',
  async (id, target, text, jobs) => {
    const key = await release(id, modelOf(id, HIRING), modelOf(id, target));

    const refused = await grevy(`migrate ${id} --strict --yes`);

    expect(refused).toMatchObject({ exitCode: 1, stdout: expect.stringContaining(text) });
    expect((await instanceOf(key)).processDefinitionVersion).toBe(1);
    const migrated = await succeeds(
      'dev',
      `migrate ${id} --strict --yes ${/--accept \S+/.exec(refused.stderr)}`,
    );
    await succeeds('dev', /run:\s+grevy (.*)/.exec(migrated)[1]);
    expect(await finish(id, key)).toEqual(jobs);
  },
);

it('migrates an instance once it has passed the changed part', async () => {
  const key = await release('later', modelOf('later', HIRING), modelOf('later', IN_A_ROW));
  expect((await grevy('migrate later --strict --dry-run')).stdout).toContain(
    'until they have passed the changed part',
  );

  await work('later');

  await succeeds('dev', 'migrate later --strict --yes');
  expect(await finish('later', key)).toEqual(['pay']);
});

it('rejects an instance whose work would run twice, also without --strict, unless --accept names that', async () => {
  const key = await release('plain', modelOf('plain', HIRING), modelOf('plain', IN_A_ROW));
  const accept = '--accept unjoined-tokens:laptop:badge';

  expect((await grevy(`migrate ${key} --dry-run`)).stdout).toMatch(
    /^This would migrate 0 of 1 .*add --accept/s,
  );
  for (const options of ['', ' --accept skipped-step:pay'])
    expect(await grevy(`migrate ${key}${options}`)).toMatchObject({
      exitCode: 1,
      stdout: expect.stringMatching(`^Migrated 0 [^]*would run twice[^]*add ${accept}`),
    });
  expect((await instanceOf(key)).processDefinitionVersion).toBe(1);
  expect(await succeeds('dev', `migrate ${key} ${accept}`)).toMatch(
    /^Migrated 1 .*\[unjoined-tokens:laptop:badge\]/s,
  );
});

const undoable = (id: string, ...events: string[]) =>
  modelOf(
    id,
    ['start reserve ship'],
    'undo: intermediateThrowEvent compensate=*\n last: ship -> undo',
    ...events.map(
      (event) =>
        `free: serviceTask type=${id} forCompensation=true\n ${event}: boundaryEvent attachedTo=reserve compensatedBy=free`,
    ),
  );

it('rejects the loss of a compensation, and suggests the mapping that keeps it', async () => {
  const key = await release('port', undoable('port', 'old'), undoable('port', 'renamed'));
  await work('port');

  const { exitCode, stdout } = await grevy(`migrate ${key}`);

  expect([exitCode, stdout]).toEqual([1, expect.stringContaining('[lost-compensation:reserve:old]')]);
  await succeeds('dev', `migrate ${key} --strict ${/--map \w+=\w+/.exec(stdout)}`);
  expect(await finish('port', key)).toEqual(['free', 'ship']);
});

it('rejects a completed step that the target has moved out of the reach of its throw event', async () => {
  const wrapped = `process wrapped
    start: startEvent
    booking: subProcess {
      begin: startEvent
      reserve: serviceTask type=wrapped
      inner: begin -> reserve
      free: serviceTask type=wrapped forCompensation=true
      old: boundaryEvent attachedTo=reserve compensatedBy=free
    }
    ship: serviceTask type=wrapped
    undo: intermediateThrowEvent compensate=booking
    first: start -> booking
    second: booking -> ship
    last: ship -> undo`;
  const key = await release('wrapped', undoable('wrapped', 'old'), wrapped);
  await work('wrapped');

  const { exitCode, stdout } = await grevy(`migrate ${key}`);

  expect([exitCode, stdout]).toEqual([1, expect.stringContaining("'undo' would not compensate it")]);
  await succeeds('dev', `migrate ${key} --accept moved-compensation:reserve:undo`);
});

it('reports a handler that is new on a completed step, which only --strict rejects', async () => {
  const key = await release('added', undoable('added'), undoable('added', 'new'));
  await succeeds('dev', `migrate ${key} --strict --dry-run`);
  await work('added');

  expect((await grevy(`migrate ${key} --strict`)).exitCode).toBe(1);
  expect(await succeeds('dev', `migrate ${key}`)).toContain('[new-compensation:reserve:free]');
});

it('keeps a timer whose finding is accepted', async () => {
  const waiting = (days: number) =>
    modelOf('timed', ['start pay'], `late: boundaryEvent attachedTo=pay timeDuration=P${days}D`);
  await release('timed', waiting(5), waiting(4));

  expect((await grevy('migrate timed --strict --yes')).stdout).toContain('[timer:late]');
  expect(await succeeds('dev', 'migrate timed --strict --yes --accept timer:late')).toMatch(
    /^Migrated 1 .*keeps the timer 'timeDuration P5D'.*Accepted: timer:late/s,
  );
});

it('rejects the fingerprint of a dry run after the instance has moved on', async () => {
  const key = await release('moving', modelOf('moving', ['start a b']), modelOf('moving', ['start a b c']));
  const filter = { processDefinitionId: 'moving', version: 2 };
  const [{ processDefinitionKey }] = (await call('POST', '/process-definitions/search', { filter })).body
    .items;
  const plan = { targetProcessDefinitionKey: processDefinitionKey };
  const { conflicts, fingerprints } = (
    await call('POST', '/grevy/process-instances/migration-dry-run', {
      ...plan,
      filter: { processInstanceKey: key },
    })
  ).body;
  const statusOf = async (fingerprint: string) =>
    (await call('POST', `/grevy/process-instances/${key}/migration`, { ...plan, fingerprint })).status;

  await work('moving');

  expect([conflicts, await statusOf(fingerprints[0].fingerprint), await statusOf('')]).toEqual([
    [],
    409,
    400,
  ]);
});

it('names the permission that the operator of one process lacks, and the role that has it', async () => {
  const decision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="d">
    <decision id="rate" name="rate"><literalExpression><text>1</text></literalExpression></decision></definitions>`;
  const rating = ['rate: businessRuleTask decision=rate result=rate', 'last: pay -> rate'];
  await succeeds('dev', `deploy ${folderOf({ 'rate.dmn': decision })}`);
  await release('rated', modelOf('rated', ['start pay']), modelOf('rated', ['start pay'], ...rating));
  for (const line of [
    'user create ann',
    'grant deployer --user ann',
    'grant operator --user ann --process rated',
  ])
    await succeeds('root', line);
  const folder = folderOf({
    'p.bpmn': modelOf('rated', ['start pay']),
    'contract.yaml': 'jobs:\n  rated: {}\n',
  });
  const migration = `migrate rated --strict --yes --contract ${join(folder, 'contract.yaml')}`;

  expect((await as('ann', `deploy --dry-run ${folder}`)).stderr).toMatch(
    /'READ_PROCESS_INSTANCE'.*The role operator has this permission if it is granted for all processes/,
  );
  const { exitCode, stdout } = await as('ann', migration);
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringMatching(/'READ_DECISION_DEFINITION'.*The role operator/),
  ]);
  await succeeds('root', /"grevy (authorization .*) NAME"/.exec(stdout)[1].concat(' ann'));
  await succeeds('ann', migration);
});
