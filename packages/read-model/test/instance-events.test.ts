// The events of an instance: who has caused each one, and to which event each value of a variable belongs.
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { MAX_CHANGED_PARTS_OF_LIST, MAX_VARIABLES_OF_EVENT } from '../src/limits.js';
import { Case, JOB, lineOf, modelOf, RECEIVE, WAIT } from './support/case.js';

describe('a job', () => {
  it('has its result, and its inputs only among all steps', () => {
    const instance = new Case([`${JOB} in.x="=1"`, `${WAIT} in.y="=2"`]).work('COMPLETE', {
      variables: { paid: 3 },
    });

    expect(instance.lines()).toEqual(['a was completed by the worker w1 | paid=3']);
    expect(instance.lines(true)).toEqual([
      'Reached start',
      'a was completed by the worker w1 | paid=3 | x=1',
      'Variables were set at b | y=2',
    ]);
  });

  it('has each failure with its own values, and then its incident', () => {
    const instance = new Case([JOB])
      .work('FAIL', { retries: 1, errorMessage: 'First', variables: { x: 1, y: 1 } })
      .work('FAIL', { retries: 0, errorMessage: 'Second', variables: { x: 2 } });

    expect(instance.lines(true)).toEqual([
      'Reached start',
      'Attempt 1 failed at a | x=1 | y=1',
      'Attempt 2 failed at a | x=2',
      'An incident stopped a after 2 failed attempts',
    ]);
    expect(instance.page({ allSteps: true }).items.slice(2)).toMatchObject([
      { text: 'First', actor: { kind: 'WORKER', name: 'w1' } },
      { text: 'Second' },
      { text: 'Second', actor: null },
    ]);
  });

  it('has the variables of its error, although the catch event writes them', () => {
    const instance = new Case([
      `${JOB}; caught: boundaryEvent attachedTo=a error=E1; w: ${WAIT}; g: caught -> w`,
    ]);

    instance.work('THROW_ERROR', { errorCode: 'E1', errorMessage: 'No funds', variables: { why: 1 } });

    expect(instance.lines()[0]).toBe('a ended with the error E1 | why=1');
    expect(instance.page().items[1]).toMatchObject({ text: 'No funds', actor: { name: 'w1' } });
  });

  it('names the worker at which it has timed out', () => {
    const instance = new Case([JOB]);
    instance.activate('pay');
    instance.engine.advance(61_000);
    expect(instance.lines()).toEqual(['The job of a timed out at the worker w1, and may run again']);
  });
});

it.each([
  ['error=E1', 'a ended with the error E1'],
  ['escalation=E1', 'a threw an escalation'],
])('says that an end event with %s has thrown, although its scope has terminated it', (definition, line) => {
  const handler = `handler: subProcess triggeredByEvent=true {; on: startEvent ${definition}; w: ${WAIT}; g: on -> w; }`;
  expect(new Case([`endEvent ${definition}; ${handler}`]).lines()).toContain(line);
});

it('says which error has ended a called instance, and has its copies among all steps', () => {
  const call = `callActivity calls=child; caught: boundaryEvent attachedTo=a error=E1
    process child; begin: startEvent; fail: endEvent error=E1; g: begin -> fail`;
  const instance = new Case([call], { x: 1 });

  expect(instance.lines()).toContain('child ended with the error E1');
  expect(instance.lines(true)).toContain('child was started | x=1');
});

it.each(['error=E1', 'escalation=E1'])(
  'does not call an end event with %s canceled without its model',
  (definition) => {
    const call = `callActivity calls=child; caught: boundaryEvent attachedTo=a ${definition}
    process child; begin: startEvent; fail: endEvent ${definition}; g: begin -> fail`;
    const { items } = new Case([call]).edit('DELETE FROM resources').page({ allSteps: true });

    const unknown = items.filter(({ kind }) => kind.endsWith('OUTCOME_UNKNOWN'));

    expect(unknown.map(lineOf)).toEqual([
      'fail ended in a gap of the history',
      'child ended in a gap of the history',
    ]);
    expect(unknown[0].text).toBe(
      'The model has been deleted, so it is unknown whether the event has thrown.',
    );
  },
);

describe('people', () => {
  it('are named for what they do to an instance', () => {
    const instance = new Case([JOB, WAIT]);
    const activateInstructions = [
      {
        elementId: 'b',
        ancestorScopeKey: NO_KEY,
        variableInstructions: [{ elementId: '', variables: '{"x":1}' }],
      },
    ];
    instance.command('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', { activateInstructions }, 'ada');
    instance.command('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', {}, 'bo');
    instance.command('PROCESS_INSTANCE_SUSPENSION', 'RESUME', {}, 'cy');
    instance.command('PROCESS_INSTANCE', 'CANCEL', {}, 'di');

    expect(instance.lines().filter((line) => !line.endsWith('was canceled'))).toEqual([
      'ada moved tokens in p to b | x=1',
      'bo suspended p',
      'cy resumed p',
      'di canceled p',
    ]);
  });

  it('are named for each migration, with the version to which it has led', () => {
    const instance = new Case([JOB]);
    for (const retries of [4, 5]) {
      const plan = instance.planFor(modelOf([`${JOB} retries=${retries}`]));
      instance.command('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', plan);
    }
    expect(instance.lines()).toEqual([
      'ada migrated the instance to p v2',
      'ada migrated the instance to p v3',
    ]);
  });

  it('are named for what they do to a task', () => {
    const instance = new Case(['userTask native=true', WAIT]);
    const [[key]] = instance.engine.state.userTasks.native.entries();
    instance
      .send('USER_TASK', 'ASSIGN', key, { assignee: 'bo' }, 'ada')
      .send('USER_TASK', 'ASSIGN', key, { assignee: '' }, 'ada');
    instance.send('USER_TASK', 'UPDATE', key, { priority: 9, changedAttributes: ['priority'] }, 'ada');
    instance.send('USER_TASK', 'COMPLETE', key, { variables: { ok: true } }, 'cy');

    expect(instance.lines()).toEqual([
      'ada assigned a to bo',
      'ada unassigned a',
      'ada updated a',
      'cy completed a | ok=true',
    ]);
  });

  it('are named for the repair of an incident', () => {
    const instance = new Case([JOB]).work('FAIL', { retries: 0 });
    const [[key, { value }]] = instance.engine.state.incidents.entries();
    instance
      .send('JOB', 'UPDATE_RETRIES', value.jobKey, { retries: 1 }, 'ada')
      .send('INCIDENT', 'RESOLVE', key, {}, 'bo');

    expect(instance.lines()).toEqual(['An incident stopped a', 'bo resolved the incident at a']);
    expect(instance.lines(true)).toContain('ada updated the job of a');
  });
});

describe('variables that a person sets', () => {
  it('are one event for each command, with the former values', () => {
    const instance = new Case([JOB], { x: 0 }).set({ x: 1, y: 1 }).set({ x: 2 });

    expect(instance.lines()).toEqual([
      'ada changed variables of p | x=1 | y=1',
      'ada changed variables of p | x=2',
    ]);
    expect(
      instance.page().items.map(({ variables }) => variables.map(({ former }) => former?.value)),
    ).toEqual([[undefined], ['0', undefined], ['1']]);
  });

  const listOf = (item: number) => Array(MAX_CHANGED_PARTS_OF_LIST + 1).fill(item);

  it.each([
    [{ a: 1, b: { c: 1 }, gone: 1 }, { a: 1, b: { c: 2 }, added: 1 }, [['b', 'c'], ['added'], ['gone']]],
    [[1, 2], [1, 3], [[2]]],
    [[1, 2], [1, 2, 3], [[]]],
    [[1], { a: 1 }, [[]]],
    [listOf(0), listOf(1), [[]]],
  ])('have the paths in which %j differs from %j', (before, after, paths) => {
    const [, { variables }] = new Case([JOB], { v: before }).set({ v: after }).page().items;
    expect(variables[0].changedPaths).toEqual(paths);
  });

  it('are counted beyond the limit of an event', () => {
    const many = Object.fromEntries(
      Array.from({ length: MAX_VARIABLES_OF_EVENT + 2 }, (_, n) => [`v${n}`, n]),
    );
    const [, { variables, omittedVariables }] = new Case([JOB]).set(many).page().items;
    expect([variables.length, omittedVariables]).toEqual([MAX_VARIABLES_OF_EVENT, 2]);
  });
});

describe('a message', () => {
  const missed = (instance: Case) => instance.lines().filter((line) => line.includes('missed'));
  const MISSED = ['The message paid missed b, sent by bo'];

  it('has its sender, and each of its values once', () => {
    expect(new Case([RECEIVE, WAIT]).publish({ variables: { sum: 5 } }).lines()[0]).toBe(
      'The message paid arrived at a, sent by bo | sum=5',
    );
  });

  it('is missed if it has expired before the wait, and only with the same key', () => {
    expect(
      missed(new Case([JOB, RECEIVE]).publish().publish({ correlationKey: '2' }).work('COMPLETE')),
    ).toEqual(MISSED);
  });

  it('is missed after the wait, but not while a later wait can receive it', () => {
    const afterWait = () => new Case([JOB, RECEIVE, WAIT]).work('COMPLETE').publish();
    expect(missed(afterWait())).toEqual([]);
    expect(missed(afterWait().publish())).toEqual(MISSED);
    expect(missed(afterWait().publish({ timeToLive: 60_000 }))).toEqual([]);
  });

  it('is missed only once after the end', () => {
    expect(missed(new Case([JOB, RECEIVE]).work('COMPLETE').publish().publish().publish())).toEqual(MISSED);
  });

  it('is not missed if another instance of the process has received it', () => {
    const instance = new Case([RECEIVE, WAIT]).publish();
    instance.create('p');
    expect(missed(instance.publish())).toEqual([]);
  });
});

it('has the sender and the values of a signal', () => {
  const instance = new Case(['intermediateCatchEvent signal=go', WAIT]);
  instance.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'go', variables: { x: 1 } }, 'ada');
  expect(instance.lines()).toEqual(['The signal go arrived at a, sent by ada | x=1']);
});

it('gives the same events and values page by page', () => {
  const instance = new Case([JOB, JOB, WAIT], { x: 0 })
    .work('COMPLETE', { variables: { x: 1 } })
    .set({ x: 2 })
    .work('COMPLETE', { variables: { x: 3 } });
  const items = [];

  for (let before; before !== null;) {
    const page = instance.page({ limit: 1, before });
    items.unshift(...page.items);
    before = page.earlierCursor;
  }

  expect(items).toEqual(instance.page().items);
  expect(items.map(({ variables }) => variables[0].value)).toEqual(['0', '1', '2', '3']);
});

describe('the place of an event', () => {
  const CALLS = `callActivity calls=child loop.inputCollection="=[1,2]"
    process child; begin: startEvent; g: begin -> lines
    lines: subProcess loop.inputCollection="=[1]" {; first: startEvent; pay: ${JOB}; h: first -> pay; }`;

  it('has the calls and loop items around it, from the outside in', () => {
    const instance = new Case([CALLS]).work('COMPLETE').work('FAIL', { retries: 0 });
    const places = instance
      .page()
      .items.filter(({ element }) => element?.id === 'pay')
      .map(({ scopes }) => scopes);

    expect(places).toEqual(
      [1, 2].map((item) => [
        { name: 'a', item },
        { name: 'lines', item: 1 },
      ]),
    );
  });

  it('has the number of a loop item with its element', () => {
    const [, event] = new Case([`${JOB} loop.inputCollection="=[1,2]"`]).work('COMPLETE').page().items;
    expect(event).toMatchObject({ element: { id: 'a', type: 'SERVICE_TASK', item: 1 }, scopes: [] });
  });
});

it.each([
  ['SELECT 1', []],
  ['UPDATE processInstances SET since = 0', ['BEFORE_HISTORY']],
  ["INSERT INTO trimmedInstances SELECT key, '[]' FROM processInstances", ['REMOVED']],
  ['INSERT INTO historyGaps SELECT 1, since + 1, 0, since + 2, 0, 0, 1 FROM processInstances', ['GAP']],
  ['INSERT INTO historyGaps SELECT 1, since - 2, 0, since - 1, 0, 0, 1 FROM processInstances', []],
  ['INSERT INTO historyGaps SELECT 1, until + 1, 0, until + 2, 0, 0, 1 FROM processInstances', []],
])('says why events may be missing after %s', (damage, omissions) => {
  const instance = new Case([JOB]).work('COMPLETE');
  instance.catchUp();
  instance.database.exec(damage);
  expect(instance.page().omissions).toEqual(omissions);
});
