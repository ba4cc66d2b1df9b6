// `grevy restart` shows what it would do, asks, and can be repeated.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import * as fc from 'fast-check';
import { afterAll, beforeEach, expect, it } from 'vitest';

const server = await startEmbeddedApi();
const env = { ZEEBE_ADDRESS: server.gatewayAddress, ZEEBE_REST_ADDRESS: `http://${server.restAddress}` };
afterAll(() => server.stop());
beforeEach(() => server.purge());

const grevy = (...words: string[]) => run('grevy', words, { env });
const count = async (state: string) =>
  (await send(server, 'POST', '/process-instances/search', { body: { filter: { state } } })).body.items
    .length;

const post = async (path: string, body?: object) => (await send(server, 'POST', path, { body })).body;
const deploy = (id: string, ...steps: string[]) =>
  deployed(
    server,
    modelToXml(
      [
        `process ${id}`,
        's0: startEvent',
        ...steps.flatMap((step, n) => [`s${n + 1}: ${step}`, `f${n}: s${n} -> s${n + 1}`]),
      ].join('\n'),
    ),
  );
const start = async (processDefinitionId: string, fields = {}) =>
  (await post('/process-instances', { processDefinitionId, ...fields })).processInstanceKey;
const stateIs = (key: string, state: string) =>
  expect.poll(async () => (await send(server, 'GET', `/process-instances/${key}`)).body.state).toBe(state);

async function cancel(key: string) {
  await post(`/process-instances/${key}/cancellation`);
  await stateIs(key, 'TERMINATED');
}

async function work(type: string) {
  const { jobs } = await post('/jobs/activation', {
    type,
    timeout: 60_000,
    maxJobsToActivate: 1,
    requestTimeout: 10_000,
  });
  await post(`/jobs/${jobs[0].jobKey}/completion`);
  return jobs[0].processInstanceKey;
}

it('brings back a selection that was canceled by mistake, each instance once', async () => {
  await deployed(
    server,
    modelToXml(`process order
      start: startEvent
      wait: intermediateCatchEvent timeDuration=P1D
      pack: serviceTask type=pack loop.inputCollection="=[1,2]"
      f1: start -> wait
      f2: wait -> pack`),
  );
  const keys = [];
  for (const elementId of ['wait', 'wait', 'pack']) {
    const body = { processDefinitionId: 'order', startInstructions: [{ elementId }] };
    keys.push((await send(server, 'POST', '/process-instances', { body })).body.processInstanceKey);
  }
  await expect.poll(() => count('ACTIVE')).toBe(3);
  await grevy('cancel', 'process:order', '--yes');
  await expect.poll(() => count('TERMINATED')).toBe(3);

  expect((await grevy('restart', 'process:order', '--dry-run')).stdout)
    .toBe(`This would restart 2 process instances.
Continues at:
  2 × wait
What differs:
  2 × The timer 'wait' begins again.
1 process instance would be left out:
  1, such as ${keys[2]}: 'pack' was under way, and can only run again as a whole. Accept that with --rerun pack.
`);
  expect((await grevy('restart', 'process:order')).stderr).toContain('Confirm with --yes');
  expect((await grevy('restart', '1', '--yes')).exitCode).toBe(1);
  expect(await count('ACTIVE')).toBe(0);

  const [{ processInstanceKey }] = JSON.parse(
    (await grevy('restart', keys[0], '--yes', '--json')).stdout,
  ).items;
  const partly = await grevy('restart', 'process:order', '--yes');
  const rest = await grevy('restart', 'process:order', '--rerun', 'pack', '--yes');

  expect(partly).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining(`  ${keys[0]} is now ${processInstanceKey}`),
  });
  expect(rest).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('Already restarted: 2 process instances'),
  });
  await expect.poll(() => count('ACTIVE')).toBe(3);
  expect((await grevy('instance', keys[0])).stdout).toContain(`Restarted as: ${processInstanceKey}`);
  expect((await grevy('instance', processInstanceKey)).stdout).toContain(`Restarted from: ${keys[0]}`);
});

it('starts no case twice, however often and whenever a search is repeated', async () => {
  const ending = fc.constantFrom('COMPLETED', 'TERMINATED');
  const search = fc.constantFrom(
    '',
    'state:canceled',
    'state:completed',
    'state:canceled,completed',
    'parent:none',
  );
  let processes = 0;

  await fc.assert(
    fc.property(
      fc.array(fc.tuple(ending, ending), { minLength: 1, maxLength: 3 }),
      search,
      fc.boolean(),
      async (cases, term, isFromBeginning) => {
        const id = `payout${++processes}`;
        await deploy(id, `serviceTask type=${id}`);
        const end = async (key: string, state: string) => {
          if (state === 'TERMINATED') return cancel(key);
          await stateIs(await work(id), state);
        };
        for (const [state] of cases) await end(await start(id), state);
        const words = [
          `process:${id}`,
          ...(term ? [term] : []),
          ...(isFromBeginning ? ['--from-beginning'] : []),
        ];
        const restart = async () =>
          JSON.parse((await grevy('restart', ...words, '--yes', '--json')).stdout).items;

        const started = await restart();
        const isSelected = (state: string) =>
          state === 'COMPLETED' ? isFromBeginning && term !== 'state:canceled' : term !== 'state:completed';
        expect(started).toHaveLength(cases.filter(([state]) => isSelected(state)).length);
        expect(await restart()).toEqual([]);
        // Without the option, a search continues a successor that was canceled anew, which repeats no work.
        const endings = started.map((_, index) => (isFromBeginning ? cases[index][1] : 'COMPLETED'));
        for (const state of ['TERMINATED', 'COMPLETED'])
          for (const [index, { processInstanceKey }] of started.entries())
            if (endings[index] === state) await end(processInstanceKey, state);
        expect(await restart()).toEqual([]);
      },
    ),
    { numRuns: 15, endOnFailure: true },
  );
});

it('runs a completed case again only with the option, and says so', async () => {
  await deploy('payout', 'serviceTask type=pay');
  const key = await start('payout');
  await stateIs(await work('pay'), 'COMPLETED');
  await cancel(await start('payout'));

  expect(await grevy('restart', key, '--yes')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('Accept that with --from-beginning.'),
  });
  expect((await grevy('restart', 'process:payout', '--from-beginning')).stderr).toContain(
    '1 of 2 process instances had completed.',
  );
  await grevy('restart', key, '--from-beginning', '--yes');
  const successor = await work('pay');
  await stateIs(successor, 'COMPLETED');

  expect(await grevy('restart', 'state:completed', '--from-beginning', '--yes')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(new RegExp(`themselves restarts: 1 process instance.*\\n  ${successor}`)),
  });
  for (const flag of ['--dry-run', '--yes'])
    expect((await grevy('erase', key, flag)).stdout).toContain(`"grevy erase key:${successor}"`);
  expect((await grevy('restart', successor, '--from-beginning', '--yes')).stdout).toContain('Restarted 1');
});

it('counts the cases whose finished steps would run again', async () => {
  await deploy('charge', 'serviceTask type=debit', 'serviceTask type=ship');
  await deploy('batch', 'callActivity calls=charge loop.inputCollection="=[1]"');
  for (let n = 0; n < 3; n++) await start('batch');
  for (let n = 0; n < 2; n++) await work('debit');
  await expect.poll(() => count('ACTIVE')).toBe(6);
  expect((await grevy('cancel', 'process:batch')).stderr).toContain(
    'A restart cannot undo everything. "grevy suspend"',
  );
  await grevy('cancel', 'process:batch', '--yes');
  await expect.poll(() => count('TERMINATED')).toBe(6);

  expect((await grevy('restart', 'process:batch', '--dry-run')).stdout).toMatch(
    /2, such as .* That repeats the finished step 's1'\./,
  );
  const { stdout } = await grevy('restart', 'process:batch', '--rerun', 's1', '--dry-run');
  expect(stdout).toContain("2 × 's1' runs again as a whole, and repeats the finished step 's1'.");
  expect(stdout).toContain("1 × 's1' runs again as a whole. No step inside it had finished.");
});

it('names what has happened to each case since its cancellation', async () => {
  const wait =
    'receiveTask message=paid correlationKey="=order.ref" in.callback="=string(camunda.processInstance.key)"';
  await deploy('booking listeners=cancel:release', wait);
  const keys = [];
  for (const ref of ['a', 'b', 'c', 'd'])
    keys.push(await start('booking', { businessId: ref, variables: { order: { ref } } }));
  const [missed, corrected, entered] = keys;
  const edit = (key: string, path: string) =>
    post(`/grevy/element-instances/${key}/variable-edits`, { edits: [{ path, value: 'new' }] });
  await edit(corrected, 'order.ref');
  await edit(missed, 'order.note');
  for (const key of keys) {
    await post(`/process-instances/${key}/cancellation`);
    await stateIs(await work('release'), 'TERMINATED');
  }
  await post('/messages/publication', { name: 'paid', correlationKey: 'a' });
  const again = await start('booking', { businessId: 'c', variables: { order: { ref: 'c' } } });
  await deploy('booking', wait);

  const { stdout } = await grevy('restart', 'process:booking', 'state:canceled', '--dry-run');
  const lines = stdout
    .split('What differs:\n')[1]
    .trimEnd()
    .split('\n')
    .map((line) => line.trim());
  const listener =
    "The cancellation ran the listener 'release' of 'booking', and the restart does not undo its work.";
  expect(lines[0]).toBe(`3 × ${listener}`);
  expect(lines.slice(1).sort()).toEqual([
    '1 process instance would be left out:',
    "1 × 's1' keeps waiting with its old correlation key, although =order.ref now has another value.",
    `1 × A message 'paid' came for 's1' after the cancellation, and must be published again. (${missed})`,
    `1, such as ${entered}: The instance ${again} has the same business ID, and ran at the same time or later. To restart this one anyway, name its key.`,
    "3 × The variable 'callback' of 's1' contains the key of the canceled instance, and keeps it.",
    '3 × Version 2 is deployed, but the new instance runs version 1.',
  ]);

  const [{ processInstanceKey }] = JSON.parse(
    (await grevy('restart', entered, '--yes', '--json')).stdout,
  ).items;
  await stateIs(processInstanceKey, 'ACTIVE');
  expect((await grevy('instance', processInstanceKey)).stdout).toContain(listener);
});
