// Starting an ended instance again, as a client of the REST API sees it on two partitions (spec 30 §7.6). The simulator's
// restarted-twins.system.test.ts checks the law on random models.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { auditWordsOf } from '@grevy/api/audit-words';
import { sentenceOf } from '@grevy/api/instance-events';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, caller, EVERY_PERMISSION, onAll, startAuthorizedApi } from './access/authorized-api.js';

const EVENTUALLY = { timeout: 20_000, interval: 10 };
const person = (name: string) => caller(name, onAll(EVERY_PERMISSION, ['*']));
const CARD = '4111-2222-3333-4444';

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;
beforeAll(async () => {
  server = await startAuthorizedApi({ maskedVariables: ['card'] });
});
afterAll(() => server.stop());

const get = async (path: string) => (await send(server, 'GET', path, { headers: ADMIN })).body;
const post = (path: string, body?: object, headers = ADMIN) => send(server, 'POST', path, { body, headers });
const search = async (path: string, filter: object) => (await post(`${path}/search`, { filter })).body.items;
const restart = (key: string, body = {}, headers = ADMIN) =>
  post(`/grevy/process-instances/${key}/restart`, body, headers);
const preview = async (key: string, body = {}) =>
  (await post(`/grevy/process-instances/${key}/restart-dry-run`, body)).body;
const kindsOf = (notes: { kind: string }[]) => notes.map(({ kind }) => kind).sort();
const refusalsOf = async (key: string, body = {}) => kindsOf((await preview(key, body)).refusals);
const stateIs = (key: string, state: string) =>
  expect.poll(async () => (await get(`/process-instances/${key}`)).state, EVENTUALLY).toBe(state);

async function first(path: string, filter: object) {
  let items;
  await expect.poll(async () => (items = await search(path, filter)).length, EVENTUALLY).toBeGreaterThan(0);
  return items[0];
}

async function deploy(model: string): Promise<string> {
  const response = await (await deployed(server, modelToXml(model), 'model.bpmn', ADMIN)).json();
  expect(response.deployments, response.detail).toBeDefined();
  return response.deployments[0].processDefinition.processDefinitionKey;
}

/** A process whose steps follow each other. */
const chain = (id: string, ...steps: string[]) =>
  [
    `process ${id}`,
    's0: startEvent',
    ...steps.flatMap((step, n) => [`s${n + 1}: ${step}`, `f${n}: s${n} -> s${n + 1}`]),
  ].join('\n');

async function start(model: string, request = {}, headers = ADMIN): Promise<string> {
  const processDefinitionKey = await deploy(model);
  return (await post('/process-instances', { processDefinitionKey, ...request }, headers)).body
    .processInstanceKey;
}

async function activate(type: string) {
  const request = { type, timeout: 60_000, maxJobsToActivate: 1, requestTimeout: 10_000 };
  return (await post('/jobs/activation', request)).body.jobs[0];
}

const work = async (type: string, variables = {}) =>
  post(`/jobs/${(await activate(type)).jobKey}/completion`, { variables });

async function cancel(key: string): Promise<string> {
  await post(`/process-instances/${key}/cancellation`);
  await stateIs(key, 'TERMINATED');
  return key;
}

async function restarted(key: string, body = {}): Promise<string> {
  const { status, body: result } = await restart(key, body);
  expect(status, result.detail).toBe(200);
  return result.processInstanceKey;
}

async function edit(key: string, ...edits: object[]) {
  const { status, body } = await post(`/grevy/element-instances/${key}/variable-edits`, { edits });
  expect(status, body.detail).toBe(200);
}

const unset = (path: string) => ({ path, unset: true });

const forked = (id: string) => `process ${id}
  start: startEvent
  fork: parallelGateway
  pack: serviceTask type=${id}-pack
  pay: serviceTask type=${id}-pay in.attempt="=uuid()"
  late: boundaryEvent attachedTo=pay timeDuration=P1D
  join: parallelGateway
  ship: serviceTask type=${id}-ship
  f1: start -> fork
  f2: fork -> pack
  f3: fork -> pay
  f4: pack -> join
  f5: pay -> join
  f6: join -> ship`;

describe('a restart where the instance stood', () => {
  it(
    'keeps inputs, tokens, labels and requester, links both instances, and is audited',
    { tags: 'long' },
    async () => {
      const labels = { businessId: 'A-1', tags: ['rush'] };
      const source = await start(forked('order'), { ...labels, variables: { total: 1 } }, person('rita'));
      await work('order-pack', { total: 2 });
      const before = await activate('order-pay');
      await first('/process-instances', { processDefinitionId: 'order' });
      await post('/process-instances/cancellation', { filter: { processDefinitionId: 'order' } });
      await stateIs(source, 'TERMINATED');

      const shown = await preview(source);
      expect(shown).toMatchObject({
        from: 'CANCELLATION',
        elementIds: ['join', 'pay'],
        refusals: [],
        restartedAs: null,
      });
      expect(kindsOf(shown.differences)).toEqual(['JOB_ACTIVATED', 'TIMER']);
      expect(await search('/process-instances', { processDefinitionId: 'order' })).toHaveLength(1);
      const key = (await restart(source, {}, person('olga'))).body.processInstanceKey;

      const job = await activate('order-pay');
      expect(job).toMatchObject({ processInstanceKey: key, variables: before.variables });
      await post(`/jobs/${job.jobKey}/completion`);
      await work('order-ship');
      await stateIs(key, 'COMPLETED');
      expect(await get(`/process-instances/${key}`)).toMatchObject(labels);
      expect(await get(`/grevy/process-instances/${key}/steps`)).toMatchObject({ startedBy: 'rita' });
      expect(await get(`/grevy/process-instances/${key}/restart`)).toEqual({
        restartedFrom: source,
        restartedAs: null,
      });
      expect(await get(`/grevy/process-instances/${source}/restart`)).toEqual({
        restartedFrom: null,
        restartedAs: key,
      });
      expect(await search('/audit-logs', { actorId: 'olga', processDefinitionId: 'order' })).toMatchObject([
        {
          operationType: 'CREATE',
          entityKey: key,
          result: 'SUCCESS',
          entityDescription: `Restart of ${source} where it stood`,
        },
      ]);

      await restarted(key, { from: 'BEGINNING' });
      expect((await activate('order-pack')).variables).toEqual({ total: 1 });
    },
  );

  it(
    'derives the tokens of a cancellation that an older release has projected',
    { tags: 'long' },
    async () => {
      const source = await start(forked('older'));
      await work('older-pack');
      await cancel(source);
      const asOlder = (readModel) => async (name, query, access) => {
        const result = await readModel.ask(name, query, access);
        if (name !== 'restart-source') return result;
        const elements = result[0].elements.map((each) => ({
          ...each,
          sequenceFlowIds: null,
          wasTerminating: null,
        }));
        return [{ ...result[0], elements }];
      };
      const gateway = await server.startOtherGateway({
        replace: ({ readModel }) => ({
          readModel: new Proxy(readModel, {
            get: (own, name) => (name === 'ask' ? asOlder(own) : (own[name]?.bind?.(own) ?? own[name])),
          }),
        }),
      });

      const { body } = await send(gateway, 'POST', `/grevy/process-instances/${source}/restart`, {
        headers: ADMIN,
      });

      await work('older-pay');
      await work('older-ship');
      await stateIs(body.processInstanceKey, 'COMPLETED');
    },
  );

  it(
    'keeps the assignee, who has completed a task, and the correlation key of a subscription',
    { tags: 'long' },
    async () => {
      const model = chain(
        'claim',
        'userTask native=true',
        'userTask native=true',
        `serviceTask type=claim in.by='=completed by("s1")'`,
      );
      const source = await start(
        `${model}\n b: boundaryEvent attachedTo=s2 cancelActivity=false onMessage=note correlationKey="=ref"`,
        {
          variables: { ref: 'old' },
        },
      );
      const taskOf = async (processInstanceKey: string, elementId: string) =>
        first('/user-tasks', { processInstanceKey, elementId });
      await post(`/user-tasks/${(await taskOf(source, 's1')).userTaskKey}/completion`, {}, person('ann'));
      await post(`/user-tasks/${(await taskOf(source, 's2')).userTaskKey}/assignment`, { assignee: 'bob' });
      await send(server, 'PUT', `/element-instances/${source}/variables`, {
        body: { variables: { ref: 'new' } },
        headers: ADMIN,
      });

      const key = await restarted(await cancel(source));

      const task = await first('/user-tasks', { processInstanceKey: key, assignee: 'bob' });
      expect(await first('/message-subscriptions', { processInstanceKey: key })).toMatchObject({
        correlationKey: 'old',
      });
      await post(`/user-tasks/${task.userTaskKey}/completion`);
      expect((await activate('claim')).variables).toEqual({ ref: 'new', by: 'ann' });
    },
  );

  it('runs a call that was under way again only if the operator names it', { tags: 'long' }, async () => {
    await deploy(chain('called', 'serviceTask type=called-1', 'serviceTask type=called-2'));
    const source = await start(chain('calling', 'callActivity calls=called'));
    await work('called-1');
    await cancel(source);
    const child = await first('/process-instances', { parentProcessInstanceKey: source });

    expect(await refusalsOf(child.processInstanceKey)).toEqual(['CALLED_INSTANCE']);
    expect(await restart(source)).toMatchObject({
      status: 409,
      body: { detail: expect.stringMatching(/'s1' was under way.*rerunElementIds/) },
    });
    expect(kindsOf((await restart(source, { rerunElementIds: ['s1'] })).body.differences)).toEqual([
      'STEP_RERUN',
    ]);
    expect(await activate('called-1')).toBeDefined();
  });

  it(
    'takes the variables from before the cancel listeners, and lists a suspension and a migration',
    { tags: 'long' },
    async () => {
      const model = (type: string) => chain('moved listeners=cancel:tidy', `serviceTask type=${type}`);
      const source = await start(model('moved-1'), { variables: { status: 'open' } });
      const targetProcessDefinitionKey = await deploy(model('moved-2'));
      const migrate = async () =>
        (await post(`/grevy/process-instances/${source}/migration`, { targetProcessDefinitionKey })).status;
      await expect.poll(migrate, EVENTUALLY).toBeLessThan(300);
      await post(`/process-instances/${source}/suspension`);
      await post(`/process-instances/${source}/cancellation`);
      expect(await refusalsOf(source)).toEqual(['RUNNING']);
      await work('tidy', { status: 'canceled' });

      expect(kindsOf((await restart(source)).body.differences)).toEqual([
        'LISTENER_RAN',
        'MIGRATED',
        'SUSPENDED',
      ]);
      expect((await activate('moved-2')).variables).toEqual({ status: 'open' });
    },
  );
});

describe('the work of a restarted instance', { tags: 'long' }, () => {
  const saga = (
    id: string,
    last = 'wait',
  ) => `${chain(id, `serviceTask type=${id}-pay`, `serviceTask type=${id}-${last}`, 'intermediateThrowEvent compensate=*')}
    b: boundaryEvent attachedTo=s1 compensatedBy=refund
    refund: serviceTask type=${id}-refund forCompensation=true`;

  it('includes the compensation of an earlier step, also after a second restart', async () => {
    const source = await start(saga('saga'));
    await work('saga-pay');
    const key = await restarted(await cancel(await restarted(await cancel(source))));
    await work('saga-wait');

    expect(await activate('saga-refund')).toMatchObject({ processInstanceKey: key });
  });

  it('loses a compensation after a migration only if the operator accepts that', async () => {
    const source = await start(saga('moving'));
    await work('moving-pay');
    const targetProcessDefinitionKey = await deploy(saga('moving', 'other'));
    const migrate = async () =>
      (await post(`/grevy/process-instances/${source}/migration`, { targetProcessDefinitionKey })).status;
    await expect.poll(migrate, EVENTUALLY).toBeLessThan(300);

    expect((await restart(await cancel(source))).body.detail).toMatch(
      /'s1' was completed.*"acceptLostCompensation": true/,
    );
    const key = await restarted(source, { acceptLostCompensation: true });
    await first('/jobs', { processInstanceKey: key });
    expect((await get(`/grevy/process-instances/${key}/events`)).items[0].text).toContain(
      'will not be compensated',
    );
  });

  it('has no second job for a step whose output has failed before each of two restarts', async () => {
    const source = await start(chain('twice', 'serviceTask type=twice out.a="=assert(a, a != null)"'));
    await work('twice');
    const key = await restarted(await cancel(await restarted(await cancel(source))));

    await first('/incidents', { processInstanceKey: key });
    expect(await search('/jobs', { type: 'twice' })).toHaveLength(1);
  });

  it('is not started again after its successor was erased, and an erasure names the whole chain', async () => {
    const source = await cancel(await start(chain('linked', 'serviceTask type=linked')));
    const second = await cancel(await restarted(source));
    const third = await restarted(second);
    const erase = async (key: string) => (await post(`/grevy/process-instances/${key}/erasure`)).body.linked;

    expect(await erase(second)).toEqual(
      expect.arrayContaining([
        { processInstanceKey: source, isRunning: false },
        { processInstanceKey: third, isRunning: true },
      ]),
    );
    expect(await preview(source)).toMatchObject({ restartedAs: second });
    expect(await erase(source)).toEqual([{ processInstanceKey: third, isRunning: true }]);
  });
});

describe('a restart after corrections', () => {
  const FIRST = { id: 7, total: 100, coupon: 'C1', note: 'old' };

  async function corrected(id: string): Promise<string> {
    const model = chain(id, `serviceTask type=${id}-1`, `serviceTask type=${id}-2 in.a="=1" in.b="=2"`);
    const source = await start(model, { variables: FIRST }, person('rita'));
    await work(`${id}-1`, { risk: 'low' });
    await edit(source, { path: 'total', value: 300 }, unset('coupon'), unset('note'));
    await edit(source, { path: 'note', value: 'new' });
    const { elementInstanceKey } = await first('/jobs', { processInstanceKey: source, elementId: 's2' });
    await edit(elementInstanceKey, { ...unset('a'), scopeKey: elementInstanceKey });
    return cancel(source);
  }

  it(
    'brings no removed variable back, in a chain too, except from the beginning',
    { tags: 'long' },
    async () => {
      const last = { id: 7, note: 'new', risk: 'low', b: 2 };
      const second = await restarted(await corrected('removed'));
      expect((await activate('removed-2')).variables).toEqual({ ...last, total: 300 });

      await edit(second, unset('total'));
      const third = await restarted(await cancel(second));
      expect((await activate('removed-2')).variables).toEqual(last);

      await restarted(await cancel(third), { from: 'BEGINNING' });
      expect((await activate('removed-1')).variables).toEqual(FIRST);
    },
  );

  it('has a start event with the values that it continues with', { tags: 'long' }, async () => {
    const source = await corrected('told');
    const key = (await restart(source, {}, person('olga'))).body.processInstanceKey;
    await first('/jobs', { processInstanceKey: key });
    const eventsOf = async (instance: string, allSteps = false) =>
      (await get(`/grevy/process-instances/${instance}/events?allSteps=${allSteps}`)).items.map((event) => [
        sentenceOf(event).join(''),
        ...event.variables.map(({ name, value }) => `${name}=${value}`).sort(),
      ]);

    const entry = await first('/audit-logs', { processInstanceKey: key, operationType: 'CREATE' });
    expect(auditWordsOf(entry).change).toBe(`Restart process instance ${key}`);
    const sentence = `olga restarted told v1 at s2, in place of the instance ${source}`;
    const values = ['id=7', 'note="new"', 'risk="low"', 'total=300'];
    expect(await eventsOf(key)).toEqual([[sentence, ...values]]);
    expect(await eventsOf(key, true)).toEqual([
      [
        'Variables were set in told',
        'coupon="C1"',
        expect.stringMatching(/^coupon=/),
        'note="old"',
        'total=100',
      ],
      [sentence, 'b=2', ...values],
    ]);

    const again = (await restart(await cancel(key), { from: 'BEGINNING' }, person('olga'))).body
      .processInstanceKey;
    await first('/jobs', { processInstanceKey: again });
    expect(await eventsOf(again)).toEqual([
      [
        `olga restarted told v1 from the beginning, in place of the instance ${key}`,
        ...['coupon="C1"', 'id=7', 'note="old"', 'total=100'],
      ],
    ]);
  });
});

describe('a restart from the beginning', () => {
  it('is the only one for an instance that a terminate event has ended, and has the first variables', async () => {
    const source = await start(chain('short', 'serviceTask type=short', 'endEvent terminate=true'), {
      variables: { n: 1 },
    });
    await work('short', { n: 2, more: true });

    expect(await refusalsOf(source)).toEqual(['NOT_CANCELED']);
    expect((await restart(source)).body.detail).toContain('Accept that with "from": "BEGINNING"');
    expect(kindsOf((await restart(source, { from: 'BEGINNING' })).body.differences)).toEqual([
      'STEPS_REPEATED',
      'VARIABLES_RESET',
    ]);
    expect((await activate('short')).variables).toEqual({ n: 1 });
  });

  it(
    'begins at the message start event, unless another instance has taken the correlation key',
    { tags: 'long' },
    async () => {
      await deploy(
        chain('posted', 'serviceTask type=posted').replace(
          'startEvent',
          'startEvent onMessage=posted out.got="=sent"',
        ),
      );
      const publish = async () => {
        const message = { name: 'posted', correlationKey: 'k', variables: { sent: 7 } };
        await expect
          .poll(async () => (await post('/messages/correlation', message)).status, EVENTUALLY)
          .toBe(200);
        return (await activate('posted')).processInstanceKey;
      };
      const source = await cancel(await publish());
      const successor = await publish();

      expect(await refusalsOf(source)).toEqual(['CORRELATION_KEY_TAKEN']);
      await cancel(successor);
      await restart(source, { from: 'BEGINNING' });
      expect((await post('/messages/correlation', { name: 'posted', correlationKey: 'k' })).status).toBe(404);
      expect((await activate('posted')).variables).toEqual({ got: 7 });
    },
  );

  it.each([
    ['START_INSTRUCTIONS', { startInstructions: [{ elementId: 's1' }] }],
    [
      'START_INSTRUCTIONS',
      { runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId: 's2' }] },
    ],
    ['INCOMPLETE_HISTORY', { variables: { text: 'x'.repeat(10_000) } }],
  ])('is refused with %s if the start cannot be repeated', async (kind, request) => {
    const model = chain('unknown', 'serviceTask type=unknown', 'serviceTask type=never');
    // The history keeps the whole of a large value that a person with a name has submitted.
    const source = await start(model, request, person(''));
    await work('unknown', { text: 'short' });

    expect(await refusalsOf(await cancel(source), { from: 'BEGINNING' })).toEqual([kind]);
  });
});

describe('a repeated restart', () => {
  it(
    'starts nothing twice, from several operators and gateways at once or from another point',
    { tags: 'long' },
    async () => {
      const source = await cancel(await start(chain('once', 'serviceTask type=once')));
      const other = await server.startOtherGateway();
      const path = `/grevy/process-instances/${source}/restart`;

      const replies = await Promise.all(
        [server, other, server, other].map((gateway, n) =>
          send(gateway, 'POST', path, { headers: person(`operator${n}`) }),
        ),
      );

      const key = replies[0].body.processInstanceKey;
      expect(replies.map(({ body }) => body.processInstanceKey)).toEqual([key, key, key, key]);
      expect(replies.filter(({ body }) => !body.isRepeated)).toHaveLength(1);
      expect((await restart(source)).body).toMatchObject({ processInstanceKey: key, isRepeated: true });
      expect(await restart(source, { from: 'BEGINNING' })).toMatchObject({
        status: 409,
        body: { detail: expect.stringContaining(key) },
      });
      expect(await search('/process-instances', { processDefinitionId: 'once' })).toHaveLength(2);
    },
  );
});

describe('the guards of a restart', () => {
  it('need the permissions to read the source and to start its process', { tags: 'long' }, async () => {
    const source = await cancel(await start(chain('guarded', 'serviceTask type=guarded')));
    const needed = ['READ_PROCESS_INSTANCE', 'CREATE_PROCESS_INSTANCE'].map(
      (name) => `PROCESS_DEFINITION.${name}`,
    );
    const statusWith = async (permissions: string[], action: string) =>
      (
        await post(
          `/grevy/process-instances/${source}/${action}`,
          {},
          caller('olga', onAll(permissions, ['guarded'])),
        )
      ).status;

    for (const action of ['restart-dry-run', 'restart']) {
      for (const only of needed) expect(await statusWith([only], action)).toBe(403);
      expect(await statusWith(needed, action)).toBe(200);
    }
  });

  it(
    'copy a masked value, and hide its copies although the new instance has never had their original',
    { tags: 'long' },
    async () => {
      const model = chain(
        'secret',
        'serviceTask type=secret-1 out.note="=card"',
        'serviceTask type=secret-2',
        'serviceTask type=never',
      );
      const source = await start(model, { variables: { payer: { card: 'first-1234-5678' } } });
      await work('secret-1', { card: CARD });
      await cancel(source);

      const replies = [await preview(source), (await restart(source)).body];
      const again = await restarted(await cancel(replies[1].processInstanceKey));
      await post(`/grevy/process-instances/${source}/erasure`);
      await first('/variables', { processInstanceKey: again, name: 'note' });

      for (const processInstanceKey of [replies[1].processInstanceKey, again]) {
        replies.push(
          await search('/variables', { processInstanceKey }),
          await get(`/grevy/process-instances/${processInstanceKey}/events`),
        );
      }
      expect(JSON.stringify(replies)).not.toMatch(/4111|first-1234/);
      const unmasked = await server.startOtherGateway({ maskedVariables: [] });
      const body = { filter: { processInstanceKey: again, name: 'note' } };
      expect(
        (await send(unmasked, 'POST', '/variables/search', { body, headers: ADMIN })).body.items[0].value,
      ).toBe(`"${CARD}"`);
    },
  );

  it(
    'refuse a missing document, and keep a present one when the source is erased',
    { tags: 'long' },
    async () => {
      const upload = async () => {
        const body = new FormData();
        body.append('file', new Blob(['receipt']), 'receipt.txt');
        return (
          await fetch(`http://${server.restAddress}/v2/documents`, { method: 'POST', body, headers: ADMIN })
        ).json();
      };
      const [kept, gone] = [await upload(), await upload()];
      const model = chain('filed', 'serviceTask type=filed');
      const [source, lacking] = [
        await start(model, { variables: { kept } }),
        await start(model, { variables: { gone } }),
      ];
      const corrected = await start(model, { variables: { gone } });
      await edit(corrected, unset('gone'));
      await send(server, 'DELETE', `/documents/${gone.documentId}`, { headers: ADMIN });

      expect(await refusalsOf(await cancel(lacking))).toEqual(['MISSING_DOCUMENT']);
      expect(await refusalsOf(await cancel(corrected))).toEqual([]);
      await restarted(await cancel(source));
      expect((await post(`/grevy/process-instances/${source}/erasure`)).body.erased).toMatchObject({
        cases: 1,
        documents: 0,
      });
      expect(await get(`/documents/${kept.documentId}?contentHash=${kept.contentHash}`)).toBe('receipt');
    },
  );

  it('refuse a deleted version', async () => {
    const source = await cancel(await start(chain('deleted', 'serviceTask type=deleted')));
    await post(`/resources/${(await get(`/process-instances/${source}`)).processDefinitionKey}/deletion`);

    await expect.poll(() => refusalsOf(source), EVENTUALLY).toEqual(['VERSION_DELETED']);
  });

  it('refuse variables that one command cannot carry', { tags: 'long' }, async () => {
    const source = await start(chain('large', 'serviceTask type=large'));
    for (let n = 0; n < 5; n++) {
      const body = { variables: { [`part${n}`]: String(n).repeat(1_000_000) } };
      await send(server, 'PUT', `/element-instances/${source}/variables`, { body, headers: ADMIN });
    }

    expect(await refusalsOf(await cancel(source))).toEqual(['TOO_LARGE']);
    expect((await restart(source)).status).toBe(409);
  });
});

describe('a start with instructions at an open branch and at its join', () => {
  tableTest([
    ['parallel', ['pay', 'join']],
    ['parallel', ['join', 'pay']],
    ['inclusive', ['join', 'pay']],
  ])('lets the %s join wait with %j', async (kind, ids) => {
    const id = `${kind}-${ids[0]}`;
    const model = forked(id).replace('join: parallel', `join: ${kind}`);
    const key = await start(model, { startInstructions: ids.map((elementId) => ({ elementId })) });
    const payment = await activate(`${id}-pay`);
    await first('/jobs', { processInstanceKey: key });

    expect(await search('/jobs', { processInstanceKey: key })).toHaveLength(1);
    await post(`/jobs/${payment.jobKey}/completion`);
    await work(`${id}-ship`);
    await stateIs(key, 'COMPLETED');
  });
});
