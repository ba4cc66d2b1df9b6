// The engine continues each element of a restart in the phase in which its source stood (spec 30 §7.6).
import { NO_KEY, NO_RESTART, restoredElement } from '@grevy/protocol';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';
import { secretPlacesOfJob } from '../src/behaviours/jobs/jobs.js';
import { visibleVariables } from '../src/state/variable-scopes.js';

const SOURCE_KEY = 7;
const STEP = 'e: serviceTask type=work in.x="=total" out.y="=x" listeners=start:s1,start:s2,end:e1,end:e2';
const NEXT = 'next: serviceTask type=next; g: e -> next';

/** @param elements the first one is the process, whose fields are all optional */
function restarted(lines: string, [root, ...children]: object[], fields = {}, intent = 'CREATE') {
  const scene = new InstanceScene([
    `process p\n start: startEvent\n f: start -> e\n${lines.replaceAll(';', '\n')}`,
  ]);
  const elements = [
    ...(root ? [{ elementId: 'p', phase: 'RUNNING_CHILDREN', ...root }] : []),
    ...children.map((child) => ({ scopeIndex: 0, phase: 'WAITING', ...child })),
  ].map((element) => restoredElement.create(element));
  const restart = { ...NO_RESTART, sourceKey: SOURCE_KEY, elements, ...fields };
  const creation = { bpmnProcessId: 'p', variables: '{"total":1,"coupon":2}', restart };
  const { reason } = scene.send('PROCESS_INSTANCE_CREATION', intent, NO_KEY, creation);
  scene.assertReplays();
  const jobs = scene.rows('jobs');
  return {
    scene,
    reason,
    jobTypes: jobs.map(({ type }) => type),
    inputs: jobs.map((job) => JSON.parse(visibleVariables(scene.state, job.elementInstanceKey))),
  };
}

it.each([
  ['BEFORE_INPUTS', 0, 's1', { x: 1 }],
  ['START_LISTENERS', 1, 's2', { x: 5 }],
  ['WAITING', 0, 'work', { x: 5 }],
  ['BEFORE_OUTPUTS', 0, 'e1', { x: 5, y: 5 }],
  ['END_LISTENERS', 1, 'e2', { x: 5 }],
])('continues in the phase %s after %i listeners with the job %s', (phase, completedListeners, type, own) => {
  const { jobTypes, inputs } = restarted(STEP, [
    {},
    { elementId: 'e', phase, completedListeners, variables: '{"x":5}' },
  ]);
  expect([jobTypes, inputs]).toEqual([[type], [{ total: 1, coupon: 2, ...own }]]);
});

it('changes and removes the first variables, and records its source', () => {
  const root = { variables: '{"total":3}', removedVariables: ['coupon'] };

  const { scene, inputs } = restarted('e: serviceTask type=work', [root, { elementId: 'e' }], {
    hasFirstVariables: true,
  });

  expect(inputs).toEqual([{ total: 3 }]);
  expect(scene.written('UPDATED')).toContainEqual(expect.objectContaining({ name: 'coupon', value: 'null' }));
  expect(scene.written('RESTARTED')).toMatchObject([
    { sourceKey: SOURCE_KEY, from: 'CANCELLATION', hasFirstVariables: true },
  ]);
});

it('lets a join wait for the restored branch, and for no other', () => {
  const model = `e: parallelGateway; work: serviceTask type=work; join: parallelGateway; next: serviceTask type=next
    quick: e -> join; g: e -> work; slow: work -> join; h: join -> next`;
  const { scene, jobTypes } = restarted(model, [{ sequenceFlowIds: ['quick'] }, { elementId: 'work' }]);

  scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});

  expect([jobTypes, scene.rows('jobs')]).toMatchObject([['work'], [{ type: 'next' }]]);
});

const SCOPE = (
  event: string,
) => `e: subProcess {; begin: startEvent; work: serviceTask type=work; g: begin -> work; }
  b: boundaryEvent attachedTo=e ${event}`;
const IN_SCOPE = (fields = {}) => [
  {},
  { elementId: 'e', phase: 'RUNNING_CHILDREN', ...fields },
  { elementId: 'work', scopeIndex: 1 },
];

it.each([
  [[], 1],
  [['b'], 0],
])('subscribes a scope to its events, except those that have ended (%j)', (endedEventIds, timers) => {
  const { scene, jobTypes } = restarted(
    SCOPE('timeDuration=P1D cancelActivity=false'),
    IN_SCOPE({ endedEventIds }),
  );
  expect([jobTypes, scene.state.timers.table.size]).toEqual([['work'], timers]);
});

it('waits with the correlation key of the source, although its variable has changed', () => {
  const subscriptions = [
    { elementId: 'other', messageName: 'other', correlationKey: 'x' },
    { elementId: 'e', messageName: 'paid', correlationKey: 'k' },
  ];
  const { scene } = restarted(`e: receiveTask message=paid correlationKey="=total"; ${NEXT}`, [
    {},
    { elementId: 'e', subscriptions },
  ]);

  scene.publish('paid');

  expect(scene.rows('jobs')).toMatchObject([{ type: 'next' }]);
});

it.each([
  ['', 'work'],
  ['ordered', 'next'],
])('starts from the beginning at the event "%s"', (startEventId, type) => {
  const model =
    'e: serviceTask type=work; ordered: startEvent onMessage=m; next: serviceTask type=next; g: ordered -> next';
  const { scene, jobTypes } = restarted(model, [], { startEventId });
  expect([jobTypes, scene.written('RESTARTED')]).toMatchObject([[type], [{ from: 'BEGINNING' }]]);
});

const SECRET = 'e: serviceTask type=work in.url="=string(total) + camunda.secrets.KEY"';

it.each([
  [
    'an event that cannot be subscribed to',
    SCOPE('timeDuration="=missing"'),
    IN_SCOPE(),
    'fails with the copied variables',
  ],
  [
    'an input with a secret that has changed',
    SECRET,
    [{}, { elementId: 'e', variables: '{"url":"2camunda.secrets.KEY"}' }],
    'no longer evaluates',
  ],
  [
    'an input with a secret that has become null',
    `${SECRET} in.x="=removed + camunda.secrets.KEY"`,
    [{}, { elementId: 'e', variables: '{"url":"1camunda.secrets.KEY","x":"2camunda.secrets.KEY"}' }],
    'no longer evaluates',
  ],
  [
    'a field that no longer chooses its secret',
    'e: serviceTask type=work in.o.key="=if total > 1 then camunda.secrets.KEY else string(total)"',
    [{}, { elementId: 'e', variables: '{"o":{"key":"camunda.secrets.KEY"}}' }],
    'no longer evaluates',
  ],
  [
    'an input that fails beside a secret',
    `${SECRET} in.x="=assert(total, total > 1)" listeners=start:l`,
    [{}, { elementId: 'e', phase: 'START_LISTENERS', variables: '{"url":"1camunda.secrets.KEY","x":2}' }],
    'no longer evaluates',
  ],
])('is rejected as a whole for %s, also in a dry run', (_, model, elements, text) => {
  for (const intent of ['CHECK', 'CREATE']) {
    const { scene, reason } = restarted(model, elements, {}, intent);
    expect(reason).toContain(text);
    scene.assertNothingIsLeft();
  }
});

it.each([
  ['keeps the secret of an input', { url: '1camunda.secrets.KEY', x: 2 }, [['url']]],
  [
    'takes no other variable for a secret',
    { url: '1camunda.secrets.KEY', note: 'camunda.secrets.KEY' },
    [['url']],
  ],
  ['keeps a value that has replaced a secret', { url: 'corrected', x: 2 }, []],
])('%s', (_, variables, paths) => {
  const { scene, inputs } = restarted(`${SECRET} in.x="=total"`, [
    {},
    { elementId: 'e', variables: JSON.stringify(variables) },
  ]);

  expect(inputs).toEqual([{ total: 1, coupon: 2, ...variables }]);
  expect(secretPlacesOfJob(scene.state, scene.rows('jobs')[0], []).map(({ path }) => path)).toEqual(paths);
});

it('keeps a scope interrupted, so that it ends with its event sub-process and starts no other', () => {
  const handler = (id: string) => `${id}: subProcess triggeredByEvent=true {
    ${id}Start: startEvent onMessage=${id} correlationKey='="k"'; ${id}Job: serviceTask type=${id}; ${id}Flow: ${id}Start -> ${id}Job; }`;
  const { scene } = restarted(`e: task; ${handler('undo')}; ${handler('other')}`, [
    { interruptingElementId: 'undo' },
    { elementId: 'undo', phase: 'RUNNING_CHILDREN' },
    { elementId: 'undoJob', scopeIndex: 1 },
  ]);

  scene.publish('other');
  expect(scene.rows('jobs')).toMatchObject([{ type: 'undo' }]);

  scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});
  scene.assertNothingIsLeft();
});

it('creates no job in a scope that an earlier element has interrupted', () => {
  const model = `e: endEvent error=E; work: serviceTask type=work; g: start -> work
    handler: subProcess triggeredByEvent=true {; caught: startEvent error=E; undo: serviceTask type=undo; h: caught -> undo; }`;

  const { scene } = restarted(model, [{}, { elementId: 'e', phase: 'BEFORE_INPUTS' }, { elementId: 'work' }]);

  expect(scene.written('CREATED').flatMap(({ type }) => type ?? [])).toEqual(['undo']);
});

it('creates nothing in a dry run that succeeds', () => {
  const { scene, reason } = restarted(
    SECRET,
    [{}, { elementId: 'e', variables: '{"url":"1camunda.secrets.KEY"}' }],
    {},
    'CHECK',
  );
  expect([reason, scene.written('CHECKED')]).toMatchObject([undefined, [{ sourceKey: SOURCE_KEY }]]);
  scene.assertNothingIsLeft();
});

it('restarts a process that has no none start event, in the name of the person who had started it', () => {
  const scene = new InstanceScene([
    'process p\n on: startEvent onMessage=m\n e: serviceTask type=work\n f: on -> e',
  ]);
  const restart = { ...NO_RESTART, sourceKey: SOURCE_KEY, startEventId: 'on', startedBy: 'ann' };

  scene.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'p', restart });

  const [job] = scene.rows('jobs');
  expect(scene.state.instanceOf(job.processInstanceKey).value.startedBy).toBe('ann');
});

it.each(['BEFORE_OUTPUTS', 'END_LISTENERS'])(
  'leaves an element in the phase %s without doing its work again',
  (phase) => {
    const { scene } = restarted(`e: serviceTask type=work listeners=end:l; ${NEXT}`, [
      {},
      { elementId: 'e', phase },
    ]);

    scene.send('JOB', 'COMPLETE', scene.rows('jobs')[0].key, {});

    expect(scene.written('CREATED').flatMap(({ type }) => type ?? [])).toEqual(['l', 'next']);
    expect(scene.written('ELEMENT_ACTIVATED', 'e')).toHaveLength(1);
  },
);

it.each([
  ['whose work is done', `${SECRET} listeners=end:l`, 'END_LISTENERS', 'l'],
  ['that reads no secret', 'e: serviceTask type=work in.url="=total"', 'WAITING', 'work'],
])('copies the text of a reference into an element %s', (_, model, phase, type) => {
  const variables = '{"url":"2camunda.secrets.KEY"}';

  const { scene, jobTypes } = restarted(model, [{}, { elementId: 'e', phase, variables }]);

  expect(jobTypes).toEqual([type]);
  expect(secretPlacesOfJob(scene.state, scene.rows('jobs')[0], [])).toEqual([]);
});
