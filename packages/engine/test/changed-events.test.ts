// A migration reports the events that keep what the target has changed, and resubscribes them on request (spec 30 §8.6).
import { describe, expect, it } from 'vitest';
import { NO_KEY } from '@grevy/protocol';
import { MigrationScene } from './support/migration-scene.js';

const HOUR_MS = 3_600_000;
const message = (name: string, key = 'id') => `onMessage="${name}" correlationKey="=${key}"`;

/** The places at which the event `e` can wait. `caught` follows it. */
const PLACES = {
  'a boundary event': (event: string) => `work: serviceTask type=work
    e: boundaryEvent attachedTo=work ${event}
    caught: serviceTask type=caught
    f1: start -> work
    f2: e -> caught`,
  'a catch event': (event: string) => `e: intermediateCatchEvent ${event}
    caught: serviceTask type=caught
    f1: start -> e
    f2: e -> caught`,
  'an event behind a gateway': (event: string) => `gate: eventBasedGateway
    e: intermediateCatchEvent ${event}
    never: intermediateCatchEvent signal=never
    caught: serviceTask type=caught
    f1: start -> gate
    f2: gate -> e
    f3: gate -> never
    f4: e -> caught`,
  'an event sub-process': (event: string) => `work: serviceTask type=work
    handler: subProcess triggeredByEvent=true {
      e: startEvent ${event}
      caught: serviceTask type=caught
      f2: e -> caught
    }
    f1: start -> work`,
};

function broadcast({ cluster }: MigrationScene, signalName: string): void {
  cluster.partition(1).send('SIGNAL', 'BROADCAST', NO_KEY, { signalName });
  cluster.deliver();
}

function setLevel({ cluster }: MigrationScene, scopeKey: number, level: number): void {
  const variables = JSON.stringify({ level });
  cluster.partition(1).send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, { scopeKey, variables });
}

/** `happen(scene, key, 0)` makes the old event happen, and 1 the new one. */
const CHANGES = [
  {
    change: { property: 'MESSAGE_NAME', kept: 'payed', target: 'paid' },
    events: [message('payed'), message('paid')],
    happen: (scene, _key, index) => scene.publish(['payed', 'paid'][index], 'k'),
  },
  {
    change: { property: 'SIGNAL_NAME', kept: 'halt', target: 'stop' },
    events: ['signal=halt', 'signal=stop'],
    happen: (scene, _key, index) => broadcast(scene, ['halt', 'stop'][index]),
  },
  {
    change: { property: 'TIMER', kept: 'timeDuration PT1H', target: 'timeDuration PT2H' },
    events: ['timeDuration=PT1H', 'timeDuration=PT2H'],
    happen: (scene) => scene.cluster.advance(HOUR_MS),
  },
  {
    change: { property: 'CONDITION', kept: '=level = 1', target: '=level = 2' },
    events: ['condition="=level = 1"', 'condition="=level = 2"'],
    happen: (scene, key, index) => setLevel(scene, key, index + 1),
  },
];

function between(source: string, target: string, partitionCount = 1) {
  const scene = new MigrationScene(partitionCount);
  const deploy = (body: string) => scene.deploy(`process p\nstart: startEvent\n${body}`);
  deploy(source);
  const key = scene.create('p', { id: 'k', sameId: 'k', otherId: 'x', name: 'payed', level: 0 });
  deploy(target);
  const migrate = (fields: object = {}, intent?: string) => {
    const { record, reason } = scene.migrate(key, 'p', { reportsKeptProperties: true, ...fields }, intent);
    return (
      reason ??
      record.value.keptProperties.map(({ elementId, property, kept, target }) => ({
        elementId,
        property,
        kept,
        target,
      }))
    );
  };
  return { scene, key, migrate, deploy };
}

describe.each(Object.entries(PLACES))('%s', (_, place) => {
  it.each(CHANGES)('reports and keeps its $change.property', ({ change, events, happen }) => {
    const { scene, key, migrate } = between(place(events[0]), place(events[1]));

    expect(migrate({}, 'CHECK')).toEqual([{ elementId: 'e', ...change }]);
    expect(migrate()).toEqual([{ elementId: 'e', ...change }]);

    happen(scene, key, 0);
    expect(scene.active('caught')).toHaveLength(1);
  });

  it.each(CHANGES)('takes the new $change.property on request', ({ events, happen }) => {
    const { scene, key, migrate } = between(place(events[0]), place(events[1]));

    expect(migrate({ resubscribedIds: ['e'] })).toEqual([]);

    happen(scene, key, 0);
    expect(scene.active('caught')).toEqual([]);
    happen(scene, key, 1);
    expect(scene.active('caught')).toHaveLength(1);
  });
});

const waiting = PLACES['a catch event'];

it.each(CHANGES)('a $change.property that was kept can be resubscribed later', ({ events, happen }) => {
  const { scene, key, migrate } = between(waiting(events[0]), waiting(events[1]));
  migrate();

  migrate({ resubscribedIds: ['e'] });

  happen(scene, key, 0);
  expect(scene.active('caught')).toEqual([]);
  happen(scene, key, 1);
  expect(scene.active('caught')).toHaveLength(1);
});

it.each(CHANGES)(
  'an equal $change.property is not reported, and survives a resubscription',
  ({ events, happen }) => {
    const { scene, key, migrate } = between(waiting(events[0]), `${waiting(events[0])}\nother: task`);

    expect(migrate()).toEqual([]);
    expect(migrate({ resubscribedIds: ['e'] })).toEqual([]);

    happen(scene, key, 0);
    expect(scene.active('caught')).toHaveLength(1);
  },
);

it('reports a name again that an earlier migration has kept', () => {
  const { migrate, deploy } = between(waiting(message('payed')), waiting(message('paid')));
  migrate();
  deploy(`${waiting(message('paid'))}\nother: task`);

  expect(migrate()).toMatchObject([{ kept: 'payed', target: 'paid' }]);
});

it('a resubscribed receive task gets a message that is buffered on another partition', () => {
  const receiving = (name: string) =>
    `e: receiveTask message=${name} correlationKey="=id"\ncaught: serviceTask type=caught\nf1: start -> e\nf2: e -> caught`;
  const { scene, migrate } = between(receiving('payed'), receiving('paid'), 3);
  scene.publish('paid', 'k', 'ttl=60000');

  migrate({ resubscribedIds: ['e'] });

  expect(scene.active('caught')).toHaveLength(1);
});

it('compares changed expressions by their results, and reports them without those', () => {
  const changesTo = (event: string) => between(waiting(message('=name')), waiting(event)).migrate();

  expect(changesTo(message('payed', 'sameId'))).toEqual([]);
  expect(changesTo(message('=otherId'))).toMatchObject([{ kept: '=name', target: '=otherId' }]);
});

it('reports a changed correlation key, and rejects to resubscribe for that alone', () => {
  const { migrate } = between(waiting(message('paid')), waiting(message('paid', 'otherId')));

  expect(migrate({ resubscribedIds: ['e'] })).toMatch(/only its correlation key has changed/);
  expect(migrate()).toEqual([
    { elementId: 'e', property: 'CORRELATION_KEY', kept: '=id', target: '=otherId' },
  ]);
});

it('rejects to resubscribe an element that is no catch event, and reports only on request', () => {
  const { migrate } = between(waiting('signal=halt'), waiting('signal=stop'));

  expect(migrate({ resubscribedIds: ['caught'] })).toMatch(/'caught' cannot be resubscribed/);
  expect(migrate({ reportsKeptProperties: false })).toEqual([]);
});

describe.each(Object.entries(PLACES))('the dry run for %s', (_, place) => {
  const [PAST, FUTURE] = ['1970', '2999'].map((year) => `timeDate=${year}-01-01T00:00:00Z`);

  it.each([
    [FUTURE, PAST, ['e'], true],
    [FUTURE, PAST, [], false],
    ['timeDuration=PT1H', FUTURE, ['e'], false],
    [FUTURE, 'timeDuration=PT1H', ['e'], false],
    ['condition="=level = 1"', 'condition="=level = 0"', ['e'], true],
    ['condition="=level = 1"', 'condition="=level = 2"', ['e'], false],
  ])(
    'from %s to %s, with %j resubscribed, knows whether it fires at once',
    (from, to, resubscribedIds, fires) => {
      const { scene, key } = between(place(from), place(to));
      const fields = { resubscribedIds, reportsImmediateEvents: true };

      const { immediateEvents } = scene.migrate(key, 'p', fields, 'CHECK').record.value;
      scene.migrate(key, 'p', fields);
      scene.cluster.advance(1);

      expect(scene.active('caught')).toHaveLength(Number(fires));
      expect(immediateEvents).toEqual(fires ? [{ elementId: 'e', isTimer: to.startsWith('time') }] : []);
    },
  );
});

it('reports a timer that is new in the target and has passed, if the client asks', () => {
  const target = PLACES['a boundary event']('timeDate=1970-01-01T00:00:00Z');
  const { scene, key } = between('work: serviceTask type=work\nf1: start -> work', target);
  const reported = (fields) => scene.migrate(key, 'p', fields, 'CHECK').record.value.immediateEvents;
  expect(reported({ reportsImmediateEvents: true })).toEqual([{ elementId: 'e', isTimer: true }]);
  expect(reported({})).toEqual([]);
});
