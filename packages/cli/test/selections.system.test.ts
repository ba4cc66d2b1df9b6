// A change takes what the list shows, or says what it has left out and fails.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { download, uploaded } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, expect, it } from 'vitest';

const EVENTUALLY = { timeout: 30_000 };
const PAID = 'receiveTask message=paid correlationKey="=order.id"';
const STEPS = {
  note: 'task',
  work: 'serviceTask type=work',
  caller: 'callActivity calls=work',
  broken: 'callActivity calls=missing',
  invoicing: PAID,
  shipping: `serviceTask type=pack\n paid: ${PAID}\n g: t -> paid`,
};
const server = await startEmbeddedApi({ partitionCount: 3 });
afterAll(() => server.stop());
for (const [id, step] of Object.entries(STEPS))
  await deployed(server, modelToXml(`process ${id}\n s: startEvent\n t: ${step}\n f: s -> t`));

const grevy = (...words: string[]) =>
  run('grevy', words, { env: { ZEEBE_REST_ADDRESS: `http://${server.restAddress}` } });
const post = async (path: string, body = {}) => (await send(server, 'POST', path, { body })).body;
const stateOf = async (key: string) => (await send(server, 'GET', `/process-instances/${key}`)).body.state;
const failure = (text: string, exitCode = 1) => ({ exitCode, stderr: expect.stringContaining(text) });

async function start(processDefinitionId: string, variables = {}, state = 'ACTIVE'): Promise<string> {
  const { processInstanceKey } = await post('/process-instances', { processDefinitionId, variables });
  await expect.poll(() => stateOf(processInstanceKey), EVENTUALLY).toBe(state);
  return processInstanceKey;
}

it('erase takes the string and the number, but not by a word on its own', async () => {
  for (const customerId of ['771042', 771042, 7]) await start('note', { customerId }, 'COMPLETED');

  for (const words of [['771042'], ['771042', 'process:note']])
    expect(await grevy('erase', ...words, '--yes')).toMatchObject(failure('write find:771042'));
  expect(await grevy('erase', 'note', '', '--yes')).toMatchObject(failure('is empty', 2));
  expect((await grevy('erase', 'note', 'find:771042', '--yes')).stdout).toContain('Erased 2 cases');
});

it.each(['R-1042', '881042', 'Ann Lee'])(
  'every command finds a case by the business ID %s',
  async (businessId) => {
    const other = await start('caller');
    const { processInstanceKey: key } = await post('/process-instances', {
      processDefinitionId: 'caller',
      businessId,
    });
    const jobsOf = async (parentProcessInstanceKey: string) => {
      const [called] = (await post('/process-instances/search', { filter: { parentProcessInstanceKey } }))
        .items;
      return (await post('/jobs/search', { filter: { processInstanceKey: called.processInstanceKey } }))
        .items;
    };
    const [[job], [otherJob]] = [await jobsOf(key), await jobsOf(other)];
    const listed = async (verb: string, word = businessId) =>
      JSON.parse((await grevy(verb, word, '--json')).stdout).items.map(({ jobKey }) => jobKey);
    const printed = async (verb: string, ...flags: string[]) =>
      (await grevy(verb, businessId, ...flags)).stdout;

    expect(await listed('jobs')).toEqual([job.jobKey]);
    expect(await printed('prioritize', '--to', '5', '--yes')).toContain('Set 1 job');
    for (const { jobKey } of [job, otherJob]) await post(`/jobs/${jobKey}/failure`, { retries: 0 });
    await expect.poll(() => listed('incidents'), EVENTUALLY).toEqual([job.jobKey]);
    expect(await listed('incidents', key)).toEqual([job.jobKey]);
    expect(await printed('instance')).toContain(key);
    expect(await printed('retry', '--yes')).toContain('Resolved 1 incident');
    expect(await printed('set-variables', '--set', 'a=1', '--force', '--dry-run')).toContain(key);
    expect(await printed('suspend', '--dry-run')).toContain(key);
    expect(await printed('cancel', '--yes')).toContain('Cancelled 1 process instance');
    await expect.poll(() => stateOf(key), EVENTUALLY).toBe('TERMINATED');
    expect(await stateOf(other)).toBe('ACTIVE');
    await grevy('cancel', other);
  },
);

it.each([['incidents'], ['instance'], ['wait'], ['timers'], ['move', 'a', 'b'], ['prioritize', '--to', '5']])(
  '%s fails for a word or a key that names nothing',
  async (verb, ...others) => {
    expect(await grevy(verb, 'R-0', ...others)).toMatchObject(failure("'R-0' is neither a key nor"));
    for (const number of ['990099', '2251799899999999'])
      expect(await grevy(verb, number, ...others)).toMatchObject({ exitCode: 1 });
  },
);

it('a command for one instance rejects a word that names several, and a list has one kind', async () => {
  for (const _ of [1, 2]) await start('work', { customer: 'C-7' });

  expect(await grevy('move', 'C-7', 't', 't')).toMatchObject(failure('names several'));
  for (const verb of ['cancel', 'retry'])
    expect(await grevy(verb, 'C-7', '--yes')).toMatchObject(failure('without a question, write find:C-7'));
  expect((await grevy('cancel', 'C-7')).stderr).toMatch(
    /^KEY.*\n\d+ +work.*\n\d+ +work.*\n[^]*Cancel 2 process instances\?/,
  );
  expect(await grevy('cancel', 'note,C-7', '--yes')).toMatchObject(failure('different kinds'));
});

it('the advice to search for a value can be pasted into a shell', async () => {
  await start('work', { customer: "Pat O'Brien" });

  expect((await grevy('cancel', "O'Brien")).stderr).toContain(String.raw`write 'find:O'\''Brien'`);
  for (const word of ["O'Brien", "var.name=O'Brien"])
    expect((await grevy('instances', word)).stderr).toContain(String.raw` 'contains:O'\''Brien'`);
});

it.each([
  ...['cancel', 'suspend', 'resume', 'restart', 'erase', 'retry', 'resolve'].map((verb) => [verb]),
  ['migrate', '--to', '1'],
  ['set-variables', '--set', 'a=1'],
  ['prioritize', '--to', '5'],
])('%s rejects a heading, a typo and keys in quotes', async (verb, ...flags) => {
  const keys = [await start('work'), await start('work')];
  const quoted = keys.map((key) => `"${key}"`);
  const change = (...words: string[]) => grevy(verb, ...words, ...flags, '--yes');

  for (const words of [['KEY', ...keys], [['KEY', ...keys].join('\n')], [['KEY', ...keys].join()]])
    expect((await change(...words)).stderr).toMatch(/["']KEY["']/);
  expect(await change('KEY', ...keys)).toMatchObject(failure("'KEY' is neither a key nor"));
  expect(await change('work,wrok')).toMatchObject(failure("'wrok' is neither a key nor"));
  for (const words of [quoted, [quoted.join()], [quoted[0]], [JSON.stringify(keys)]])
    expect(await change(...words)).toMatchObject(failure('Write keys without quotes'));
  expect(await Promise.all(keys.map(stateOf))).toEqual(['ACTIVE', 'ACTIVE']);
});

it('a process or a job type with nothing to change is no error', async () => {
  await start('work');

  expect(await grevy('cancel', 'shipping', '--yes')).toMatchObject({ exitCode: 0 });
  expect(await grevy('retry', 'ship*', '--yes')).toMatchObject({ exitCode: 0 });
  expect(await grevy('cancel', 'process:unknown', '--yes')).toMatchObject({ exitCode: 0 });
  expect(await grevy('jobs', 'never-created')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('No jobs.'),
  });
  expect(await grevy('jobs', '2251799899999999')).toMatchObject({ exitCode: 1 });
  expect(await grevy('retry-now', 'work')).toMatchObject({ exitCode: 0 });
  expect(await grevy('retry-now', 'wrok')).toMatchObject(failure("'wrok' is neither"));
});

it('cancel names a called instance whose caller is not selected', async () => {
  const key = await start('caller', { id: 'called' });

  expect((await grevy('cancel', 'work', 'var.id=called', '--dry-run')).stdout).toContain(
    '1 process instance would be left out',
  );
  expect(await grevy('cancel', 'work', 'var.id=called', '--yes')).toMatchObject(
    failure(`root instance ${key}`),
  );
  expect(await grevy('cancel', 'var.id=called', '--yes')).toMatchObject({
    exitCode: 0,
    stdout: 'Cancelled 1 process instance.\n',
  });
});

it('retry names an incident that has no failed job', async () => {
  const key = await start('broken');

  expect(await grevy('retry', 'broken', '--yes')).toMatchObject(failure('grevy resolve'));
  expect((await grevy('instance', key)).stdout).toContain(`grevy resolve ${key}`);
});

it('erase stops at --max-cases', async () => {
  for (const _ of [1, 2]) await start('note', { id: 'twice' }, 'COMPLETED');

  expect(await grevy('erase', 'var.id=twice', '--max-cases', '1', '--yes')).toMatchObject(
    failure('Nothing was erased'),
  );
  expect((await grevy('erase', 'var.id=twice', '--max-cases', '2', '--yes')).stdout).toContain(
    'Erased 2 cases',
  );
});

it.each([
  ['is skipped', 'A-1', {}, ['--with-waiting-messages']],
  ['has the correlation key as a value', 'A-2', { orderId: 'A-2' }, ['process:invoicing']],
])('erase keeps a buffered message and its document for a case that %s', async (_name, id, values, words) => {
  const receipt = await uploaded(server, id);
  const message = { name: 'paid', correlationKey: id, messageId: id, timeToLive: 3_600_000 };
  await post('/messages/publication', { ...message, variables: { receipt } });
  await start('invoicing', { order: { id } }, 'COMPLETED');
  const shipping = await start('shipping', { order: { id }, ...values });

  const { stdout } = await grevy('erase', `var.order.id=${id}`, ...words, '--yes');

  expect(stdout).toMatch(/^Erased 1 case .* 0 messages and 0 documents.\nKeeps 1 waiting message/);
  expect((await download(server, receipt)).status).toBe(200);
  const { jobs } = await post('/jobs/activation', { type: 'pack', timeout: 60_000, maxJobsToActivate: 1 });
  await post(`/jobs/${jobs[0].jobKey}/completion`);
  await expect.poll(() => stateOf(shipping), EVENTUALLY).toBe('COMPLETED');
  expect((await grevy('erase', shipping, '--yes')).stdout).toContain('1 message and 1 document.');
  expect(await post('/messages/publication', message)).toHaveProperty('messageKey');
});

it('erase points to documents without a case, which grevy documents lists and deletes', async () => {
  const [left, used] = [await uploaded(server, 'left'), await uploaded(server, 'used')];
  await start('work', { used });
  const erased = async () => (await grevy('erase', 'var.id=gone', '--yes')).stdout;
  const deletion = (...words: string[]) => grevy('documents', 'delete', ...words, '--yes');

  expect(await erased()).toContain('There are documents that no case refers to');
  expect((await grevy('documents', '--unreferenced')).stdout).toContain(left.documentId);
  expect(await deletion()).toMatchObject(failure('Name the IDs', 2));
  expect(await deletion(used.documentId, '--unreferenced')).toMatchObject(failure('did not match'));
  expect((await deletion('--older-than', '1d')).stdout).toBe('Deleted 0 documents.\n');
  expect((await deletion('--unreferenced')).stdout).toBe('Deleted 1 document.\n');

  expect(await erased()).toBe('Found no finished case that you may erase.\n');
  expect((await download(server, used)).status).toBe(200);
});
