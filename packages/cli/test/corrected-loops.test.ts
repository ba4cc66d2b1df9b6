// Which accounts a loop pays after an operator has corrected its list with the default options (spec 13 §9.7).
import { GrevyClient } from '@grevy/client';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

let server;
beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 1 });
});
afterAll(() => server.stop());

const post = async (path, body) => (await send(server, 'POST', path, { body })).body;
const grevy = (...words: string[]) =>
  run('grevy', words, { env: { ZEEBE_REST_ADDRESS: `http://${server.restAddress}` } });
const [A, B, C, D] = ['A', 'B', 'C', 'D'].map((iban, index) => ({ iban, phone: `030 ${index}` }));
const list = (...items: object[]) => ['--variables', JSON.stringify({ items })];
const reformatted = (row) => ({ ...row, phone: row.phone.replace('030', '+49 30') });
let count = 0;

/** Starts a sequential loop that has paid A, and whose job for B has failed. */
async function failedAtB(platform: string, account = 'item.iban') {
  const type = `pay${++count}`;
  const loop = 'loop.inputCollection="=items" loop.inputElement=item loop.sequential=true';
  const task = `pay: serviceTask type=${type} ${loop} in.to="=${account}"`;
  await deployed(
    server,
    modelToXml(`process ${type} platform=${platform}\n start: startEvent\n ${task}\n f: start -> pay`),
  );
  const variables = { items: [A, B, C], customer: { iban: 'B' } };
  const { processInstanceKey: key } = await post('/process-instances', {
    processDefinitionId: type,
    variables,
  });
  const paid: string[] = [];
  const work = async (outcome = 'completion', body = {}) => {
    const { jobs } = await post('/jobs/activation', {
      type,
      timeout: 600_000,
      maxJobsToActivate: 1,
      requestTimeout: -1,
    });
    for (const job of jobs) await post(`/jobs/${job.jobKey}/${outcome}`, body);
    if (outcome === 'completion') paid.push(...jobs.map((job) => job.variables.to));
    return jobs.length > 0;
  };
  await work();
  await work('failure', { retries: 0 });
  const incidents = async () =>
    (await post('/incidents/search', { filter: { processInstanceKey: key, state: 'ACTIVE' } })).items;
  await expect.poll(incidents).toHaveLength(1);
  const [incident] = await incidents();
  const finish = async () => {
    while (await work());
    return paid.join(' ');
  };
  const retryAndFinish = async () => {
    expect((await grevy('retry', key)).exitCode).toBe(0);
    return finish();
  };
  return { key, incident, incidents, finish, retryAndFinish };
}

describe.each(['8.3.0', '8.9.0'])('a loop of %s', (platform) => {
  const options = platform === '8.9.0' ? {} : { tags: 'long' };

  it('pays the new account of a row that it had not reached', options, async () => {
    const { key, retryAndFinish } = await failedAtB(platform);
    expect(await grevy('set-variables', key, '--set', 'items[3].iban=NEW')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^Updated/),
    });
    expect(await retryAndFinish()).toBe('A B NEW');
  });

  it.each([
    ['reformatted and in another order', 'item.iban', [[C, B, A].map(reformatted)]],
    ['reformatted and without A', 'item.iban', [[B, C].map(reformatted)]],
    ['in another order, which the step reads by position', 'items[loopCounter].iban', [[B, A, C]]],
    [
      'in another order twice',
      'item.iban',
      [
        [A, C, B],
        [B, A, C],
      ],
    ],
    ['with a new row', 'item.iban', [[A, B, C, D]]],
  ])('rejects a list that is pasted %s', { tags: 'long' }, async (_, account, lists) => {
    const { key, retryAndFinish } = await failedAtB(platform, account);
    for (const items of lists) {
      for (const command of ['retry', 'set-variables']) {
        const { exitCode, stderr } = await grevy(command, key, ...list(...items));
        expect([exitCode, stderr]).toEqual([1, expect.stringContaining("--set 'items[2].FIELD=VALUE'")]);
      }
    }
    expect(await retryAndFinish()).toBe('A B C');
  });

  it('takes a pasted list that differs in one row', options, async () => {
    const { key, finish } = await failedAtB(platform);
    expect((await grevy('retry', key, ...list(A, { iban: 'NEW', phone: 'new' }, C))).exitCode).toBe(0);
    expect(await finish()).toBe('A NEW C');
  });
});

it('keeps the stored row with --no-refresh-copies, and says so', async () => {
  const { key, retryAndFinish } = await failedAtB('8.9.0');
  const { stdout } = await grevy('set-variables', key, '--set', 'items[3].iban=NEW', '--no-refresh-copies');
  expect(stdout).toMatch(
    /^The loop 'pay' keeps the old values of the items that it has read from 'items'.\nUpdated/,
  );
  expect(await retryAndFinish()).toBe('A B C');
});

it('writes a forced list as it is, with a warning', async () => {
  const { key, retryAndFinish } = await failedAtB('8.9.0');
  const { exitCode, stdout } = await grevy('set-variables', key, ...list(A, B, D, C), '--force');
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('may not process each row exactly once')]);
  expect(await retryAndFinish()).toBe('A B C');
});

it('recommends a path that works with the same key if it rejects the list of an inner loop', async () => {
  await deployed(
    server,
    modelToXml(`process nested
      start: startEvent
      each: subProcess loop.inputCollection="=orders" loop.inputElement=order {
        begin: startEvent
        pay: serviceTask type=nested loop.inputCollection="=order.lines" loop.inputElement=line
        f2: begin -> pay
      }
      f1: start -> each`),
  );
  const variables = { orders: [{ lines: [A, B] }] };
  const { processInstanceKey: key } = await post('/process-instances', {
    processDefinitionId: 'nested',
    variables,
  });

  const { stderr } = await grevy('set-variables', key, '--set', `orders[1].lines=${JSON.stringify([B, A])}`);

  expect(stderr).toContain("as in --set 'orders[1].lines[2].FIELD=VALUE'");
  expect((await grevy('set-variables', key, '--set', 'orders[1].lines[2].iban=NEW')).exitCode).toBe(0);
});

it('creates no second field for a name in another case', async () => {
  const { key, incidents } = await failedAtB('8.9.0', 'customer.iban');
  const { exitCode, stderr } = await grevy('retry', key, '--set', 'customer.IBAN=NEW');
  expect([exitCode, stderr]).toEqual([1, expect.stringContaining("write 'customer.iban'")]);
  expect(await incidents()).toHaveLength(1);
});

it('changes the row of an item whose scope the edit names, as the monitor does', async () => {
  const { incident, retryAndFinish } = await failedAtB('8.9.0', 'items[loopCounter].iban');
  const scopeKey = incident.elementInstanceKey;
  const edits = [{ path: 'item.iban', value: 'NEW', expected: 'B', scopeKey }];
  const { changes } = await post(`/grevy/element-instances/${scopeKey}/variable-edits`, { edits });
  expect(changes.map(({ path }) => path)).toContain('items[2].iban');
  expect(await retryAndFinish()).toBe('A NEW C');
});

it.each(['jobKey', 'incidentKey'])('completes the failed job with end-job and its %s', async (name) => {
  const { incident, incidents, finish } = await failedAtB('8.9.0');
  expect((await grevy('end-job', incident[name])).stdout).toBe(`Completed job ${incident.jobKey}\n`);
  expect(await finish()).toBe('A C');
  await expect.poll(incidents).toEqual([]);
});

describe('grevy skip', () => {
  it.each(['jobKey', 'incidentKey', 'elementInstanceKey'])('skips the failed row by its %s', async (name) => {
    const { key, incident, finish } = await failedAtB('8.9.0');
    expect((await grevy('skip', incident[name])).stdout).toMatch(/^Skipped items\[2\] of the loop pay/);
    expect((await grevy('skip', incident[name])).exitCode).toBe(1);
    expect(await finish()).toBe('A C');
    expect((await grevy('instance', key)).stdout).toMatch(/skipped a row of "pay".*Skipped items\[2\]/s);
  });

  it('is what the rejection of a removed row advises, instead of --force', async () => {
    const { key, retryAndFinish } = await failedAtB('8.9.0');
    const { stderr } = await grevy('set-variables', key, '--unset', 'items[3]');
    expect(stderr).toContain('"grevy skip KEY ROW --loop pay"');
    expect(stderr).not.toContain('force');
    expect((await grevy('skip', key, 'items[3]', '--loop', 'pay')).stdout).toMatch(/It will not start/);
    await expect.poll(async () => (await grevy('instance', key)).stdout).toContain('1 of 3 done, 1 skipped');
    expect(await retryAndFinish()).toBe('A B');
  });

  it('tells open pages of a future row', async () => {
    const { key } = await failedAtB('8.9.0');
    const changed: string[] = [];
    onTestFinished(server.readModel.onChange((change) => changed.push(...change.processInstanceKeys)));
    await grevy('instance', key);
    changed.length = 0;

    await grevy('skip', key, 'items[3]');

    await expect.poll(() => changed).toContain(key);
  });

  it('has a method of the client', async () => {
    const { key, retryAndFinish } = await failedAtB('8.3.0');
    const client = new GrevyClient({ restAddress: `http://${server.restAddress}` });
    onTestFinished(() => client.close());
    await expect(client.skipRow({ elementInstanceKey: key, item: 0 })).rejects.toThrow(/counted from 1/);
    expect(await client.skipRow({ elementInstanceKey: key, item: 3 })).toEqual({
      loopId: 'pay',
      item: 3,
      path: 'items[3]',
      processInstanceKey: key,
      hasStarted: false,
    });
    expect(await retryAndFinish()).toBe('A B');
  });
});

it('says that a result waits, without showing it, and pays its row once', async () => {
  const { key, incident, finish } = await failedAtB('8.9.0');
  await grevy('retry', key);
  await post('/jobs/activation', {
    type: incident.processDefinitionId,
    timeout: 600_000,
    maxJobsToActivate: 1,
  });
  await grevy('suspend', key);
  const body = { variables: { receipt: 'R-17' } };
  expect((await send(server, 'POST', `/jobs/${incident.jobKey}/completion`, { body })).status).toBe(204);
  const { stdout } = await grevy('instance', key);
  expect(stdout).toContain('the resumption, at which the completion that a worker has reported');
  expect(stdout).not.toContain('R-17');
  await grevy('resume', key);
  expect(await finish()).toBe('A C');
});
