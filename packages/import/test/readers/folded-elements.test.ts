// The element instances and tokens that the reader folds from exported records equal those of the engine that wrote them.
import { NO_KEY, NO_RESTART, restoredElement } from '@grevy/protocol';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, test } from 'vitest';
import { readRecords } from '../../src/index.js';
import { contentOf } from './readings.js';

const JOB = 'serviceTask type=t';
const FAILS = 'out.x="=assert(1, false)"';
const modelOf = (lines: string, attributes = '') =>
  `process p ${attributes}\n start: startEvent\n f: start -> e\n${lines.replaceAll(';', '\n')}`;
const forked = (type: string) =>
  `e: parallelGateway; a: ${JOB}; b: ${JOB}; join: ${type}Gateway; next: ${JOB}
  f1: e -> a; f2: e -> b; fromA: a -> join; fromB: b -> join; f3: join -> next`;
const handler = (interrupting: boolean, attributes = '') =>
  `handler: subProcess triggeredByEvent=true {
    on: startEvent onMessage=m correlationKey='="k"' interrupting=${interrupting} ${attributes}; undo: ${JOB}; f4: on -> undo
  }`;

const complete = (elementId: string) => (scene: InstanceScene) =>
  scene.send('JOB', 'COMPLETE', scene.rows('jobs').find((job) => job.elementId === elementId).key, {});
const publish = (scene: InstanceScene) => scene.publish('m', { sent: 1 });
const modify = (instructions: (scene: InstanceScene) => object) => (scene: InstanceScene, key: number) =>
  scene.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key, {
    processInstanceKey: key,
    ...instructions(scene),
  });
const activate = (elementId: string) =>
  modify(() => ({
    activateInstructions: [{ elementId, ancestorScopeKey: NO_KEY, variableInstructions: [] }],
  }));
const terminateJob = modify((scene) => ({
  terminateInstructions: [{ elementInstanceKey: scene.rows('jobs')[0].elementInstanceKey, elementId: '' }],
}));
const migrate =
  (lines: string, renamed: object, attributes = '') =>
  (scene: InstanceScene, key: number) =>
    scene.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', key, {
      processInstanceKey: key,
      targetProcessDefinitionKey: scene.deployModel(modelOf(lines, attributes)),
      mapsEqualIds: true,
      mappingInstructions: Object.entries(renamed).map(([sourceElementId, targetElementId]) => ({
        sourceElementId,
        targetElementId,
      })),
    });

const summaryOf = (instance) => {
  const {
    key,
    value,
    state,
    loopCounter,
    completedChildren,
    terminatedChildren,
    activeSequenceFlows,
    interruptingElementId,
    startedListeners,
  } = instance;
  return {
    key,
    id: value.elementId,
    state,
    loopCounter,
    completedChildren,
    terminatedChildren,
    activeSequenceFlows,
    interruptingElementId,
    startedListeners,
  };
};

function expectElementsOfEngine(scene: InstanceScene, content): void {
  const byKey = (one, other) => one.key - other.key;
  const stored = [...scene.state.elementInstances.entries()].map(([, instance]) => summaryOf(instance));
  expect(content.entries('ELEMENT_INSTANCE').map(summaryOf).toSorted(byKey)).toEqual(stored.toSorted(byKey));
}

const LOOP = `e: ${JOB} loop.inputCollection="=[1,2,3]"`;
const INTERRUPTED = `${forked('parallel')}; ${handler(true)}`;

test.each([
  ['a token at a join', forked('parallel'), [complete('a')], ['fromA']],
  ['a join that has fired', forked('parallel'), [complete('a'), complete('b')], []],
  [
    'a second token on one flow',
    forked('parallel'),
    [complete('a'), activate('a'), complete('a'), complete('b')],
    ['fromA'],
  ],
  ['an inclusive join', forked('inclusive'), [complete('a'), complete('b')], []],
  [
    'an element that a client has activated',
    forked('parallel'),
    [complete('a'), activate('next')],
    ['fromA'],
  ],
  [
    'an event sub-process beside a token',
    `${forked('parallel')}; ${handler(false)}`,
    [complete('a'), publish],
    ['fromA'],
  ],
  ['an interruption', INTERRUPTED, [publish], []],
  ['an interruption that a client has undone', INTERRUPTED, [publish, activate('a')], []],
  [
    'a renamed interruption',
    INTERRUPTED,
    [publish, migrate(INTERRUPTED.replace('handler:', 'renamed:'), { handler: 'renamed' })],
    [],
  ],
  [
    'a terminate end event',
    `${forked('parallel')}; c: ${JOB}; stop: endEvent terminate=true; f5: e -> c; f6: c -> stop; w: userTask native=true taskListeners=canceling:t; f7: e -> w`,
    [complete('a'), complete('c')],
    [],
  ],
  ['a loop with a completed and a terminated item', LOOP, [complete('e'), terminateJob], []],
  ['a failed output mapping', `e: ${JOB} ${FAILS}`, [complete('e')], []],
])('given %s', async (_, lines, steps, tokens) => {
  const { scene, content } = await readAfter(lines, steps);

  expectElementsOfEngine(scene, content);
  expect(content.entries('WAITING_TOKENS').map(({ sequenceFlowId }) => sequenceFlowId)).toEqual(tokens);
});

const CALL = (attributes: string) =>
  `e: callActivity calls=c ${attributes}; process c; s: startEvent; w: scriptTask script="=1" result=sent; g: s -> w`;
const RECEIVE = (id: string) =>
  `e: task; g: e -> ${id}; ${id}: receiveTask message=m correlationKey='="k"' ${FAILS}`;

test.each([
  ['a call whose output mapping fails', CALL(FAILS), [], 'e'],
  ['a start event whose output mapping fails', `e: ${JOB}; ${handler(false, FAILS)}`, [publish], 'on'],
  [
    'a renamed task whose output mapping fails',
    RECEIVE('old'),
    [publish, migrate(RECEIVE('new'), { old: 'new' })],
    'new',
  ],
])(
  'given %s, then the element keeps the variables of its event',
  async (_, lines, steps, targetElementId) => {
    const { scene, content } = await readAfter(lines, steps);

    const scopeKey = scene
      .rows('elementInstances')
      .find(({ elementId }) => elementId === targetElementId).key;
    expect(content.entries('EVENT_TRIGGER')).toMatchObject([
      { scopeKey, targetElementId, variables: '{"sent":1}' },
    ]);
  },
);

const RESULTS = '; v: scriptTask script="=2" result=also; h: w -> v';
const HELD = (startId: string) =>
  `e: ${JOB}; ${handler(false)
    .replace('true {', 'true listeners=start:l {')
    .replaceAll(/\bon\b/g, startId)}`;

tableTest([
  ['a call that waits for its end listener', CALL('listeners=end:l') + RESULTS, []],
  [
    'a call that takes no variables and waits for its end listener',
    CALL('propagateAllChildVariables=false listeners=end:l') + RESULTS,
    [],
  ],
  [
    'an event sub-process whose start event is renamed before it starts',
    HELD('on'),
    [publish, migrate(HELD('renamed'), { on: 'renamed' })],
  ],
])('given %s, then the triggers are those of the engine', async (_, lines, steps) => {
  const { scene, content } = await readAfter(lines, steps);

  const summary = ({ targetElementId, variables }) => [targetElementId, variables];
  const stored = [...scene.state.elementInstances.entries()].flatMap(
    ([, { eventScope }]) => eventScope.triggers,
  );
  expect(stored).toHaveLength(1);
  expect(content.entries('EVENT_TRIGGER').map(summary)).toEqual(stored.map(summary));
});

test('given a business ID that was assigned later, then the instance has it', async () => {
  const assign = (scene: InstanceScene, processInstanceKey: number) =>
    scene.send('PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGN', processInstanceKey, {
      processInstanceKey,
      businessId: 'A-1',
    });

  const { content } = await readAfter(`e: ${JOB}`, [assign]);

  const [process] = content.entries('ELEMENT_INSTANCE');
  expect(process.value).toMatchObject({ elementId: 'p', businessId: 'A-1' });
});

const startAt = (...ids: string[]) => ({ startInstructions: ids.map((elementId) => ({ elementId })) });
const cancel = (scene: InstanceScene, key: number) => scene.cancel(key);
const RACE = `e: parallelGateway; g: e -> race; quick: e -> join; race: eventBasedGateway; join: parallelGateway
  told: intermediateCatchEvent onMessage=m correlationKey='="k"' ${FAILS}; late: intermediateCatchEvent timeDuration=P1D
  g1: race -> told; g2: race -> late; slow: told -> join`;
const NESTED = `e: subProcess {; begin: startEvent; g: begin -> a; a: ${JOB}; b: ${JOB}; }`;

tableTest([
  ['a start at a join that waits', forked('parallel'), [], startAt('join', 'a'), ['fromB']],
  ['a start at a join that has fired', forked('parallel'), [complete('a')], startAt('a', 'join'), []],
  ['a start at a join alone', forked('parallel'), [], startAt('join'), []],
  [
    'a token on a renamed flow',
    forked('parallel'),
    [complete('a'), migrate(forked('parallel').replace('fromA', 'new'), { fromA: 'new' })],
    {},
    ['new'],
  ],
  ['an event that has won a race beside a token', RACE, [publish], {}, ['quick']],
  ['an event sub-process that a client has activated', INTERRUPTED, [activate('handler')], {}, []],
  ['an element that a client has activated in a sub-process', NESTED, [activate('b')], {}, []],
])('given %s', async (_, lines, steps, creation, tokens) => {
  const { scene, content } = await readAfter(lines, steps, creation);

  expectElementsOfEngine(scene, content);
  expect(content.entries('WAITING_TOKENS').map(({ sequenceFlowId }) => sequenceFlowId)).toEqual(tokens);
  expect(content.kinds).toEqual([]);
});

test('given a cancellation during the start listeners, then only the cancel listener counts', async () => {
  const { content } = await readAfter(
    `e: ${JOB}`,
    [complete('p'), cancel],
    {},
    'listeners=start:a,start:b,cancel:c',
  );

  expect(content.entries('ELEMENT_INSTANCE')).toMatchObject([
    { state: 'ELEMENT_TERMINATING', startedListeners: 1 },
  ]);
});

tableTest([[{}], [startAt('a', 'b')]])(
  'given the creation %j with runtime instructions, then a migration renames them',
  async (creation) => {
    const runtimeInstructions = ['next', 'b'].map((afterElementId) => ({
      type: 'TERMINATE_PROCESS_INSTANCE',
      afterElementId,
    }));
    const renaming = migrate(forked('parallel').replaceAll('next', 'last'), { next: 'last' });

    const { content } = await readAfter(forked('parallel'), [renaming], { ...creation, runtimeInstructions });

    expect(content.entries('ELEMENT_INSTANCE')[0].terminateAfterElementIds).toEqual(['last', 'b']);
  },
);

tableTest([
  ['platform=8.3', 'platform=8.5', LOOP, ['migrated-loop']],
  ['platform=8.3', 'platform=8.4', LOOP, []],
  ['platform=8.5', 'platform=8.6', LOOP, []],
  ['platform=8.3', 'platform=8.5', LOOP.replace('3', '4'), []],
])(
  'given a loop that is migrated from %s to %s with %s, then the findings are %j',
  async (from, to, target, kinds) => {
    const { content } = await readAfter(LOOP, [migrate(target, {}, to)], {}, from);

    expect(content.kinds).toEqual(kinds);
  },
);

test('given a parallel gateway whose activation the records do not explain, then that is a finding', async () => {
  const { scene } = await readAfter(forked('parallel'), [], startAt('join'));

  const content = await read(
    scene.records.filter(({ valueType }) => valueType !== 'PROCESS_INSTANCE_CREATION'),
  );

  expect(content.kinds).toEqual(['unseen-state']);
});

/** @param children each has its place in the list as `scopeIndex`, counted from 1 */
const restartWith = (root: object, ...children: object[]) => ({
  restart: {
    ...NO_RESTART,
    sourceKey: 7,
    elements: [
      { elementId: 'p', phase: 'RUNNING_CHILDREN', ...root },
      ...children.map((child) => ({ scopeIndex: 0, phase: 'WAITING', ...child })),
    ].map((element) => restoredElement.create(element)),
  },
});
const listeners = (event: string, types: string) =>
  `listeners='${[...types].map((type, index) => `${event}:${type === '=' ? `=string(${index})` : type}`).join()}'`;
const after = (completedListeners: number, event: string) => ({
  phase: `${event.toUpperCase()}_LISTENERS`,
  completedListeners,
});
const DOUBT = ['derived-listener'];

// Each letter is the type of a listener, and `=` is an expression.
tableTest([
  ['start', 'abc', 1, 0, []],
  ['start', 'abc', 0, 0, []],
  ['end', 'abc', 1, 1, []],
  ['end', 'a=', 1, 0, []],
  ['start', 'a=b', 2, 0, DOUBT],
  ['end', '=a', 1, 0, DOUBT],
  ['start', '=bac', 2, 0, DOUBT],
  ['start', '=bac', 2, 1, []],
  ['start', '===', 1, 1, DOUBT],
  ['start', '==', 1, 1, []],
])(
  'given the %s listeners %s, a restart that skips %i and %i completed jobs, then the findings are %j',
  async (event, types, skipped, completed, kinds) => {
    const [own, step] = [listeners(event, types), after(skipped, event)];
    const stepsOf = (id: string) => Array(completed).fill(complete(id));
    const ofTask = restartWith({}, { elementId: 'e', ...step });

    for (const { scene, content } of [
      await readAfter(`e: ${JOB} ${own}`, stepsOf('e'), ofTask),
      await readAfter(`e: ${JOB}`, stepsOf('p'), restartWith(step), own),
    ]) {
      expect(content.kinds).toEqual(kinds);
      if (kinds.length === 0) expectElementsOfEngine(scene, content);
    }
  },
);

test(
  'given a doubtful listener whose job a migration creates anew, then the next job settles the count',
  { tags: 'long' },
  async () => {
    const lines = `e: ${JOB} ${listeners('start', '=bac')}`;
    const recreate = (scene: InstanceScene, key: number) =>
      scene.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', key, {
        processInstanceKey: key,
        targetProcessDefinitionKey: scene.deployModel(modelOf(`${lines}; other: task`)),
        mapsEqualIds: true,
        recreatedJobIds: ['e'],
      });
    const restart = restartWith({}, { elementId: 'e', ...after(2, 'start') });

    const { scene, content } = await readAfter(lines, [recreate, complete('e')], restart);

    expectElementsOfEngine(scene, content);
    expect(content.kinds).toEqual([]);
  },
);

const COMPUTED = 'listeners="start:=string(1),start:=string(2),end:=string(1),end:=string(2)"';
const SECOND_START = `e: subProcess {; begin: startEvent ${listeners('end', '==')}; }`;
const BEFORE_INPUTS = restartWith({}, { elementId: 'e', phase: 'BEFORE_INPUTS' });
const HANDLER = { elementId: 'handler', phase: 'RUNNING_CHILDREN' };
const UNDO = { elementId: 'undo', scopeIndex: 1 };
const HELD_HANDLER = `e: ${JOB}; ${handler(true, listeners('end', 'ab'))}`;
const AT_ITS_START = { elementId: 'on', scopeIndex: 1, ...after(1, 'end') };
const BY_HANDLER = { interruptingElementId: 'handler' };

tableTest([
  ['a restored interruption', INTERRUPTED, [], restartWith(BY_HANDLER, HANDLER, UNDO)],
  [
    'a restored handler before a sibling',
    INTERRUPTED,
    [],
    restartWith({}, HANDLER, UNDO, { elementId: 'a' }),
  ],
  [
    'a restored handler behind a sibling',
    INTERRUPTED,
    [],
    restartWith({}, { elementId: 'a' }, HANDLER, { ...UNDO, scopeIndex: 2 }),
  ],
  [
    'a restored handler that does not interrupt',
    `e: ${JOB}; ${handler(false)}`,
    [],
    restartWith({}, HANDLER, UNDO),
  ],
  ['a restored handler at its start event', HELD_HANDLER, [], restartWith(BY_HANDLER, HANDLER, AT_ITS_START)],
  [
    'a restored handler at its start event, with a sibling',
    HELD_HANDLER,
    [],
    restartWith({}, HANDLER, { elementId: 'e' }, AT_ITS_START),
  ],
  ['an interruption after a restart', INTERRUPTED, [publish], restartWith({}, { elementId: 'a' })],
  ['a start inside a handler', INTERRUPTED, [], startAt('undo')],
  ['computed listeners after an ordinary start', `e: ${JOB} ${COMPUTED}`, [], {}],
  ['computed listeners of a process', `e: ${JOB}`, [], {}, COMPUTED],
  ['computed end listeners of a process', 'e: task', [], {}, listeners('end', '==')],
  ['computed listeners at a start instruction', `e: ${JOB} ${COMPUTED}`, [], startAt('e')],
  [
    'computed listeners after a restart from the beginning',
    `e: ${JOB} ${COMPUTED}`,
    [],
    { restart: { ...NO_RESTART, sourceKey: 7 } },
  ],
  [
    'computed end listeners behind a restored job',
    `e: ${JOB} ${COMPUTED}`,
    [complete('e')],
    restartWith({}, { elementId: 'e' }),
  ],
  [
    'computed listeners behind a restored element',
    `e: task; a: ${JOB} ${COMPUTED}; g: e -> a`,
    [],
    BEFORE_INPUTS,
  ],
  ['computed listeners of a start event in a restored scope', SECOND_START, [], BEFORE_INPUTS],
  ['computed listeners in a restored loop', `${LOOP} ${COMPUTED}`, [], BEFORE_INPUTS],
])('given %s, then the state is certain', async (_, lines, steps, creation, attributes = '') => {
  const { scene, content } = await readAfter(lines, steps, creation, attributes);

  expectElementsOfEngine(scene, content);
  expect(content.kinds).toEqual([]);
});

/** @param attributes those of the process */
async function readAfter(lines: string, steps, creation = {}, attributes = '') {
  const scene = new InstanceScene([modelOf(lines, attributes)]);
  const created = scene.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId: 'p',
    ...creation,
  });
  const key = created.record.value.processInstanceKey;
  for (const step of steps) expect(step(scene, key).reason).toBeUndefined();
  const exported = scene.records.filter(({ valueType }) => valueType !== 'PROCESS_INSTANCE_RESTART');
  return { scene, content: await read(exported) };
}

function read(records) {
  const source = {
    partitions: [{ partitionId: 1, lastPosition: records.at(-1).position }],
    async *read() {
      yield* records;
    },
    findings: () => [],
    close: () => undefined,
  };
  return contentOf(readRecords(source, {}));
}
