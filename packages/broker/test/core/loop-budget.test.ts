// A model that feeds itself is stopped with an incident, and finite work of any size is not (ADR 266).
import { NO_KEY } from '@grevy/protocol';
import { RUNAWAY_MODELS } from '@grevy/test-support/models/model-language';
import { describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { SteppedPartitions } from './stepped-partitions.js';

const limits = { maxLoopSteps: 1_000, largeChainSteps: 200 };
const VARIABLES = { n: 0, parts: [1, 2] };

function run(model: string, variables = {}, options = {}) {
  const partitions = new SteppedPartitions(model, { limits, ...options });
  const key = partitions.create('runaway', { ...VARIABLES, ...variables }).processInstanceKey;
  partitions.rest();
  return { partitions, key };
}

const deferredOf = (partitions) => partitions.rows((state) => state.suspensions.deferredCommands);

describe.each([1, 3])('on %i partitions', (partitionCount) => {
  tableTest(Object.entries(RUNAWAY_MODELS))(
    '%s is stopped, with one incident in each hierarchy',
    (_name, model) => {
      const { partitions } = run(model, {}, { partitionCount });

      const roots = partitions
        .rows((state) => state.elementInstances)
        .filter(
          ({ value }) => value.bpmnElementType === 'PROCESS' && value.parentProcessInstanceKey === NO_KEY,
        );
      expect(roots.length).toBeGreaterThan(0);
      expect(partitions.incidents).toHaveLength(roots.length);
      for (const { value } of partitions.incidents)
        expect(value.errorMessage).toMatch(
          new RegExp(`^Stopped a loop .*'${value.elementId}'.* of process 'runaway'`),
        );
      expect(partitions.tasks).toContainEqual(expect.objectContaining({ kind: 'loop-stopped' }));
    },
  );

  it('each item of a large activity starts a process by a message', { tags: 'long' }, () => {
    const model = `process runaway
      start: startEvent
      each: sendTask message=go publishes="=string(loopCounter)" loop.inputCollection="=for i in 1..600 return i"
      f1: start -> each
    process started
      go: startEvent onMessage=go
      done: endEvent
      f2: go -> done`;
    const { partitions } = run(model, {}, { partitionCount });
    expect(partitions.count('ELEMENT_COMPLETED', 'started')).toBe(600);
  });
});

it.each(['false', 'true'])(
  'completes many items with a short loop in each (sequential: %s)',
  { tags: 'long' },
  (isSequential) => {
    const { partitions } = run(`process runaway
    start: startEvent
    each: callActivity calls=item loop.sequential=${isSequential} loop.inputCollection="=for i in 1..200 return i" in.n="=0" in.limit="=3"
    f0: start -> each
  ${RUNAWAY_MODELS['a loop'].replace('runaway', 'item').replace(/\bstart\b/g, 'begin')}`);

    expect(partitions.count('ELEMENT_COMPLETED', 'add')).toBe(600);
    expect(partitions.count('ELEMENT_COMPLETED', 'runaway')).toBe(1);
  },
);

it('lets a loop take any number of buffered messages', { tags: 'long' }, () => {
  const model = RUNAWAY_MODELS['a loop'].replace(
    'step: task',
    'step: receiveTask message=m correlationKey="=1"',
  );
  const partitions = new SteppedPartitions(model, { limits });
  for (let sent = 0; sent < 500; sent += 1)
    partitions.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'm', correlationKey: '1', timeToLive: 3_600_000 });
  partitions.create('runaway', { n: 0, limit: 500 });
  partitions.rest();
  expect(partitions.count('ELEMENT_COMPLETED', 'runaway')).toBe(1);
});

describe('the budget of a hierarchy', () => {
  const COUNTS = RUNAWAY_MODELS['a loop'];
  const COUNTS_AFTER_SIGNAL = COUNTS.replace(
    'f1: start -> add',
    'wake: intermediateCatchEvent signal=wake\n f0: start -> wake\n f1: wake -> add',
  );
  const roundsOf = ({ partitions }) => partitions.count('ELEMENT_COMPLETED', 'add');

  /** One instance counts for ever, and 40 others to 100. */
  function wakeAll() {
    const partitions = new SteppedPartitions(COUNTS_AFTER_SIGNAL, { limits });
    const endlessKey = partitions.create('runaway', { n: 0 }).processInstanceKey;
    for (let count = 0; count < 40; count += 1) partitions.create('runaway', { n: 0, limit: 100 });
    partitions.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'wake' });
    return { partitions, endlessKey };
  }

  function expectOnlyEndlessStopped({ partitions, endlessKey }) {
    partitions.rest();
    expect(partitions.incidents.map(({ value }) => value.processInstanceKey)).toEqual([endlessKey]);
    expect(partitions.count('ELEMENT_COMPLETED', 'runaway')).toBe(40);
  }

  it('does not depend on the other instances that one signal wakes', { tags: 'long' }, () => {
    expectOnlyEndlessStopped(wakeAll());
  });

  it('is not shared with other instances after a restart', { tags: 'long' }, () => {
    const woken = wakeAll();
    woken.partitions.restart();
    expectOnlyEndlessStopped(woken);
  });

  it('does not depend on the size of variables', { tags: 'long' }, () => {
    const rounds = (text) => roundsOf(run(RUNAWAY_MODELS['a loop that writes a large variable'], { text }));
    // A loop stops at the end of a batch, which has up to 20 rounds.
    expect(Math.abs(rounds('x'.repeat(100_000)) - rounds('x'))).toBeLessThan(20);
  });

  it('does not depend on the cost of expressions', { tags: 'long' }, () => {
    const costly = COUNTS.replace('=n + 1', '=n + min(for i in 1..2000 return i)');
    expect(roundsOf(run(costly))).toBe(roundsOf(run(COUNTS)));
  });

  it('ends before a loop fills the disk', () => {
    const model = RUNAWAY_MODELS['a loop that writes a large variable'];
    const stopped = run(model, { text: 'x'.repeat(100_000) }, { limits: { maxLoopBytes: 5_000_000 } });
    expect(stopped.partitions.incidents).toHaveLength(1);
    expect(roundsOf(stopped)).toBeLessThan(100);
  });

  it.each([1, 3])(
    'is its own in each instance that a message starts, on %i partitions',
    { tags: 'long' },
    (partitionCount) => {
      const counter = COUNTS.replace('runaway', 'counter')
        .replace('start: startEvent', 'start: startEvent onMessage=count')
        .replace('end: endEvent', 'end: intermediateThrowEvent messageThrow=report publishes="=uuid()"');
      const model = `process runaway
      begin: startEvent
      each: sendTask message=count publishes="=uuid()" in.n="=0" in.limit="=100" loop.inputCollection="=for i in 1..40 return i"
      f0: begin -> each
    process reporter
      counted: startEvent onMessage=report
    ${counter}`;
      const { partitions } = run(model, {}, { partitionCount });
      expect(partitions.count('ELEMENT_COMPLETED', 'reporter')).toBe(40);
    },
  );
});

it('brings a process that calls itself twice to rest', () => {
  const { partitions } = run(`process runaway
    start: startEvent
    left: callActivity calls='="runaway"'
    right: callActivity calls='="runaway"'
    f1: start -> left
    f2: start -> right`);
  const activations = partitions.records.filter(({ intent }) => intent === 'ELEMENT_ACTIVATING');

  expect(partitions.incidents).toHaveLength(1);
  expect(partitions.cores[0].waitingCommands).toBe(0);
  expect(activations.length).toBeLessThan(limits.maxLoopSteps);
});

it('stops processes that start each other on different partitions', () => {
  const relay = (name, next) => `process ${name}
    ${name}Start: startEvent onMessage=to-${name}
    ${name}Next: intermediateThrowEvent messageThrow=to-${next} publishes='="${next}"'
    ${name}Flow: ${name}Start -> ${name}Next
  `;
  const model = relay('a', 'b') + relay('b', 'c') + relay('c', 'a');
  const partitions = new SteppedPartitions(model, { limits, partitionCount: 3 });
  partitions.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'to-a', correlationKey: '', timeToLive: 0 });
  partitions.rest();

  const starts = partitions.records.filter(({ intent }) => intent === 'CORRELATED');
  expect(new Set(starts.map(({ partitionId }) => partitionId)).size).toBe(3);
  expect(partitions.incidents).toHaveLength(1);
});

it('loses and repeats no token, however often the loop is stopped and resumed', { tags: 'long' }, () => {
  const model = `process runaway
    start: startEvent
    each: callActivity calls='="runaway"' loop.inputCollection="=if n < 9 then parts else []" in.n="=n + 1"
    f1: start -> each`;
  const { partitions } = run(model);
  expect(deferredOf(partitions).length).toBeGreaterThan(10);
  let stops = 0;
  for (; partitions.incidents.length > 0; stops += 1) {
    partitions.send('INCIDENT', 'RESOLVE', partitions.incidents[0].key);
    partitions.rest();
  }

  expect(stops).toBeGreaterThan(1);
  expect(partitions.count('ELEMENT_COMPLETED', 'runaway')).toBe(2 ** 10 - 1);
  expect(deferredOf(partitions)).toEqual([]);
});

const resolve = (partitions, { key }) => partitions.send('INCIDENT', 'RESOLVE', key);
const restartElement = (partitions, { value: { processInstanceKey, elementInstanceKey, elementId } }) =>
  partitions.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, {
    processInstanceKey,
    activateInstructions: [
      { elementId, ancestorScopeKey: NO_KEY, ancestorScopeKeys: [], variableInstructions: [] },
    ],
    terminateInstructions: [{ elementInstanceKey, elementId: '' }],
  });

it.each([
  ['are resolved', resolve],
  ['have their tokens moved', restartElement],
])('gives all incidents of one stop a single new budget when they %s', { tags: 'long' }, (_how, repair) => {
  const { partitions } = run(RUNAWAY_MODELS['starts by signals that multiply']);
  const stopped = partitions.incidents;
  for (const incident of stopped) repair(partitions, incident);
  partitions.rest();

  expect(partitions.records.filter(({ intent }) => intent === 'RESOLVED')).toHaveLength(stopped.length);
  expect(stopped.length).toBeGreaterThan(20);
  expect(partitions.incidents.length).toBeLessThan(stopped.length * 5);
});

it('releases the other tokens when the element with the incident is terminated', { tags: 'long' }, () => {
  const { partitions, key } = run(RUNAWAY_MODELS['a loop that multiplies its tokens']);
  const { elementInstanceKey } = partitions.incidents[0].value;
  partitions.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, { scopeKey: key, variables: '{"limit":1}' });
  partitions.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key, {
    processInstanceKey: key,
    terminateInstructions: [{ elementInstanceKey, elementId: '' }],
  });
  partitions.rest();
  expect(partitions.count('ELEMENT_COMPLETED', 'end')).toBeGreaterThan(10);
});

it(
  'stops a wide recursion before it has activated its second level, and cancels it without leftovers',
  { tags: 'long' },
  () => {
    const { partitions, key } = run(RUNAWAY_MODELS['a recursion'], { parts: Array(300).fill(0) });
    expect(partitions.incidents).toHaveLength(1);
    expect(partitions.count('ACTIVATE_ELEMENT', 'each')).toBeLessThan(30_000);

    partitions.send('PROCESS_INSTANCE', 'CANCEL', key);
    partitions.rest();

    expect([
      ...partitions.rows((state) => state.elementInstances),
      ...partitions.incidents,
      ...deferredOf(partitions),
    ]).toEqual([]);
  },
);
