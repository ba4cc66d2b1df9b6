// What becomes of the placeholder of a masked value, over REST, over gRPC and in the command line.
import { GrevyClient } from '@grevy/client';
import { masksWith } from '@grevy/protocol';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const MODEL = modelToXml(`process pay
  start: startEvent
  review: userTask native=true
  f1: start -> review`);
const LOOKUP = modelToXml(`process lookup
  start: startEvent
  find: serviceTask type=lookup
  f1: start -> find`);
const IBAN = 'DE02120300000000202051';
const REJECTION = 'cannot be stored';

function serverWith(maskedVariables: readonly string[]) {
  const state = {};
  beforeAll(async () => {
    state.api = await startEmbeddedApi({ partitionCount: 1, maskedVariables });
    state.client = new GrevyClient({ address: state.api.gatewayAddress, environment: {} });
    await deployed(state.api, MODEL);
    await deployed(state.api, LOOKUP);
  });
  afterAll(async () => {
    await state.client.close();
    await state.api.stop();
  });
  const request = (method: string, path: string, body?: object) => send(state.api, method, path, { body });
  const post = async (path: string, body: object) => (await request('POST', path, body)).body;
  const grevy = (...args: string[]) =>
    run('grevy', args, {
      env: {
        ZEEBE_REST_ADDRESS: `http://${state.api.restAddress}`,
        ZEEBE_ADDRESS: state.api.gatewayAddress,
        ZEEBE_INSECURE_CONNECTION: 'true',
      },
    });
  return {
    request,
    post,
    grevy,
    client: () => state.client,
    start: async (variables: object) =>
      (await post('/process-instances', { processDefinitionId: 'pay', variables })).processInstanceKey,
    taskOf: async (processInstanceKey: string) =>
      (await post('/user-tasks/search', { filter: { processInstanceKey } })).items[0].userTaskKey,
    shown: async (processInstanceKey: string) => {
      const { items } = await post('/variables/search', { filter: { processInstanceKey } });
      return Object.fromEntries(items.map(({ name, value }) => [name, JSON.parse(value)]));
    },
  };
}

describe('with masks', () => {
  const masks = masksWith(['iban', 'email', 'bankAccount', 'year', 'card'], ['year', 'card']);
  const { request, post, grevy, client, start, taskOf, shown } = serverWith(masks);
  const variables = { payees: [{ IBAN: '(hidden)' }] };
  const instructions = { variableInstructions: [{ variables }] };

  it.each([
    ['/process-instances', { processDefinitionId: 'pay', variables }],
    ['/process-instances', { processDefinitionId: 'pay', variables, awaitCompletion: true }],
    ['/process-instances', { processDefinitionId: 'pay', variables: { card: { number: '(hidden)' } } }],
    ['/messages/publication', { name: 'm', correlationKey: 'k', variables }],
    ['/messages/correlation', { name: 'm', correlationKey: 'k', variables }],
    ['/signals/broadcast', { signalName: 's', variables }],
    ['/conditionals/evaluation', { variables }],
    ['/decision-definitions/evaluation', { decisionDefinitionId: 'd', variables }],
    ['/jobs/1/completion', { variables }],
    [
      '/jobs/1/completion',
      { result: { type: 'adHocSubProcess', activateElements: [{ elementId: 'a', variables }] } },
    ],
    ['/jobs/1/failure', { retries: 1, variables }],
    ['/jobs/1/error', { errorCode: 'E', variables }],
    ['/user-tasks/1/completion', { variables }],
    ['/user-tasks/1/completion', { variables, keptValues: {} }],
    ['/process-instances/1/modification', { activateInstructions: [{ elementId: 'a', ...instructions }] }],
    ['/element-instances/ad-hoc-activities/1/activation', { elements: [{ elementId: 'a', variables }] }],
    ['/cluster-variables/global', { name: 'iban', value: '(hidden)' }],
  ])('%s rejects the placeholder under a masked name: %j', async (path, body) => {
    expect(await post(path, body)).toMatchObject({ status: 400, detail: expect.stringContaining(REJECTION) });
  });

  it('gRPC rejects it too, and names the variable', async () => {
    await expect(client().createProcessInstance({ bpmnProcessId: 'pay', variables })).rejects.toThrow(
      `In the variable 'payees', "(hidden)" stands for a masked value`,
    );
    await expect(client().completeJob({ jobKey: '1', variables })).rejects.toThrow(REJECTION);
  });

  it('a job result that waits for a resumption shows no masked value', { tags: 'long' }, async () => {
    const { processInstanceKey: key } = await post('/process-instances', { processDefinitionId: 'lookup' });
    const { jobs } = await post('/jobs/activation', {
      type: 'lookup',
      timeout: 60_000,
      maxJobsToActivate: 1,
    });
    await grevy('suspend', key);
    await post(`/jobs/${jobs[0].jobKey}/completion`, { variables: { iban: IBAN } });

    const waiting = await grevy('instance', key, '--json');
    expect(waiting.stdout).toContain('COMPLETION_KEPT');
    expect(JSON.stringify([waiting, await post('/jobs/search', {})])).not.toContain(IBAN);
    expect(await shown(key)).toEqual({});
    await grevy('resume', key);
    await expect.poll(() => shown(key)).toEqual({ iban: '(hidden)' });
  });

  it("a program's own texts are stored", { tags: 'long' }, async () => {
    const own = { visibility: '(hidden)', note: 'A pipe (hidden) has burst', '(hidden)': 1 };
    expect(await shown(await start(own))).toEqual(own);
  });

  it('the command line rejects it inside a string too', { tags: 'long' }, async () => {
    const task = await taskOf(await start({}));
    for (const command of ['create pay', 'create instance pay', `tasks complete ${task}`, 'end-job 1']) {
      const { stderr } = await grevy(...command.split(' '), '--variables', '{"note":"Refund to (hidden)"}');
      expect(stderr, command).toContain(REJECTION);
    }
  });

  it('the command line suggests --set instead', async () => {
    const key = await start({ payees: [{ name: 'Ann', city: 'Ulm', iban: IBAN }] });
    const pasted = JSON.stringify({ payees: [{ name: 'Eve', city: 'Rom', iban: '(hidden)' }] });
    for (const [selection, path] of [
      [key, 'LIST[2].FIELD'],
      [`key:${key}`, 'PATH'],
    ]) {
      const { stderr } = await grevy('set-variables', selection, '--variables', pasted);
      expect(stderr, selection).toContain(`--set '${path}=VALUE'`);
    }
    await grevy('set-variables', key, '--set', 'payees[1].name=Eve', '--set', 'payees[1].city=Rom');
    expect(await shown(key)).toEqual(JSON.parse(pasted));
  });

  it('the command line expects a row by its visible values', async () => {
    const key = await start({ payees: ['Ann', 'Bob'].map((name) => ({ name, iban: IBAN })) });
    const edit = (name: string) =>
      grevy(
        'set-variables',
        key,
        '--set',
        'payees[2].city=Rom',
        '--create',
        '--expect',
        `payees[2]:={"name":"${name}","iban":"(hidden)"}`,
      );
    expect((await edit('Ann')).stderr).toContain("'payees[2]' no longer has the expected value");
    expect(await edit('Bob')).toMatchObject({ exitCode: 0 });
    expect((await shown(key)).payees[1]).toEqual({ name: 'Bob', iban: '(hidden)', city: 'Rom' });
  });

  it('the command line expects both a row and its edited fields, as the monitor suggests', async () => {
    const key = await start({ payees: [{ name: 'Ann', iban: IBAN, sum: -5 }] });
    const edit = (name: string, sum: number) =>
      grevy(
        ...['set-variables', key, '--set', 'payees[1].iban="DE66"', '--expect', 'payees[1].iban="(hidden)"'],
        ...['--set', 'payees[1].sum:=66', '--expect', `payees[1].sum:=${sum}`],
        ...['--expect', `payees[1]:={"name":"${name}","iban":"(hidden)","sum":-5}`],
      );
    expect((await edit('Bob', -5)).stderr).toContain("'payees[1]' no longer has the expected value");
    expect((await edit('Ann', 7)).stderr).toContain("'payees[1].sum' no longer has the expected value");
    expect(await edit('Ann', -5)).toMatchObject({ exitCode: 0 });
    expect((await shown(key)).payees).toEqual([{ name: 'Ann', iban: '(hidden)', sum: 66 }]);
  });

  it('a copied string is no new variable, except for a program', { tags: 'long' }, async () => {
    const key = await start({ iban: IBAN });
    const variables = { note: 'Refund to (hidden)' };
    for (const command of ['set-variables', 'set variables']) {
      const { stderr } = await grevy(...command.split(' '), key, '--variables', JSON.stringify(variables));
      expect(stderr, command).toContain('Enter the real value');
    }
    expect(await shown(key)).toEqual({ iban: '(hidden)' });
    expect((await request('PUT', `/element-instances/${key}/variables`, { variables })).status).toBe(204);
  });

  describe('a string that repeats a masked value', () => {
    const stored = {
      email: 'Roth, Ann <ann@example.org>',
      iban: IBAN,
      mail: { to: 'Roth, Ann <ann@example.org>, wrong@example.org, bob@example.org', copy: IBAN, n: 1 },
    };
    const set = async (edited: object, before?: object) => {
      const key = await start(stored);
      const path = `/element-instances/${key}/variables`;
      if (before !== undefined) await request('PUT', path, { variables: before });
      return { key, status: (await request('PUT', path, { variables: edited })).status };
    };
    const mail = (to: string) => ({ mail: { to, copy: '(hidden)', n: 2 } });
    const UNCHANGED = '(hidden), wrong@example.org, bob@example.org';

    it('is kept if it is unchanged, also after the masked value has been corrected', async () => {
      for (const before of [undefined, { iban: 'FR7630006000011234567890189' }]) {
        const { key, status } = await set(mail(UNCHANGED), before);
        expect([status, (await shown(key)).mail]).toEqual([204, mail(UNCHANGED).mail]);
      }
    });

    it.each([mail('(hidden)'), mail('(hidden), bob@example.org'), { iban: 'DE0(hidden)' }])(
      'cannot be edited to %j',
      async (edited) => {
        expect((await set(edited)).status).toBe(400);
      },
    );
  });

  it('a search skips only the strings that are hidden', { tags: 'long' }, async () => {
    const bankAccount = { holder: 'Ann Roth', currency: 'EUR' };
    const keys = [];
    for (const currency of ['EUR', 'USD'])
      keys.push(await start({ bankAccount, transfer: { amount: 2500, currency } }));
    const found = async (term: string) => {
      const { stdout } = await grevy('instances', term);
      return keys.map((key) => stdout.includes(key));
    };

    expect(await found('var.transfer.amount>1000')).toEqual([true, true]);
    expect(await found('var.transfer.amount!=7')).toEqual([true, true]);
    for (const term of ['>A', '<Z', '!=CHF', '!=EUR'])
      expect(await found(`var.transfer.currency${term}`), term).toEqual([false, true]);
  });

  it(
    'an entry that hides by name only leaves other values alone, and other entries still work inside it',
    { tags: 'long' },
    async () => {
      const others = { invoice: 'INV-1984-07', order: { currency: 'GBP', paid: true } };
      const card = { currency: 'GBP', iban: IBAN };
      const key = await start({ person: { year: 1984 }, card, note: `To ${IBAN}`, ...others });

      expect(await shown(key)).toEqual({
        person: { year: '(hidden)' },
        card: '(hidden)',
        note: 'To (hidden)',
        ...others,
      });
      expect((await post(`/user-tasks/${await taskOf(key)}/variables/search`, {})).items).toContainEqual(
        expect.objectContaining({ name: 'order', value: JSON.stringify(others.order) }),
      );
      expect((await grevy('instances', 'contains:INV-1984')).stdout).toContain(key);
      expect((await grevy('instances', 'var.person.year>1')).stderr).toContain('is masked');
    },
  );
});

describe('without masks', () => {
  const { grevy, post, start, taskOf, shown, request } = serverWith([]);
  const variables = { iban: '(hidden)', taskContextDisplayName: 'A pipe (hidden) has burst' };

  it('the word means nothing', { tags: 'long' }, async () => {
    const key = await start(variables);
    expect(await shown(key)).toEqual(variables);
    expect((await grevy('instances', 'contains:hidden')).stdout).toContain(key);
    expect(
      JSON.stringify(await post('/grevy/inbox/search', { view: 'all', username: 'ann', groups: [] })),
    ).toContain('"caseName":"A pipe (hidden) has burst"');
    expect((await request('GET', '/grevy/health')).body.hasMasks).toBe(false);
    for (const command of ['create pay', 'create instance pay', `tasks complete ${await taskOf(key)}`]) {
      const outcome = await grevy(...command.split(' '), '--variables', JSON.stringify(variables));
      expect(outcome, command).toMatchObject({ exitCode: 0 });
    }
  });
});
