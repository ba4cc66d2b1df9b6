// A single server whose settings file is edited: what its start, a reload and `grevy config --diff` do (ADR 340).
import { once } from 'node:events';
import { request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { GrevyClient, inProcess } from '@grevy/client';
import { startServer as startEmbedded } from '@grevy/server';
import { expect, onTestFinished, test } from 'vitest';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run, startProgram } from '@grevy/test-support/processes/run-program';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { basic } from '@grevy/test-support/server/configured-api';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer, whenReady } from '@grevy/test-support/server/running-server';
import { SettingsFile } from '@grevy/test-support/server/settings-file';

const EVENTUALLY = { timeout: 90_000, interval: 100 };
const DAY_MS = 86_400_000;
const MASKS = 'grevy.rest.maskedVariables';
const RETENTION = 'grevy.readModel.retention';
const TOKEN = 'a-token-of-sixteen-characters';
const ADMIN = basic('demo', 'demo');
const usersWith = (...names: string[]) => ({
  'camunda.security.initialization': {
    users: ['demo', ...names].map((name) => ({ username: name, password: name })),
    defaultRoles: { admin: { users: ['demo'] } },
  },
});

/** A server that keeps its data directory when it restarts with other settings. */
class EditedServer {
  readonly file = new SettingsFile({});
  readonly dataDirectory = join(this.file.directory, 'data');
  node: RunningServer | undefined;

  constructor() {
    onTestFinished(async () => void (await this.node?.stop()));
  }

  async restart(settings: object): Promise<RunningServer> {
    await this.node?.stop();
    this.file.write(settings);
    return (this.node = await startServer([
      '--data',
      this.dataDirectory,
      '--controlled-clock',
      '--config',
      this.file.path,
    ]));
  }

  reload(settings: object): Promise<void> {
    return this.file.reload(this.node, settings);
  }

  get management(): ManagementCalls {
    return new ManagementCalls(this.node.managementAddress);
  }

  post(path: string, body = {}, headers = {}) {
    return send(this.node, 'POST', path, { body, headers });
  }

  async instances(): Promise<string[]> {
    return (await this.post('/process-instances/search')).body.items.map(
      ({ processDefinitionId }) => processDefinitionId,
    );
  }

  async runCase(processDefinitionId: string): Promise<void> {
    await deployed(this.node, chargeProcess(processDefinitionId));
    const { body } = await this.post('/process-instances', { processDefinitionId });
    await this.post(`/process-instances/${body.processInstanceKey}/cancellation`);
    await expect
      .poll(
        async () =>
          (await send(this.node, 'GET', `/process-instances/${body.processInstanceKey}`)).body.state,
        EVENTUALLY,
      )
      .toBe('TERMINATED');
  }

  async passDays(days: number): Promise<void> {
    expect((await this.management.post('/actuator/clock/add', { offsetMilli: days * DAY_MS })).status).toBe(
      200,
    );
  }
}

test('history is kept through a misspelling, a deleted exception and a purge, until a line says otherwise', async () => {
  const server = new EditedServer();
  // The history of `short` expires first, which shows that a cleanup has run. The shortest retention sets how often one runs.
  const others = Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [`process-${index}`, '1d']));
  const exceptions = { [`${RETENTION}OfProcess`]: { short: '1d', shortest: '1s', ...others } };
  await server.restart({
    [RETENTION]: '3650d',
    [MASKS]: 'iban',
    ...exceptions,
    [`${RETENTION}OfProcess.orders`]: '7d',
  });
  await server.restart({ [RETENTION]: '3650d', [MASKS]: 'iban', ...exceptions });
  const node = await server.restart({ 'grevy.readModel.retension': '3650d', [MASKS]: 'iban', ...exceptions });
  expect(node.output()).toContain(`Add \`${RETENTION}: "3650d"\` to keep the rule, or \`${RETENTION}: 30d\``);
  for (const id of ['orders', 'short']) await server.runCase(id);
  await server.passDays(100);
  await expect.poll(() => server.instances(), EVENTUALLY).toEqual(['orders']);

  await server.reload({ [RETENTION]: '30d', [MASKS]: 'iban', ...exceptions });
  await expect.poll(() => server.instances(), EVENTUALLY).toEqual([]);

  expect((await server.management.post('/actuator/cluster/purge')).status).toBeLessThan(300);
  await server.restart({});
  expect((await server.management.get('/actuator/rules')).body.rules).toContainEqual({
    path: MASKS,
    value: 'iban',
    origin: 'stored, from broker 0',
  });
});

test('an embedded server deletes no history that the rules of its directory keep', async () => {
  const server = new EditedServer();
  await server.restart({ [RETENTION]: '1s', [`${RETENTION}OfProcess.loan`]: '3650d' });
  await server.runCase('loan');
  await deployed(server.node, chargeProcess('short'));
  await server.node.stop();

  const retention = { afterEndMs: 1, ofProcess: {} };
  const embedded = await startEmbedded({ dataDirectory: server.dataDirectory, readModel: { retention } });
  onTestFinished(() => embedded.stop());
  const client = new GrevyClient({ transport: inProcess(embedded) });
  const { processInstanceKey } = await client.createProcessInstance({ bpmnProcessId: 'short' });
  const query = {
    filter: { kind: 'all', filters: [] },
    sort: [],
    page: { kind: 'offset', from: 0, limit: 10 },
    maxTotal: 10,
  };
  const ids = async () =>
    (await embedded.readModel.search('process-instances', query)).items.map(
      ({ processDefinitionId }) => processDefinitionId,
    );
  await expect.poll(ids, EVENTUALLY).toContain('short');
  await client.cancelProcessInstance({ processInstanceKey });
  await expect.poll(ids, EVENTUALLY).toEqual(['loan']);
});

test('a reload applies the rules and the token, names what needs a restart, and ignores an invalid file', async () => {
  const server = new EditedServer();
  const node = await server.restart({ [MASKS]: 'iban' });
  expect(node.output()).toMatch(/has stored its first rules: .*maskedVariables is "iban/);
  const diff = (settings: object) => {
    server.file.write(settings);
    return run('grevy', [
      'config',
      '--diff',
      '--config',
      server.file.path,
      '--management-address',
      node.managementAddress,
    ]);
  };
  expect(await diff({ [MASKS]: 'iban' })).toMatchObject({ exitCode: 0, stdout: 'No rule would change.\n' });
  expect(await diff({})).toMatchObject({
    exitCode: 1,
    stdout: `${MASKS}: "iban" -> its default, which may be less strict\n`,
    stderr: expect.stringContaining(`\`${MASKS}: []\``),
  });

  await server.reload({ [MASKS]: 'pin', [RETENTION]: 'soon' });
  expect(node.output()).toMatch(/nothing has changed.*grevy.readModel.retention/s);
  expect((await server.management.get('/actuator/rules')).body.rules).toMatchObject([{ value: 'iban' }]);

  await server.reload({ [MASKS]: 'pin', 'grevy.management.token': TOKEN, 'grevy.rest.readOnly': true });
  await expect
    .poll(node.output, EVENTUALLY)
    .toMatch(/WARN.*maskedVariables has changed from "iban" to "pin"/);
  expect(node.output()).toMatch(/only with a restart: grevy.rest.readOnly\./);
  expect((await server.management.get('/actuator/rules')).status).toBe(401);
  expect((await deployed(node, chargeProcess('orders'))).status).toBe(200);
});

test.each([1, 2])(
  'with %i gateway processes, an open call ends only if its caller has lost the right to it',
  async (processes) => {
    const server = new EditedServer();
    const ofNode = { 'grevy.gateway.processes': processes };
    const node = await server.restart(ofNode);
    for (const id of ['orders', 'refunds']) await deployed(node, chargeProcess(id));
    const [admin, guest, anonymous] = [ADMIN, basic('guest', 'guest'), {}].map(
      (headers) => new GatewayCalls(node.address, headers),
    );
    onTestFinished(() => [admin, guest, anonymous].forEach((calls) => calls.close()));
    const stream = (type: string) => ({ type, worker: 'test', timeout: 600_000 });
    const streamed = admin.follow('StreamActivatedJobs', stream('orders'));
    const ends = [guest, anonymous].map((calls) =>
      calls.collect('StreamActivatedJobs', stream('others')).catch(({ code }) => code),
    );
    const waiting = server.post(
      '/process-instances',
      {
        processDefinitionId: 'orders',
        variables: { iban: 'DE02' },
        awaitCompletion: true,
        requestTimeout: 200_000,
      },
      ADMIN,
    );
    const polled = server.post(
      '/jobs/activation',
      { ...stream('refunds'), maxJobsToActivate: 1, requestTimeout: 200_000 },
      ADMIN,
    );
    await expect.poll(() => streamed, EVENTUALLY).toHaveLength(1);
    // This request is admitted before the change, and its body comes after it.
    const headers = { ...ADMIN, 'content-type': 'application/json' };
    const slowSearch = request(`http://${node.restAddress}/v2/variables/search`, { method: 'POST', headers });
    const slowResponse = once(slowSearch, 'response');
    slowSearch.flushHeaders();
    await expect
      .poll(async () => (await server.post('/variables/search')).body.items, EVENTUALLY)
      .toHaveLength(1);
    for (const calls of [guest, anonymous]) await calls.call('Topology', {});

    await server.reload({ ...ofNode, ...usersWith('guest'), [MASKS]: 'iban' });

    expect(await Promise.all(ends)).toEqual([7, 16]);
    expect((await server.post('/process-instances/search')).status).toBe(401);
    await admin.call('CompleteJob', { jobKey: streamed[0].key });
    expect((await waiting).status).toBe(200);
    slowSearch.end('{}');
    expect(await json((await slowResponse)[0])).toMatchObject({
      items: [{ name: 'iban', value: '"(hidden)"' }],
    });
    for (const processDefinitionId of ['orders', 'refunds'])
      await server.post('/process-instances', { processDefinitionId }, ADMIN);
    await expect.poll(() => streamed, EVENTUALLY).toHaveLength(2);
    expect((await polled).body.jobs).toHaveLength(1);
  },
);

test('a longer minimum length of passwords spares the users that exist, and creates no new one against it', async () => {
  const server = new EditedServer();
  await server.restart(usersWith());
  expect((await server.post('/users/search', {}, ADMIN)).status).toBe(200);
  const node = await server.restart({ ...usersWith('guest'), 'grevy.security.minPasswordLength': 12 });
  expect((await server.post('/users/search', {}, ADMIN)).body.items).toMatchObject([{ username: 'demo' }]);
  expect(node.output()).toMatch(/Initial identity data was not stored: .*guest.*at least 12/);
});

test('in a container, the REST port leaves loopback only while the API requires a sign-in', async () => {
  const file = new SettingsFile({});
  const flags = ['--port', '0', '--management-port', '0', '--rest-port', '0', '--config', file.path];
  const data = ['--data', join(file.directory, 'data')];
  const node = await whenReady(
    startProgram('grevy', ['start', ...flags, ...data], { KUBERNETES_SERVICE_HOST: '127.0.0.1' }),
  );
  onTestFinished(async () => void (await node.stop()));
  const atOtherAddress = () =>
    send({ restAddress: node.restAddress.replace('127.0.0.1', '127.0.0.2') }, 'GET', '/topology').then(
      () => 'open',
      ({ code }) => code,
    );
  expect(await atOtherAddress()).toBe('ECONNREFUSED');
  await file.reload(node, usersWith());
  await expect.poll(atOtherAddress, EVENTUALLY).toBe('open');
  await file.reload(node, { 'camunda.security.authentication.method': 'none' });
  await expect.poll(atOtherAddress, EVENTUALLY).toBe('ECONNREFUSED');
  expect((await send(node, 'GET', '/topology')).status).toBe(200);
});

test('the start log is true under the stored rules', async () => {
  const server = new EditedServer();
  await server.restart(usersWith());
  const log = (await server.restart({})).output();
  expect(log).toMatch(/Compatibility: 8\.9 \(implied by the rule .*Exporters see 8\.3/);
  expect(log.match(/but the management port does not/g)).toHaveLength(1);
});

test('a schedule follows the time zone', async () => {
  const server = new EditedServer();
  await deployed(
    await server.restart({}),
    modelToXml('process billing\n s: startEvent timeCycle="0 0 6 1 * *"'),
  );
  const node = await server.restart({ 'grevy.engine.timeZone': 'America/New_York' });
  const schedules = async () =>
    (await run('grevy', ['schedules', '--json', '--rest-address', `http://${node.restAddress}`])).stdout;
  await expect.poll(schedules, EVENTUALLY).toMatch(/"nextRuns": \[\s*"\d+-\d+-01T06:00:00(\.000)?-0[45]:00/);
});
