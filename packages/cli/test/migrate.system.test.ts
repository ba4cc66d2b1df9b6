// `grevy migrate` against the whole product with three partitions, and what the read model shows afterwards.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { run } from '@grevy/test-support/processes/run-in-process';

/** A token waits at the join while the other one is at `charge` or `ask`. */
const model = (id: string) => `
process ${id}
  start: startEvent
  choice: exclusiveGateway default=toCharge
  charge: serviceTask type=charge
  late: boundaryEvent attachedTo=charge timeDuration=PT1H
  stop: boundaryEvent attachedTo=charge signal=stop
  ask: receiveTask message=answer correlationKey="=id"
  merge: exclusiveGateway
  join: parallelGateway
  done: endEvent
  f1: start -> choice
  toCharge: choice -> charge
  f2: choice -> ask if "=asks"
  f3: charge -> merge
  f4: ask -> merge
  f5: merge -> join
  direct: start -> join
  f6: late -> done
  f7: stop -> done
`;
const changed = (id: string) =>
  `${model(id)
    .replaceAll(/\bask\b/g, 'question')
    .replaceAll('late', 'overdue')}  ship: serviceTask type=ship\n  f8: join -> ship`;

let server: EmbeddedApi;

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 3 });
});
afterAll(() => server.stop());

const post = async (path: string, body: object) => (await send(server, 'POST', path, { body })).body;
const get = async (path: string) => (await send(server, 'GET', path)).body;
const migrate = (...words: string[]) =>
  run('grevy', ['migrate', ...words], { env: { ZEEBE_REST_ADDRESS: `http://${server.restAddress}` } });
const instancesOf = async (processDefinitionId: string) =>
  (await post('/process-instances/search', { filter: { processDefinitionId } })).items;
const versionsOf = async (id: string) =>
  (await instancesOf(id)).map((each) => each.processDefinitionVersion).sort();

/** Three instances at `charge` and two at `ask`, then a second version. Returns their keys. */
async function scene(id: string): Promise<string[]> {
  await deployed(server, modelToXml(model(id)));
  const keys = [];
  for (const asks of [false, false, false, true, true]) {
    const variables = { asks, id: `${id}-${keys.length}` };
    keys.push((await post('/process-instances', { processDefinitionId: id, variables })).processInstanceKey);
  }
  await deployed(server, modelToXml(changed(id)));
  await vi.waitFor(async () => expect(await versionsOf(id)).toHaveLength(5), { timeout: 30_000 });
  return keys;
}

it('says in a dry run how many instances would move and why the others would not, then moves them', async () => {
  await scene('order');

  const dryRun = await migrate('order', '--dry-run');

  expect(dryRun.stdout.replace(/\d{16}/, 'KEY')).toBe(
    'This would migrate 3 of 5 process instances to version 2 of order.\n' +
      '2 process instances would not move:\n' +
      "  2, such as KEY: No mapping instruction defined for active element with id 'ask'. " +
      'Elements cannot be migrated without a mapping.\n',
  );
  expect(await versionsOf('order')).toEqual([1, 1, 1, 1, 1]);

  expect(await migrate('order', '--yes')).toMatchObject({
    exitCode: 1,
    stdout: 'Migrated 3 process instances to version 2 of order.\n',
    stderr: expect.stringContaining("active element with id 'ask'"),
  });
  await vi.waitFor(async () => expect(await versionsOf('order')).toEqual([1, 1, 2, 2, 2]), {
    timeout: 30_000,
  });
  expect(await migrate('order', '--to', '2', '--map', 'ask=question', '--yes')).toMatchObject({
    exitCode: 0,
    stdout: 'Migrated 2 process instances to version 2 of order.\n',
  });
});

it('names the variables that the target writes in passed steps, and counts the instances that lack them', async () => {
  const [first] = await scene('taxed');
  await send(server, 'PUT', `/element-instances/${first}/variables`, {
    body: { variables: { gross: null } },
  });
  await deployed(server, discountDecision('discount'), 'discount.dmn');
  await deployed(
    server,
    JSON.stringify({ id: 'enter', components: [{ type: 'number', key: 'total' }] }),
    'enter.form',
  );
  const target = `${changed('taxed').replace('start -> join', 'addTax -> join').replace('choice -> question', 'choice -> enter')}
    addTax: scriptTask script="=1.19" result=gross
    enter: userTask native=true formId=enter
    rate: businessRuleTask decision=discount result=discount in.cents="=gross * 100"
    n1: start -> addTax
    n2: enter -> question
    n3: ship -> rate`;
  await deployed(server, modelToXml(target));
  await expect
    .poll(
      async () =>
        (await post('/process-definitions/search', { filter: { processDefinitionId: 'taxed' } })).items,
    )
    .toHaveLength(3);

  const { stdout } = await migrate('taxed', '--to', '3', '--map', 'ask=question', '--dry-run');

  expect(
    stdout
      .replaceAll(/\d{16}/g, 'KEY')
      .split('\n')
      .slice(0, -2),
  ).toEqual([
    'This would migrate 5 of 5 process instances to version 3 of taxed.',
    'Some instances lack variables that the target needs:',
    "  4, such as KEY: 'gross' is missing. The target reads it at 'rate', but writes it at 'addTax', which is already passed. [missing-variable:gross]",
    "  2, such as KEY: 'total' is missing. The target reads it at 'rate', but writes it at 'enter', which is already passed. [missing-variable:total]",
  ]);
});

it('leaves a read model that shows the timers, signals and tokens in the new version', async () => {
  const [key] = await scene('invoice');
  const reasons = async () =>
    (await get(`/grevy/process-instances/${key}/waiting-reasons`)).items.map(({ reason }) => reason);
  const { dueDate } = (await reasons()).find(({ kind }) => kind === 'TIMER');

  expect(await migrate(key, '--map', 'late=overdue')).toMatchObject({ exitCode: 0 });

  await vi.waitFor(async () => expect(await versionsOf('invoice')).toContain(2), { timeout: 30_000 });
  expect(await reasons()).toMatchObject([
    { kind: 'JOB' },
    { kind: 'JOIN', arrivedFlowIds: ['direct'], missingFlowIds: ['f5'] },
    { kind: 'TIMER', targetElementId: 'overdue', dueDate },
    { kind: 'SIGNAL', targetElementId: 'stop' },
  ]);
  const { items: flows } = await get(`/process-instances/${key}/sequence-flows`);
  expect(flows.map(({ elementId }) => elementId).sort()).toEqual(['direct', 'f1', 'toCharge']);
});

it('has a batch operation that maps equal ids too', async () => {
  await scene('refund');
  const filter = { processDefinitionId: 'refund' };
  const [target] = (await post('/process-definitions/search', { filter: { ...filter, version: 2 } })).items;

  await post('/grevy/process-instances/migration', {
    filter,
    targetProcessDefinitionKey: target.processDefinitionKey,
    mappingInstructions: [{ sourceElementId: 'ask', targetElementId: 'question' }],
  });

  await vi.waitFor(async () => expect(await versionsOf('refund')).toEqual([2, 2, 2, 2, 2]), {
    timeout: 30_000,
  });
});

it('names what is wrong with its arguments', async () => {
  await scene('return');
  await scene('returned');

  expect((await migrate('return', '--map', 'ask')).stderr).toContain('SOURCE=TARGET');
  expect((await migrate('return', '--to', '9')).stderr).toContain('There is no version "9"');
  expect((await migrate('process:return*')).stderr).toContain('one process of one tenant at a time');
  expect((await migrate('process:nothing')).stderr).toContain('no running process instance');
  expect((await migrate('return', '--map', 'aks=question', '--dry-run')).stdout).toContain(
    "non-existing source element id 'aks'",
  );
});

/** Two instances that wait for `payed`, then a version that waits for `paid`. */
async function misspeltScene(id: string) {
  const waiting = (name: string) =>
    modelToXml(`process ${id}
      start: startEvent
      wait: intermediateCatchEvent onMessage=${name} correlationKey="=id"
      f1: start -> wait`);
  await deployed(server, waiting('payed'));
  for (const each of ['a', 'b'])
    await post('/process-instances', { processDefinitionId: id, variables: { id: id + each } });
  await deployed(server, waiting('paid'));
  const [target] = (
    await post('/process-definitions/search', { filter: { processDefinitionId: id, version: 2 } })
  ).items;
  await vi.waitFor(async () => expect(await versionsOf(id)).toHaveLength(2), { timeout: 30_000 });
  const arePaid = async () => {
    for (const each of ['a', 'b'])
      await post('/messages/publication', { name: 'paid', correlationKey: id + each, timeToLive: 60_000 });
    const states = async () => (await instancesOf(id)).map(({ state }) => state);
    await vi.waitFor(async () => expect(await states()).toEqual(['COMPLETED', 'COMPLETED']), {
      timeout: 30_000,
    });
  };
  return { targetProcessDefinitionKey: target.processDefinitionKey, arePaid };
}

it('names a message that the target has changed, and offers the new one, also afterwards', async () => {
  const { arePaid } = await misspeltScene('payment');
  const notice =
    'Some events go on waiting for what the old version says:\n' +
    "  2, such as KEY: 'wait' keeps the message 'payed'; the target has 'paid'. [message-name:wait]\n" +
    'To wait for what the target says, run the command with --resubscribe wait\n';
  const output = async (...words: string[]) => {
    const { stdout, stderr } = await migrate('payment', ...words);
    return (stdout + stderr).replace(/\d{16}/, 'KEY');
  };

  expect(await output('--dry-run')).toBe(
    `This would migrate 2 of 2 process instances to version 2 of payment.\n${notice}`,
  );
  expect(await output()).toContain(`${notice}Migrate 2 process instances to version 2 of payment?`);
  expect(await output('--yes')).toBe(`Migrated 2 process instances to version 2 of payment.\n${notice}`);
  expect(await output('--yes', '--resubscribe', 'wait')).toBe(
    'Migrated 2 process instances to version 2 of payment.\n',
  );

  await arePaid();
});

it('names a job that keeps its type, and creates it anew for one instance or in a batch', async () => {
  const mailing = (type: string) =>
    modelToXml(`process mail\n start: startEvent\n send: serviceTask type=${type}\n f: start -> send`);
  const filter = { processDefinitionId: 'mail' };
  await deployed(server, mailing('emial'));
  const keys: string[] = [];
  for (let count = 0; count < 3; count++)
    keys.push((await post('/process-instances', filter)).processInstanceKey);
  await deployed(server, mailing('email'));
  const openTypes = async () =>
    (await post('/jobs/search', { filter: { ...filter, endTime: { $exists: false } } })).items
      .map(({ type }) => type)
      .sort();
  const expectTypes = (...types: string[]) => expect.poll(openTypes, { timeout: 30_000 }).toEqual(types);
  await expectTypes('emial', 'emial', 'emial');
  const notice = /'send' keeps the job type 'emial'; the target has 'email'.*\n.* --recreate-job send\n/;

  expect((await migrate('mail', '--dry-run')).stdout).toMatch(notice);
  expect((await migrate(keys[0])).stdout).toMatch(notice);
  expect((await migrate(keys[0], '--recreate-job', 'send')).stdout).toBe(
    'Migrated 1 process instance to version 2 of mail.\n',
  );
  await expectTypes('email', 'emial', 'emial');

  const plan = {
    targetProcessDefinitionKey: (await get(`/process-instances/${keys[0]}`)).processDefinitionKey,
  };
  expect(
    (await send(server, 'POST', `/grevy/process-instances/${keys[1]}/migration`, { body: plan })).status,
  ).toBe(200);
  await post('/grevy/process-instances/migration', { ...plan, filter, recreateJobElementIds: ['send'] });
  await expectTypes('email', 'email', 'email');
});

it('has a batch operation that names changed events, and resubscribes them', async () => {
  const { targetProcessDefinitionKey, arePaid } = await misspeltScene('deposit');
  const request = { filter: { processDefinitionId: 'deposit' }, targetProcessDefinitionKey };
  const path = '/grevy/process-instances/migration';

  expect((await post(path, request)).keptProperties).toMatchObject([
    { kept: 'payed', target: 'paid', count: 2 },
  ]);
  expect((await post(path, { ...request, resubscribeElementIds: ['wait'] })).keptProperties).toEqual([]);

  await arePaid();
});

it('serves the embedded form of the target', async () => {
  const withForm = (id: string) =>
    modelToXml(`process survey embeddedForm=${id}
      start: startEvent
      fill: userTask formKey=camunda-forms:bpmn:${id}
      f1: start -> fill`);
  await deployed(server, withForm('one'));
  const { processInstanceKey } = await post('/process-instances', { processDefinitionId: 'survey' });
  await deployed(server, withForm('two'));

  expect(await migrate(processInstanceKey)).toMatchObject({ exitCode: 0 });

  const [{ userTaskKey }] = (await post('/user-tasks/search', { filter: { processInstanceKey } })).items;
  expect(await get(`/user-tasks/${userTaskKey}/form`)).toMatchObject({ formId: 'two', version: 2 });
});

const grevy = (...words: string[]) =>
  run('grevy', words, { env: { ZEEBE_REST_ADDRESS: `http://${server.restAddress}` } });

/** Starts an instance for each of the variables, and deploys the target. */
async function between(source: string, target: string, ...variables: object[]): Promise<string[]> {
  const [, processDefinitionId] = /process (\S+)/.exec(source);
  await deployed(server, modelToXml(source));
  const keys = [];
  for (const each of variables)
    keys.push(
      (await post('/process-instances', { processDefinitionId, variables: each })).processInstanceKey,
    );
  await deployed(server, modelToXml(target));
  return keys;
}

it('names the headers and inputs that a job keeps, with a command that works although the process ID has changed', async () => {
  const paying = (id: string, result: string) => `process ${id}
    start: startEvent
    pay: serviceTask type=payout header.resultVariable=${result} in.body.iban="=${result}"
    f: start -> pay`;
  await between(paying('wage', 'old'), paying('salary', 'new'), { old: 'DE1', new: 'DE2' });

  const { stdout } = await migrate('wage', '--to', 'salary', '--yes');

  expect(stdout).toContain("'pay' keeps the header 'resultVariable' as 'old'; the target has 'new'.");
  expect(stdout).toContain("'pay' keeps the input 'body' as '={iban:old}'; the target has '={iban:new}'.");
  const [, command, option] = /run "grevy (.*)" with (.*)/.exec(stdout);
  expect((await grevy(...`${command} ${option} --yes --strict`.split(' '))).exitCode).toBe(0);
  expect(
    (await post('/jobs/activation', { type: 'payout', timeout: 60_000, maxJobsToActivate: 5 })).jobs,
  ).toMatchObject([{ customHeaders: { resultVariable: 'new' }, variables: { body: { iban: 'DE2' } } }]);
});

it.each([
  ['native', 'native=true', '--update-task'],
  ['legacy', '', '--recreate-job'],
])('names the people that a %s task keeps, and offers it to the new ones', async (id, attribute, option) => {
  const approving = (group: string) =>
    `process ${id}\n start: startEvent\n approve: userTask ${attribute} candidateGroups=${group}\n f: start -> approve`;
  const [processInstanceKey] = await between(approving('sales'), approving('finance'), {});

  for (const flag of ['--dry-run', '--yes']) {
    const { stdout } = await migrate(id, flag);
    expect(stdout).toMatch(/'approve' keeps the candidate groups .*sales.*; the target has .*finance/);
    expect(stdout).toContain(`run the command with ${option} approve`);
  }
  await migrate(id, '--yes', option, 'approve');

  expect(
    (await post('/user-tasks/search', { filter: { processInstanceKey, state: 'CREATED' } })).items,
  ).toMatchObject([{ candidateGroups: ['finance'] }]);
});

it('refuses a missing variable with --strict, and names the command that sets it', async () => {
  const claim = (first: string, input: string) => `process claim
    start: startEvent
    ${first}
    wait: serviceTask type=wait
    pay: serviceTask type=pay ${input}
    f1: start -> first
    f2: first -> wait
    f3: wait -> pay
    withdrawal: subProcess triggeredByEvent=true {
      withdrawn: startEvent onMessage=withdrawn correlationKey="=id"
      undo: serviceTask type=undo
      f4: withdrawn -> undo
    }`;
  const keys = await between(
    claim('first: task', ''),
    claim('first: scriptTask script="=true" result=isChecked', 'in.ok="=isChecked"'),
    { id: 'lacks' },
    { id: 'has', isChecked: true },
    { id: 'withdrawn' },
  );
  await post('/messages/correlation', { name: 'withdrawn', correlationKey: 'withdrawn' });

  const refused = await migrate('claim', '--yes', '--strict');

  expect(refused).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining(`1, such as ${keys[0]}: 'isChecked' is missing`),
  });
  expect(await versionsOf('claim')).toEqual([1, 1, 1]);
  const [, command, json] = /run: grevy (.*) '(.*)'/.exec(refused.stdout);
  expect((await grevy(...command.split(' '), json.replace('VALUE', 'false'), '--yes')).stdout).toBe(
    "Updated 2 process instances with 'isChecked'.\nCreated isChecked in 2 instances of claim.\n",
  );
  const { items } = await post('/variables/search', { filter: { name: 'isChecked' } });
  expect(keys.map((key) => items.find(({ scopeKey }) => scopeKey === key).value)).toEqual([
    'false',
    'true',
    'false',
  ]);
  expect(await migrate('claim', '--yes', '--strict')).toMatchObject({ exitCode: 0 });
});

it('names a variable that only the inputs of a new job would miss', async () => {
  const billing = (first: string, input: string) => `process bill
    start: startEvent
    first: ${first}
    charge: serviceTask type=bill in.amount="=${input}"
    f1: start -> first
    f2: first -> charge`;
  await between(billing('task', 'net'), billing('scriptTask script="=net * 2" result=gross', 'gross'), {
    net: 1,
  });

  expect((await migrate('bill', '--dry-run')).stdout).toMatch(
    /with --recreate-job charge, .* 'gross' in 1 process instance/,
  );
  expect(await migrate('bill', '--recreate-job', 'charge', '--strict', '--yes')).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining("'gross' is missing. The target reads it at 'charge'"),
  });
});

it('says in how many instances a resubscribed timer would fire at once', async () => {
  const waiting = (variable: string) => `process deadline
    start: startEvent
    wait: intermediateCatchEvent timeDate="=date and time(${variable})"
    f: start -> wait`;
  const dated = (year: number) => ({ late: '2999-01-01T00:00:00Z', early: `${year}-01-01T00:00:00Z` });
  await between(waiting('late'), waiting('early'), dated(2001), dated(2002), dated(2998));

  expect((await migrate('deadline', '--dry-run')).stdout).toContain('If its new date has passed, it fires');
  expect((await migrate('deadline', '--resubscribe', 'wait', '--dry-run')).stdout).toMatch(
    /Warning: .*\n {2}2, such as \d+: The timer 'wait' fires at once, because its time in the target has passed/,
  );
});
