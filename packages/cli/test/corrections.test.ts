// What a worker gets after `grevy retry` with a correction and after `grevy set-variables`, on a server that masks variables.
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { RestClient } from '../src/rest/rest-client.js';
import { onTerminal } from './mock-process.js';

let server;
beforeAll(async () => {
  server = await startEmbeddedApi({
    partitionCount: 1,
    maskedVariables: ['iban'],
    settings: { keepsHiddenValues: true },
  });
});
afterAll(() => server.stop());

const post = async (path, body) => (await send(server, 'POST', path, { body })).body;
const grevy = (line: string) =>
  run('grevy', line.split(' '), {
    env: {
      ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
      ZEEBE_ADDRESS: server.gatewayAddress,
      ZEEBE_INSECURE_CONNECTION: 'true',
    },
  });

/** Fails the jobs for good, and returns the variables that they had. */
async function failJobs(type: string) {
  const { jobs } = await post('/jobs/activation', {
    type,
    timeout: 600_000,
    maxJobsToActivate: 9,
    requestTimeout: -1,
  });
  for (const { jobKey } of jobs) await post(`/jobs/${jobKey}/failure`, { retries: 0 });
  await expect
    .poll(
      async () =>
        (await post('/incidents/search', { filter: { processDefinitionId: type, state: 'ACTIVE' } })).items
          .length,
    )
    .toBeGreaterThanOrEqual(jobs.length || 1);
  return jobs.map(({ variables }) => variables);
}

async function failed(id: string, attributes: string, variables: object) {
  await deployed(
    server,
    modelToXml(
      `process ${id}\n start: startEvent\n step: serviceTask type=${id} ${attributes}\n f: start -> step`,
    ),
  );
  const { processInstanceKey } = await post('/process-instances', { processDefinitionId: id, variables });
  await failJobs(id);
  return processInstanceKey;
}

it('corrects all items of a loop', { tags: 'long' }, async () => {
  const key = await failed(
    'upload',
    'loop.inputCollection="=[1,2,3]" loop.inputElement=n in.target="=folder + string(n)"',
    { folder: 'old' },
  );
  expect((await grevy(`retry ${key} --variables {"folder":"new"}`)).stdout).toBe(
    'Resolved 3 incidents.\nReplaced folder in upload.\nRefreshed target in 3 instances of step.\n',
  );
  expect((await failJobs('upload')).map(({ target }) => target)).toEqual(['new1', 'new2', 'new3']);
});

it('asks which namesake is meant, and takes its ID or its key', { tags: 'long' }, async () => {
  const key = await failed('invoice', 'in.total="=amount" in.amount="=price"', {
    amount: 100,
    price: '30,00',
  });
  expect(await grevy(`retry ${key} --variables {"amount":30}`)).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('--variable-scope invoice or --variable-scope step'),
  });
  await grevy(`retry ${key} --variables {"amount":30} --variable-scope step`);
  expect(await failJobs('invoice')).toMatchObject([{ total: 100, amount: 30 }]);
  await grevy(`retry ${key} --variables {"amount":90} --variable-scope ${key}`);
  expect(await failJobs('invoice')).toMatchObject([{ total: 90, amount: 30 }]);
});

it('keeps masked values, and refreshes a copy on request', { tags: 'long' }, async () => {
  const key = await failed('payout', 'in.to="=payee"', { payee: { country: 'XX', iban: 'DE02' } });
  const edited = (country) => `--variables {"payee":{"country":"${country}","iban":"(hidden)"}}`;
  await grevy(`retry ${key} ${edited('DE')}`);
  expect(await failJobs('payout')).toMatchObject([{ to: { country: 'DE', iban: 'DE02' } }]);
  await grevy(`set variables ${key} ${edited('FR')}`);
  expect((await grevy(`retry ${key} ${edited('FR')}`)).stderr).toContain('--refresh to');
  await grevy(`retry ${key} --refresh to`);
  expect(await failJobs('payout')).toMatchObject([{ to: { country: 'FR', iban: 'DE02' } }]);
  expect((await grevy(`set variables ${key} --variables {"other":"(hidden)"}`)).stderr).toContain(
    'no value is stored',
  );
});

it(
  'rejects a field in place of its variable, and names the lost fields without a masked value',
  { tags: 'long' },
  async () => {
    const customer = {
      name: 'Ann',
      iban: { DE44: 'own' },
      limits: { DE020304: 5 },
      old: { iban: 'DE020304' },
    };
    const key = await failed('transfer', 'in.body.iban="=customer.iban"', { customer });
    expect(await grevy(`retry ${key} --variables {"iban":"NEW"}`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining("Edit 'customer.iban', or give the whole value of 'customer'"),
    });
    const [{ incidentKey }] = (await post('/incidents/search', { filter: { processInstanceKey: key } }))
      .items;
    expect(
      await post(`/grevy/incidents/${incidentKey}/correction`, { variables: { iban: 'NEW' } }),
    ).toMatchObject({
      status: 409,
      detail: expect.stringContaining("'iban' would be a new variable"),
      reason: { kind: 'FIELD_OF_INPUT', name: 'iban', variable: 'customer' },
    });
    expect((await grevy(`retry ${key} --variables {"customer":{"iban":"NEW","limits":{}}}`)).stdout).toBe(
      'Resolved 1 incident.\n' +
        'Replaced customer in transfer. It has lost the fields name, iban.(hidden), limits.(hidden), old.\n' +
        'Refreshed body in step.\n',
    );
    expect(await failJobs('transfer')).toMatchObject([{ body: { iban: 'NEW' } }]);
  },
);

it.each([
  'create payout',
  'create instance payout',
  'complete job 1',
  'publish message m --correlation-key k',
])('grevy %s rejects the placeholder', async (command) => {
  expect((await grevy(`${command} --variables {"iban":"(hidden)"}`)).stderr).toContain('cannot be stored');
});

it('fails if the incident returns at once', { tags: 'long' }, async () => {
  const key = await failed('limit', 'in.checked="=assert(amount, amount > 5)"', {});
  expect(await grevy(`resolve ${key} --variables {"amount":"7"}`)).toMatchObject({
    exitCode: 1,
    stdout: 'Resolved 0 incidents.\nCreated amount in limit.\n',
    stderr: expect.stringMatching(/'step' was retried and failed again, with the new incident \d+/),
  });
  expect(await grevy(`resolve ${key} --variables {"amount":7}`)).toMatchObject({
    exitCode: 0,
    stdout: 'Resolved 1 incident.\nReplaced amount in limit.\n',
  });
});

it("previews and applies the guide's correction", { tags: 'long' }, async () => {
  const key = await failed('guide', 'in.body.iban="=customer.iban"', {
    customer: { name: 'Ann', iban: 'XX00' },
  });
  const [words] = grevyArgumentsWith('docs/guides/correcting-data.md', 'grevy retry', { KEY: key });
  const preview = words.join(' ');

  expect((await grevy(preview)).stdout).toContain(
    'Would replace customer.iban in guide with a string.\nWould refresh body in step.\n',
  );
  await grevy(preview.replace(' --dry-run', ''));

  expect(await failJobs('guide')).toMatchObject([
    { body: { iban: 'DE02' }, customer: { name: 'Ann', iban: 'DE02' } },
  ]);
});

it('previews edits by path, and applies the same ones', { tags: 'long' }, async () => {
  const key = await failed('preview', 'in.to="=payee.iban" in.zip="=payee.zip" in.sum="=sum(items.price)"', {
    payee: { iban: 'XX001122', zip: '123' },
    items: [{ price: 10 }, { price: 20 }],
    coupon: 'A',
  });
  const edits = '--set payee.iban=DE021122 --set payee.zip=12345 --set items[2].price=30 --unset coupon';
  const { stdout } = await grevy(`retry ${key} ${edits} --dry-run`);
  expect(stdout.split('\n')).toEqual(
    expect.arrayContaining([
      'Would replace payee.zip in preview with a string.',
      'Would replace items[2].price in preview with a number.',
      'Would remove coupon in preview.',
      expect.stringMatching(/^\* to, .*: the masked value changes$/),
      '* zip: "123" -> "12345"',
      '* sum: 30 -> 40',
    ]),
  );
  expect(stdout).not.toContain('1122');
  for (const flags of ['--expect items[2].price=21', '--expect items[1].price=11 --dry-run'])
    expect(await grevy(`retry ${key} ${edits} ${flags}`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('no longer has the expected value'),
    });
  expect((await grevy(`retry ${key} --set payee.iban=1234`)).stderr).toContain('its type is unknown');
  expect(
    await grevy(`retry ${key} ${edits} --expect items[2].price=20 --expect items[1].price=10`),
  ).toMatchObject({ exitCode: 0 });
  const [variables] = await failJobs('preview');
  expect(variables).toMatchObject({ to: 'DE021122', zip: '12345', sum: 40 });
  expect(variables).not.toHaveProperty('coupon');
});

it(
  'names --force in a rejection that guesses, and then applies the correction',
  { tags: 'long' },
  async () => {
    const key = await failed('stray', '', { orderID: 1 });
    const line = `retry ${key} --variables {"orderId":2}`;
    expect(await grevy(`${line} --dry-run`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('with --force'),
    });
    await grevy(`${line} --force`);
    expect(await failJobs('stray')).toEqual([{ orderID: 1, orderId: 2 }]);
  },
);

it('lets the client preview and apply edits, with every digit', async () => {
  const key = await failed('client', 'in.no="=payee.no"', { payee: { no: 1 } });
  const [{ incidentKey }] = (await post('/incidents/search', { filter: { processInstanceKey: key } })).items;
  const client = new GrevyClient({ restAddress: server.restAddress, environment: {} });
  onTestFinished(() => client.close());
  const request = { incidentKey, edits: [{ path: 'payee.no', value: 12345678901234567891n, expected: 1 }] };
  const preview = await client.correctIncident({ ...request, dryRun: true });
  expect(preview.steps[0].inputs).toContainEqual({
    path: 'no',
    before: '1',
    after: '12345678901234567891',
    isChanged: true,
  });
  expect(await client.correctIncident(request)).toEqual(preview);
  const removal = { elementInstanceKey: key, edits: [{ path: 'payee.no', unset: true }], dryRun: true };
  expect((await client.editVariables(removal)).kept).toEqual([]);
  expect((await client.editVariables({ ...removal, refreshCopies: false })).kept).toMatchObject([
    { kind: 'COPY', name: 'no' },
  ]);
});

describe.each(['set-variables', 'set variables'])('grevy %s', (command) => {
  const id = command.replace(/\W/, '_');

  it('refreshes the copies unless it is told not to, and then names them', { tags: 'long' }, async () => {
    const key = await failed(id, 'in.account="=payee.no"', { payee: { no: 'wrong' } });
    const kept = "'step' keeps the old value in its copy 'account'";
    expect(
      (await grevy(`${command} ${key} --set payee.no=right --no-refresh-copies --dry-run`)).stdout,
    ).toContain(kept);
    expect((await grevy(`${command} ${key} --set payee.no=right`)).stdout).toBe(
      `Updated 1 process instance with 'payee.no'.\nReplaced payee.no in ${id} with a string.\nRefreshed account in step.\n`,
    );
    // The plain command line of zbctl stays Zeebe's call, which refreshes nothing.
    const optOut = command === 'set-variables' ? ' --no-refresh-copies' : '';
    const { stdout, stderr } = await grevy(`${command} ${key} --variables {"payee":{"no":"later"}}${optOut}`);
    expect(stdout + stderr).toContain(kept);
    await grevy(`retry ${key}`);
    expect(await failJobs(id)).toMatchObject([{ account: 'right', payee: { no: 'later' } }]);
    expect(stdout + stderr).not.toContain('again');
  });

  it('lets the engine skip what exists, also in the scope of an element', async () => {
    const key = await failed(`${id}_missing`, '', { gross: 119 });
    expect((await grevy(`${command} ${key} --if-missing --variables {"gross":0}`)).stdout).toBe(
      "Updated 0 process instances with 'gross'.\nSkipped gross in 1 instance, where it exists.\n",
    );
    const [{ elementInstanceKey }] = (
      await post('/incidents/search', { filter: { processInstanceKey: key } })
    ).items;
    expect((await grevy(`${command} ${elementInstanceKey} --local --if-missing --set net=100`)).stdout).toBe(
      "Updated 1 element instance with 'net'.\nCreated net in step with a number.\n",
    );
  });
});

it('shows a removed variable as removed in the events', { tags: 'long' }, async () => {
  const key = await failed('removal', '', { coupon: 'C1' });
  await grevy(`set-variables ${key} --unset coupon`);
  await expect
    .poll(async () => (await grevy(`instance ${key}`)).stdout, { timeout: 10_000 })
    .toContain('removed coupon (was "C1")');
});

it('says that a masked value cannot be compared, whatever is expected', { tags: 'long' }, async () => {
  const key = await failed('guard', '', { payee: { iban: 'DE02' }, total: 1 });
  const stderrOf = async (flags: string) => (await grevy(`set-variables ${key} ${flags}`)).stderr;
  for (const value of ['DE02', '(hidden)', '12'])
    expect(await stderrOf(`--set total=2 --expect payee.iban=${value}`)).toContain(
      "'payee.iban' is masked, wholly",
    );
  expect(await stderrOf('--set total=2 --expect payee={"iban":"(hidden)"}')).toContain("'payee' is masked");
  const right = await stderrOf('--set payee.iban=DE03 --expect payee.iban=DE02');
  expect(right).toContain('a masked value cannot be compared');
  expect(await stderrOf('--set payee.iban=DE03 --expect payee.iban=DE99')).toBe(right);
});

it('names the items of nested subprocesses with as many searches for one incident as for all', async () => {
  await deployed(
    server,
    modelToXml(`process parcels
      start: startEvent
      parcel: subProcess loop.inputCollection="=[1,2,3,4,5,6]" {
        parcelStart: startEvent
        inner: subProcess {
          innerStart: startEvent
          step: serviceTask type=parcels
          f3: innerStart -> step
        }
        f2: parcelStart -> inner
      }
      f1: start -> parcel`),
  );
  await post('/process-instances', { processDefinitionId: 'parcels' });
  await failJobs('parcels');
  const send = vi.spyOn(RestClient.prototype, 'send');
  onTestFinished(() => send.mockRestore());
  const listed = async (limit: number) => {
    send.mockClear();
    const { stdout } = await grevy(`incidents process:parcels --limit ${limit}`);
    return { items: stdout.match(/(?<= step +)\d+/g)?.sort(), searches: send.mock.calls.length };
  };

  const [one, all] = [await listed(1), await listed(6)];

  expect(one.searches).toBeGreaterThan(0);
  expect(all).toEqual({ items: ['1', '2', '3', '4', '5', '6'], searches: one.searches });
});

describe('a loop over travellers', () => {
  const LOOP = 'loop.inputCollection="=travellers" loop.inputElement=traveller loop.sequential=true';
  const travellers = ['Ann', 'Bo', 'Cy'].map((name) => ({ name, iban: `DE-of-${name}`, country: 'XX' }));

  async function failedAtSecond(id: string) {
    const key = await failed(id, LOOP, { travellers });
    await grevy(`retry ${key}`);
    const activation = { type: id, timeout: 600_000, maxJobsToActivate: 1 };
    await post(`/jobs/${(await post('/jobs/activation', activation)).jobs[0].jobKey}/completion`, {});
    await failJobs(id);
    return key;
  }

  it('names the failed item, and protects the masked value of a finished one', async () => {
    const key = await failedAtSecond('visa');
    expect((await grevy('incidents process:visa')).stdout).toMatch(/ELEMENT +ITEM .*\n.* step +2 /);
    expect((await grevy(`retry ${key} --dry-run`)).stdout).toMatch(/ELEMENT +ITEM .*\n.* step +2 /);

    const { stderr } = await grevy(`retry ${key} --set travellers[1].iban=DE02`);
    expect(stderr).toMatch(/same inputs again.* travellers\[1\].*masked value.*--force/);
    expect((await grevy(`retry ${key} --set travellers[1].country=GB --dry-run`)).stdout).toMatch(
      /^The failed item of 'step' gets the same inputs again/,
    );
    expect(
      (await grevy(`retry ${key} --set traveller.iban=DE02 --dry-run`)).stdout.match(
        /masked value|"\(hidden\)" ->/g,
      ),
    ).toHaveLength(1);

    await grevy(`retry ${key} --set traveller.country=GB`);
    expect(await failJobs('visa')).toMatchObject([
      { travellers: [{}, { country: 'GB' }, {}], traveller: { country: 'GB' } },
    ]);
  });

  const SKIP_RECIPE = ['docs/guides/correcting-data.md', 'grevy skip'] as const;

  async function skipFailedRow(type: string) {
    const [, key] = /"incidentKey": ?"(\d+)"/.exec((await grevy(`incidents process:${type} --json`)).stdout);
    for (const words of grevyArgumentsWith(...SKIP_RECIPE, { KEY: key }))
      expect(await grevy(words.join(' '))).toMatchObject({ exitCode: 0 });
  }

  it('says how to skip the failed row, and that advice works', { tags: 'long' }, async () => {
    const key = await failedAtSecond('cruise');
    expect((await grevy(`retry ${key} --unset travellers[2]`)).stderr).toContain('"grevy skip KEY');

    await skipFailedRow('cruise');

    expect(await failJobs('cruise')).toMatchObject([{ traveller: { name: 'Cy' } }]);
  });

  it('is not made to skip a row without force', { tags: 'long' }, async () => {
    const key = await failedAtSecond('tour');
    const removal = `set-variables ${key} --unset travellers[1] --expect travellers[1].name=Ann`;
    expect((await grevy(removal)).stderr).toMatch(/'travellers' must keep its length.*grevy skip/);
    expect((await grevy(`${removal} --force`)).stdout).toMatch(/^The loop 'step' is not adjusted/);
    expect((await grevy(`${removal} --force`)).stderr).toContain('no longer has the expected value');
  });
});

it('says that a correction without an incident changes no variable', async () => {
  const key = await failed('running', '', { total: 10 });
  await grevy(`retry ${key}`);
  for (const line of [`retry ${key} --set total=99`, `resolve ${key} --variables {"total":99}`])
    expect(await grevy(line)).toMatchObject({
      exitCode: 1,
      stdout: 'Resolved 0 incidents.\n',
      stderr: expect.stringMatching(/No variable was changed.*grevy set-variables/),
    });
  // A search that finds nothing names no case whose correction would be lost.
  expect(await grevy('retry process:running --set total=99 --yes')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/^No variable was changed/),
  });
  expect((await grevy(`retry ${key}`)).stderr).toBe(
    'No open incident was found among those that you may see.\n',
  );
});

it('does not write an expected value', async () => {
  const key = await failed('expect', '', { total: 10 });
  expect((await grevy(`set-variables ${key} --set note=b --expect total=10.0 --json`)).stdout).not.toContain(
    'total',
  );
});

it('names an old copy in a retry without a correction, and in its preview', async () => {
  const key = await failed('old', 'in.to="=city"', { city: 'Ulm' });
  await grevy(`set-variables ${key} --set city=Rome --no-refresh-copies`);
  expect((await grevy(`set-variables ${key} --set city=Rome`)).stderr).toMatch(
    /may be outdated.*'to' of 'step'/,
  );
  for (const line of [`retry ${key} --dry-run`, `retry ${key}`])
    expect((await grevy(line)).stdout).toMatch(/^'step' keeps the old value in its copy 'to'/);
});

it('removes one row if a search finds a caller and its called instance', async () => {
  const model = `process outer\n start: startEvent\n call: callActivity calls=inner\n f: start -> call
    process inner\n begin: startEvent\n step: serviceTask type=inner\n g: begin -> step`;
  await deployed(server, modelToXml(model));
  await post('/process-instances', { processDefinitionId: 'outer', variables: { rows: [1, 2, 3] } });
  await failJobs('inner');

  const { stdout } = await grevy('set-variables process:outer,inner --unset rows[1] --yes');

  expect(stdout).toContain('Updated 2 process instances');
  const { items } = await post('/variables/search', { filter: { name: 'rows' } });
  expect(items.map(({ value }) => value)).toEqual(['[2,3]', '[2,3]']);
});

describe('a name that is new', () => {
  const address = { city: 'Ulm', country: 'XX' };
  const NOTE = "'address.contry' is new, beside city, country.\n";

  it.each(['retry', 'set-variables'])('needs a confirmation of %s on a terminal', async (command) => {
    const id = `misspelt_${command[0]}`;
    const key = await failed(id, 'in.to="=address"', { address });
    const questions = onTerminal({ answer: 'n' });
    expect((await grevy(`${command} ${key} --set address.contry=DE --dry-run`)).stderr).toContain(NOTE);

    const declined = await grevy(`${command} ${key} --set address.contry:="DE"`);

    expect(declined).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(NOTE) });
    expect(await grevy(`retry ${key} --set address.country=DE`)).toMatchObject({ exitCode: 0 });
    expect(questions).toHaveLength(1);
    expect((await failJobs(id))[0].to).toEqual({ city: 'Ulm', country: 'DE' });
  });

  it.each([
    'retry KEY --set address.contry=DE',
    'retry KEY --set address.contry=DE --yes',
    'retry KEY --set adress=DE --dry-run',
    'set-variables KEY --set empty.a=3 --json',
    'set-variables KEY --set address.id=3',
    'set-variables KEY --set aproved=3',
  ])('is rejected in a script: %s', async (line) => {
    const id = `unknown_${line.replaceAll(/\W/g, '')}`;
    const key = await failed(id, 'in.to="=address" in.id="=order.id"', { address, empty: {} });

    const { exitCode, stderr } = await grevy(line.replace('KEY', key));

    expect([exitCode, stderr]).toEqual([1, expect.stringContaining('or add --create')]);
    await grevy(`retry ${key}`);
    expect((await failJobs(id))[0]).toEqual({ address, empty: {}, to: address, id: null });
  });

  it('is added by a script that says so', async () => {
    const key = await failed('added', '', { address, empty: {}, note: null });
    const edits = '--set address.zip=1 --set totl=2 --set empty.a=3 --set note=4';

    expect(await grevy(`retry ${key} ${edits} --create --json`)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await failJobs('added')).toMatchObject([{ address: { zip: 1 }, totl: 2, empty: { a: 3 } }]);
  });

  it('is a variable of set-variables only if the model reads it or the script says so', async () => {
    const key = await failed('first', 'in.limit="=approved"', {});
    const exitCodeOf = async (flags: string) => (await grevy(`set-variables ${key} ${flags}`)).exitCode;

    const flags = ['--set aproved=3', '--set approved=3', '--set note=4 --create'];
    expect(await Array.fromAsync(flags, exitCodeOf)).toEqual([1, 0, 0]);
    await grevy(`retry ${key}`);
    expect(await failJobs('first')).toEqual([{ approved: 3, limit: 3, note: 4 }]);
  });

  it('is added by a script if the model reads it, also through a copy', async () => {
    const key = await failed('named', 'in.to="=address" in.zip="=to.zip"', { address });

    const { exitCode, stderr } = await grevy(`retry ${key} --set address.zip=1`);

    expect([exitCode, stderr]).toEqual([0, "'address.zip' is new, beside city, country.\n"]);
    expect(await failJobs('named')).toMatchObject([{ zip: 1 }]);
  });
});

it('edits the called instance that is named, and says where its caller has the variable', async () => {
  const model = `process payroll\n start: startEvent\n f: start -> call
    call: callActivity calls=salary loop.inputCollection="=[1,2]" loop.inputElement=n
    process salary\n begin: startEvent\n step: serviceTask type=salary in.day="=payday"\n g: begin -> step`;
  await deployed(server, modelToXml(model));
  const started = await post('/process-instances', {
    processDefinitionId: 'payroll',
    variables: { payday: 1 },
  });
  await failJobs('salary');
  const { items } = await post('/process-instances/search', { filter: { processDefinitionId: 'salary' } });
  const days = async () => {
    await grevy(`retry ${started.processInstanceKey}`);
    return (await failJobs('salary')).map(({ day }) => day).sort();
  };

  const { stdout } = await grevy(`set-variables ${items[0].processInstanceKey} --set payday=15`);
  expect(await days()).toEqual([1, 15]);

  const [, advised] = /"grevy (set-variables \d+)"/.exec(stdout);
  expect(await grevy(`${advised} --set payday=15`)).toMatchObject({ exitCode: 0 });
  expect(await days()).toEqual([15, 15]);
});

it('says how to find the job if end-job gets the key of an instance', async () => {
  const key = await failed('skipped', '', {});

  const { exitCode, stderr } = await grevy(`end-job ${key}`);

  const [, advised] = /"grevy (jobs .*?)"/.exec(stderr);
  const [jobKey] = /\d{16}/.exec((await grevy(advised)).stdout);
  expect([exitCode, (await grevy(`end-job ${jobKey}`)).exitCode]).toEqual([1, 0]);
});
