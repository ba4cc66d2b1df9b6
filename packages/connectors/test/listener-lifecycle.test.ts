// How listeners are discovered, restarted and reported, in virtual time (spec 34 §4, ADR 160).
import { once } from 'node:events';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DeployedElements } from '../src/inbound/deployed-elements.js';
import { Discovery } from '../src/inbound/discovery.js';
import { draftOf } from '../src/inbound/draft-documents.js';
import { processOf } from '../src/inbound/inbound-element.js';
import { StatusReporter } from '../src/inbound/status-reporter.js';
import { input } from '../src/input.js';
import { definitionOf, elementOf, gatewayError, inboundScene } from './inbound-mocks.js';

let advance, stop, log, rest, services, running;
beforeEach(() => void ({ advance, stop, log, rest, services, running } = inboundScene()));

describe('a listener', () => {
  const NAME = "Inbound 'paid' of the process 'order', version 1, tenant 'shop'";

  it('is restarted after growing pauses, and logs an outage once', async () => {
    const starts = [];
    const { problems, listen } = await running([elementOf(1)], {
      async listen(_, { signal }) {
        if (starts.push(performance.now()) < 4) throw new Error('Refused');
        await once(signal, 'abort');
      },
    });
    expect(problems()).toEqual(['Refused']);
    await advance(8000);
    expect([starts, problems()]).toEqual([[0, 1000, 3000, 7000], [undefined]]);
    expect(listen.mock.calls.map(([, { signal }]) => signal.aborted)).toEqual([true, true, true, false]);
    expect(log.lines).toEqual([`warn: ${NAME}: It is down. Refused`, `info: ${NAME}: It is up again.`]);
    await advance(20_000);
    expect(services.secrets.ofServer.load).toHaveBeenCalledTimes(5);
  });

  it('stays down while each attempt takes seconds to fail', async () => {
    const listen = () => new Promise((_, reject) => setTimeout(reject, 4000, new Error('No match')));
    const { problems } = await running([elementOf(1)], { listen });
    await advance(10_000);
    for (let second = 0; second < 25; second++) {
      await advance(1000);
      expect(problems()).toEqual(['No match']);
    }
  });

  it('is restarted after the shortest pause once it has run for a minute', async () => {
    const [starts, lifetimes] = [[], [1000, 61_000, 1000, 1000]];
    const listen = () =>
      new Promise((resolve) => setTimeout(resolve, lifetimes[starts.push(performance.now()) - 1]));
    await running([elementOf(1)], { listen }, { discoveryIntervalMs: 60_000 });
    await advance(67_000);
    expect(starts).toEqual([0, 2000, 64_000, 67_000]);
  });

  it('gets its properties nested and with their secrets, and its credentials stay out of events', async () => {
    const properties = {
      'a.b.code': 'camunda.secrets.A',
      'a.b.list': '=[camunda.secrets.B]',
      'a.blank': '',
      other: '=(',
      resultVariable: 'r',
    };
    const { listen } = await running([elementOf(1, properties, { kind: 'noneStart' })], {
      inputs: { a: input.json },
      credentials: ['a.b.code'],
    });
    const [inputs, { correlate }] = listen.mock.lastCall;
    await correlate(inputs);
    expect(inputs).toEqual({ a: { b: { code: 'A-4711', list: ['B-4711'] } } });
    expect(rest.post.mock.lastCall[1].variables.r).toEqual({ a: { b: { code: '***', list: ['B-4711'] } } });
  });

  const sharing = (version, properties, id = 'a') =>
    elementOf(version, { deduplicationMode: 'MANUAL', deduplicationId: 'x', ...properties }, { id });
  it.each([
    [[sharing(1, { size: '1' }), sharing(2, { size: 'x' })], [1], /number. Only older/],
    [[sharing(1, { messageTtl: 'x' }), sharing(2, { size: '2' })], [2], /^$/],
    [[sharing(1), sharing(1, { messageTtl: 'x' }, 'b')], [], /messageTtl.*'x'.$/],
    [
      [sharing(1), sharing(2, { size: 'x' }), sharing(2, { size: 'y' }, 'b')],
      [],
      /same deduplicationId as 'b'/,
    ],
  ])('takes its settings from the newest version that is valid (%#)', async (elements, sizes, problem) => {
    const { listen, problems } = await running(elements);
    expect([listen.mock.calls.map(([{ size }]) => size), problems().join()]).toEqual([
      sizes,
      expect.stringMatching(problem),
    ]);
  });

  it.each([
    [true, expect.stringContaining('Avro')],
    [false, undefined],
  ])('knows what a connector lacks only if it is built in: %s', async (isBuiltIn, problem) => {
    const type = 'io.camunda:connector-kafka-inbound:1';
    const load = async () => ({ inputs: {}, listen: (_, { signal }) => once(signal, 'abort') });
    const { problems } = await running(
      [elementOf(1, { 'avro.schema': '{}' }, { type })],
      {},
      { connectors: [{ type, isBuiltIn, load }] },
    );
    expect(problems()).toEqual([problem]);
  });

  it('that is retired claims no knowledge of a newer version, and reports nothing', async () => {
    const { listen, active } = await running([elementOf(1, {}, { kind: 'messageStart' })]);
    active.mockResolvedValue({
      elements: [],
      latest: new Map([[processOf(definitionOf(2)), definitionOf(2)]]),
    });
    await advance(2000);
    const [, { correlate, reportProblem }] = listen.mock.lastCall;
    reportProblem('Closed');
    await correlate({});
    expect([rest.post.mock.lastCall[1].inbound.latestDefinitionKey, log.lines]).toEqual(['100', []]);
  });

  it('keeps the problem that its connector reports, without the text of an event', async () => {
    const { problems, listen, runtime } = await running([elementOf(1, {}, { kind: 'noneStart' })]);
    const [, context] = listen.mock.lastCall;
    rest.post.mockRejectedValueOnce(new Error('Card 4111'));
    await context.correlate({}).catch(({ message }) => context.reportProblem(`Stuck: ${message}`));
    await advance(1000);
    expect(problems()).toEqual([expect.stringMatching(/^Stuck: The event cannot be handled\D*$/)]);
    expect(runtime.listeners[0].events).toMatchObject([{ outcome: 'FAILED' }]);
  });

  it('serves older versions while the newest has a mistake, and restarts only for that', async () => {
    const { problems, deploy, listen } = await running([elementOf(1)]);
    const states = [];
    for (const newest of [
      elementOf(2),
      elementOf(3, { messageTtl: 'x' }),
      elementOf(3, { messageTtl: 'x' }),
      elementOf(4),
    ]) {
      deploy([elementOf(1), newest]);
      await advance(2000);
      states.push([listen.mock.calls.length, ...problems()]);
    }
    const down = [2, expect.stringMatching(/messageTtl.*Only older versions are served/)];
    expect(states).toEqual([[1, undefined], down, down, [3, undefined]]);
    expect(log.lines).toEqual([expect.stringMatching(/^warn.*version 3/)]);
  });

  it.each([
    [elementOf(1, { size: 'x' }), {}, ["Expected the property 'size' to be a number."]],
    [elementOf(1, {}, { type: 'x' }), {}, ["No inbound connector has the type 'x'. There are: own."]],
    [elementOf(1, {}, { type: 'x' }), { ignoresOtherTypes: true }, []],
    [elementOf(1), { tenantIds: ['other'] }, []],
  ])('does not start in case %#', async (element, setup, expected) => {
    const { problems, listen } = await running([element], {}, setup);
    expect([problems(), listen.mock.calls]).toEqual([expected, []]);
  });

  it.each([
    [{}, {}, 0],
    [{ messageIdExpression: '=file.documentId' }, {}, 1],
    [{ resultVariable: 'r' }, { r: { file: 'stored' } }, 1],
  ])('with %j stores documents only for variables', async (properties, variables, count) => {
    const { listen } = await running([
      elementOf(2, properties, { kind: 'messageStart' }),
      elementOf(1, { activationCondition: '=false' }),
    ]);
    const storeDocuments = vi.fn(() => ({ file: 'stored' }));
    await listen.mock.lastCall[1].correlateWith({ file: draftOf({ content: 'a' }) }, { storeDocuments });
    expect([rest.post.mock.lastCall[1].variables, storeDocuments.mock.calls.length]).toEqual([
      variables,
      count,
    ]);
  });

  it('outlasts an outage of the gateway, and is retired with its counts when its process is deleted', async () => {
    const { runtime, listen, active, deploy } = await running(
      [elementOf(1, {}, { kind: 'noneStart' })],
      {},
      { ignoresOtherTypes: true },
    );
    const [, { correlate, signal, retired }] = listen.mock.lastCall;
    const state = () => [
      runtime.isReady,
      signal.aborted,
      retired.aborted,
      runtime.listeners.length,
      runtime.eventCounts,
    ];
    await Promise.all([correlate({}), correlate({})]);
    await advance(2000);
    active.mockRejectedValue(new Error('Down'));
    await advance(6000);
    expect(state()).toEqual([
      false,
      false,
      false,
      1,
      [{ type: 'own', tenantId: 'shop', processDefinitionId: 'order', outcome: 'CREATED', count: 2 }],
    ]);
    deploy([]);
    await advance(2000);
    expect(state()).toEqual([true, true, true, 0, []]);
    expect(log.lines).toEqual([expect.stringMatching(/^warn.*keep trying. Down/)]);
  });

  it('gets the timeout to close, and is in the last report', async () => {
    const { runtime, listen } = await running(
      [elementOf(1)],
      { listen: () => new Promise(() => undefined) },
      { tenantIds: ['shop'] },
    );
    stop.abort();
    const stoppedAt = runtime.stop(500).then(() => performance.now());
    await advance(1000);
    expect([
      await stoppedAt,
      runtime.isReady,
      runtime.listeners,
      listen.mock.lastCall[1].signal.aborted,
    ]).toEqual([500, false, [], true]);
    expect(rest.post.mock.lastCall[1]).toEqual({
      runtimeId: expect.any(String),
      host: expect.any(String),
      tenantIds: ['shop'],
      isStopping: true,
      listeners: [
        {
          type: 'own',
          tenantId: 'shop',
          processDefinitionId: 'order',
          elements: [{ elementId: 'paid', version: 1 }],
          events: [],
        },
      ],
    });
  });

  it('is not needed for readiness where only outbound connectors run', async () => {
    const { runtime, active } = await running([], {}, { connectors: [] });
    expect([runtime.isReady, active.mock.calls]).toEqual([true, []]);
  });

  it('needs a valid public URL', async () => {
    await expect(running([], {}, { webhookPublicUrl: 'hooks.test' })).rejects.toThrow('public URL');
  });
});

it.each([
  [undefined, 11, [0, 2, 6, 10, 11], true, 0],
  ['UNAVAILABLE', 5, [0, 2, 4], false, 0],
  ['PERMISSION_DENIED', 121, [0, 60, 120], true, 1],
])(
  'with the rejection %s, the state is reported within %i s at %j',
  async (code, duration, expected, reachesGateway, warnings) => {
    const seconds = [];
    rest.post = async () => {
      seconds.push(performance.now() / 1000);
      if (code) throw gatewayError(code);
    };
    const reporter = new StatusReporter(services, {
      checkIntervalMs: 2000,
      listeners: () => (performance.now() > 0 ? ['changed'] : []),
    });
    reporter.start();
    await advance(duration * 1000);
    stop.abort();
    await reporter.stop();
    expect([seconds, reporter.reachesGateway, log.lines.length]).toEqual([
      expected,
      reachesGateway,
      warnings,
    ]);
  },
);

it.each([
  ['reads the new version at once', '200', undefined, ['200', 2, 0]],
  ['gives up if it stays unknown', 'never', undefined, ['UNAVAILABLE', 8, 3150]],
  ['is left to the successor of a retired listener', '200', AbortSignal.abort(), ['UNAVAILABLE', 1, 0]],
])('an outdated event %s', async (_, needed, retired, expected) => {
  let version = 0;
  const discovery = new Discovery(
    services,
    { active: () => ({ latest: new Map([[processOf(definitionOf(1)), definitionOf(++version)]]) }) },
    60_000,
  );
  void discovery.run(() => undefined);
  await advance(0);
  const result = discovery
    .withLatestVersions((keyOf) => {
      if (keyOf(definitionOf(1)) !== needed)
        throw gatewayError('FAILED_PRECONDITION', errorMessageOf('OUTDATED_INBOUND_EVENT'));
      return needed;
    }, retired)
    .catch(({ code }) => code)
    .then((outcome) => [outcome, version, performance.now()]);
  await advance(10_000);
  expect(await result).toEqual(expected);
});

describe('the deployed elements', () => {
  const inbound =
    '<extensionElements><z:properties><z:property name="inbound.type" value="own"/></z:properties></extensionElements>';
  const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0"><process id="order"><startEvent id="start">${inbound}</startEvent><subProcess id="s"><startEvent id="wait">${inbound}</startEvent></subProcess></process></definitions>`;

  it('include the catch events of versions with instances, whose models are read once', async () => {
    const counts = [
      [0, 0],
      [1, 0],
      [0, 1],
      [0, 0],
      [0, 1],
      [1, 1],
    ];
    const statistics = vi.fn(() =>
      counts.map(([faulty, sound], at) => ({
        ...definitionOf(at + 1),
        activeInstancesWithIncidentCount: faulty,
        activeInstancesWithoutIncidentCount: sound,
      })),
    );
    rest.search = (path, { filter }) => {
      if (path.endsWith('by-version')) return statistics();
      if (path.endsWith('subscriptions')) return [definitionOf(4)];
      return [definitionOf(filter.isLatestVersion ? 6 : filter.processDefinitionKey / 100)];
    };
    const reads = [];
    rest.send = ({ path }) => {
      if (path.includes('500')) throw gatewayError('NOT_FOUND');
      return reads.push(path) && { body: MODEL };
    };
    const deployed = new DeployedElements(rest);
    for (let round = 0; round < 11; round++) {
      const { elements, latest } = await deployed.active();
      expect(elements.map(({ id, definition }) => id + definition.version).sort()).toEqual([
        'start6',
        'wait2',
        'wait3',
        'wait4',
        'wait6',
      ]);
      expect([...latest.values()]).toEqual([definitionOf(6)]);
    }
    expect([reads.length, statistics.mock.calls.length]).toEqual([4, 2]);
  });

  it('are read anew after a failure, and without a latest version whose model is missing', async () => {
    rest.search = (path) => (path.endsWith('/search') ? [definitionOf(1)] : []);
    rest.send = vi
      .fn()
      .mockResolvedValueOnce({ body: MODEL })
      .mockRejectedValueOnce(gatewayError('UNAVAILABLE'))
      .mockRejectedValue(gatewayError('NOT_FOUND'));
    const deployed = new DeployedElements(rest);
    await deployed.active();
    vi.spyOn(rest, 'search').mockReturnValueOnce([definitionOf(2)]);
    await expect(deployed.active()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    expect(await deployed.active()).toEqual({ elements: [], latest: new Map() });
  });

  it.each([
    [[5, 4, 3, 2, 1], { key: 300n, isExact: true }],
    [[5, 4, 2, 1], { key: 400n, isExact: false }],
  ])('are dated among the versions %j, of which 2 lacks them', async (versions, seniority) => {
    rest.search = () => versions.map((version) => definitionOf(version));
    rest.send = ({ path }) => ({ body: path.includes('200') ? '' : MODEL });
    expect(await new DeployedElements(rest).seniorityOf(definitionOf(4), ({ id }) => id === 'wait')).toEqual(
      seniority,
    );
  });
});
