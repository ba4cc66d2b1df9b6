// Who has started an instance, and who has completed its user tasks (spec 31 §11).
import { GROUP_ASSIGNMENT_ACTION, type Sender } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';
import { modelToXml } from '@grevy/test-support/models/model-language';

const ANN: Sender = { kind: 'user', name: 'ann' };

function deployed(model: string) {
  const engine = new EngineDriver();
  const resource = new TextEncoder().encode(modelToXml(model));
  expect(engine.deploy([{ resourceName: 'claim.bpmn', resource }]).kind).toBe('accepted');
  return engine;
}

describe('the stored starter', () => {
  function started(sender: Sender | undefined) {
    const model = 'process claim\n start: startEvent\n pay: serviceTask type=pay\n f1: start -> pay';
    const engine = deployed(model);
    engine.sender = sender;
    const key = engine.create('claim').record.value.processInstanceKey;
    return { engine, key, startedBy: engine.replayed().state.instanceOf(key).value.startedBy };
  }

  it('is the person who has sent the command', () => {
    expect(started(ANN).startedBy).toBe('ann');
  });

  it('is nobody for a program, and without authentication', () => {
    expect(started({ kind: 'client', name: 'ann' }).startedBy).toBe('');
    expect(started(undefined).startedBy).toBe('');
  });
});

/** `p` has the tasks, and its first instance is replaced by one that ann has started. */
function startedByAnn(tasks: string, ...otherModels: readonly string[]) {
  const instance = new OperatedInstance([`process p\n start: startEvent\n${tasks}`, ...otherModels]);
  return instance.play('cancel p', 'as user ann', 'create p {"started by":"eve","completed by":"eve"}');
}

/** The values that a variable has had, in order. */
function valuesOf({ driver }: OperatedInstance, name: string): unknown[] {
  return driver.records
    .filter(
      ({ valueType, intent, value }) =>
        valueType === 'VARIABLE' && intent !== 'MIGRATED' && value.name === name,
    )
    .map(({ value }) => JSON.parse(value.value));
}

const keysAt = ({ driver }: OperatedInstance, elementId: string) =>
  [...driver.state.userTasks.native.entries()]
    .filter(([, { value }]) => value.elementId === elementId)
    .map(([key]) => key);

describe('started by()', () => {
  it('is not hidden by a variable, and yields to a function of the model', () => {
    const instance = startedByAnn(`
      a: scriptTask script='=[started by(), {started by: function() "own", x: started by()}.x]' result=r
      w: userTask
      f1: start -> a
      f2: a -> w`);
    expect(valuesOf(instance, 'r').at(-1)).toEqual(['ann', 'own']);
  });

  it('is that of the root in a called instance', () => {
    const called = 'process q\n s: startEvent\n t: userTask native=true assignee="=started by()"\n g: s -> t';
    const instance = startedByAnn('call: callActivity calls=q\n f1: start -> call', called);
    expect(instance.events('USER_TASK', 'ASSIGNED')).toMatchObject([{ value: { assignee: 'ann' } }]);
  });

  const startedAt = (event: string) => `process q
    s: startEvent ${event}
    t: serviceTask type=t in.r="=started by()"
    g: s -> t`;

  it.each([
    ['onMessage=go', 'publish go key'],
    ['onMessage=go', 'correlate go key'],
    ['signal=go', 'signal go'],
    ['condition="=true"', 'send CONDITIONAL_EVALUATION EVALUATE - {}'],
  ])('is the person who triggers the start event %s with %s', (event, step) => {
    const instance = startedByAnn('w: userTask\n f1: start -> w', startedAt(event)).play(step);
    expect(valuesOf(instance, 'r')).toEqual(['ann']);
  });

  it('is the publisher of a buffered message', () => {
    const driver = deployed(startedAt('onMessage=go'));
    for (const name of ['ann', 'bob']) {
      driver.sender = { kind: 'user', name };
      driver.send('MESSAGE', 'PUBLISH', -1, { name: 'go', correlationKey: 'a', timeToLive: 60_000 });
    }
    driver.restart();
    driver.sender = { kind: 'user', name: 'eve' };
    const [[jobKey]] = driver.state.jobs.entries();
    driver.send('JOB', 'COMPLETE', jobKey, {});
    expect(valuesOf({ driver }, 'r')).toEqual(['ann', 'bob']);
  });

  it('is known in conditional events and in the scopes of start instructions', () => {
    const instance = startedByAnn(`
      sub: subProcess {
        s: startEvent
        w: userTask
        g: s -> w
      }
      mine: boundaryEvent attachedTo=sub condition='=started by() = "bob"'
      hit: serviceTask type=hit
      f1: start -> sub
      f2: mine -> hit`);
    expect(instance.jobs).not.toContain('hit');
    expect(instance.play('as user bob', 'start-at p w').jobs).toContain('hit');
  });

  it('gives each instance its own input collection', () => {
    const instance = startedByAnn(`
      w: userTask loop.inputCollection="=[started by()]" loop.inputElement=person
      f1: start -> w`).play('as user bob', 'create p');
    expect(valuesOf(instance, 'person')).toEqual([null, 'ann', 'bob']);
  });
});

describe('completed by()', () => {
  const LOOP = `
    merge: exclusiveGateway
    review: userTask native=true
    note: scriptTask script='=completed by("review")' result=r
    f1: start -> merge
    f2: merge -> review
    f3: review -> note
    f4: note -> merge`;

  it('is the last completer in a loop, whose state does not grow and ends with the instance', () => {
    const instance = startedByAnn(LOOP);
    for (const sender of ['user bob', 'client bob', 'user cy'])
      instance.play(`as ${sender}`, 'task COMPLETE review');

    expect(valuesOf(instance, 'r')).toEqual(['bob', null, 'cy']);
    const { taskCompletions } = instance.driver.state;
    expect([...taskCompletions.entries()].map(([, row]) => row.completions)).toEqual([
      [{ elementId: 'review', username: 'cy' }],
    ]);
    instance.play('cancel p');
    expect(taskCompletions.size).toBe(0);
  });

  it('is the sender and not the assignee, also if a native task is completed as a job', () => {
    const instance = startedByAnn(LOOP).play('task ASSIGN review {"assignee":"cy"}', 'as user bob');
    instance.driver.send('JOB', 'COMPLETE', keysAt(instance, 'review')[0], {});
    expect(valuesOf(instance, 'r')).toEqual(['bob']);
  });

  it('is the own completion in each run of a sub-process, and the last one after it', () => {
    const instance = startedByAnn(`
      each: subProcess loop.inputCollection="=[1,2,3]" loop.outputCollection=all loop.outputElement='=completed by("review")' {
        s: startEvent
        review: userTask native=true
        wait: intermediateCatchEvent signal=go
        g1: s -> review
        g2: review -> wait
      }
      after: userTask in.last='=completed by("review")'
      f1: start -> each
      f2: each -> after`);
    const [first, second, third] = keysAt(instance, 'review');
    for (const [sender, key] of [
      ['client robot', second],
      ['user cy', third],
      ['user bob', first],
    ])
      instance.play(`as ${sender}`).driver.send('USER_TASK', 'COMPLETE', key, {});

    instance.play('signal go');

    expect(valuesOf(instance, 'all').at(-1)).toEqual(['bob', null, 'cy']);
    expect(valuesOf(instance, 'last')).toEqual(['bob']);
  });

  it('survives listeners, an incident, a migration and a restart, and is never their worker', () => {
    const tasks = `
      review: userTask native=true taskListeners=completing:a,completing:b listeners="end:=completed by()"
      f1: start -> review`;
    const instance = startedByAnn(tasks, `process q\n start: startEvent\n${tasks}`);
    instance.play('as user bob', 'task COMPLETE review', 'as user worker', 'listener review', 'fail review');
    instance.migrateTo('q');
    instance.driver.restart();

    instance.play('retries review 1', 'resolve', 'listener review');

    expect(instance.jobs).toEqual(['bob']);
  });

  it('follows the mapping of a migration', () => {
    const instance = startedByAnn(
      `a: userTask native=true
       b: userTask native=true
       c: userTask native=true
       w: userTask
       f1: start -> a
       f2: a -> b
       f3: b -> c
       f4: c -> w`,
      `process q
       start: startEvent
       b: userTask native=true
       w: userTask out.r='=[completed by("a"), completed by("b"), completed by("c")]'
       f1: start -> b
       f2: b -> w`,
    );
    for (const id of ['a', 'b', 'c']) instance.play(`as user of-${id}`, `task COMPLETE ${id}`);

    instance.play('migrate p q a=b w=w', 'complete w');

    expect(valuesOf(instance, 'r')).toEqual([[null, 'of-a', 'of-c']]);
  });

  it('is nobody for a task that a modification has skipped', () => {
    const instance = startedByAnn(LOOP).play('modify p -review +note');
    expect(valuesOf(instance, 'r')).toEqual([null]);
  });

  it('records nothing without authentication in a process that does not ask', () => {
    const instance = new OperatedInstance([
      'process p\n s: startEvent\n t: userTask native=true assignee=bob\n f: s -> t',
    ]);
    instance.play('task COMPLETE t');
    expect(instance.driver.records.filter(({ valueType }) => valueType === 'USER_TASK_ACTOR')).toEqual([]);
  });
});

describe('the job of a task listener', () => {
  const actorsOf = (instance: OperatedInstance) =>
    instance.events('JOB', 'CREATED').map(({ value }) => {
      const headers = JSON.parse(value.customHeaders);
      return [value.type, headers['io.grevy:actor'], headers['io.grevy:startedBy']];
    });

  it('names the sender of a change, and neither a program nor a header of the model', () => {
    const instance = startedByAnn(`
      t: userTask native=true header.io.grevy:actor=eve taskListeners=creating:new,assigning:give,updating:edit
      f1: start -> t`);

    instance.play('listener t', 'as user bob', 'task ASSIGN t {"assignee":"cy"}', 'listener t');
    instance.play('as client bob', 'task UPDATE t {"priority":1}');

    expect(actorsOf(instance)).toEqual([
      ['new', undefined, undefined],
      ['new', undefined, 'ann'],
      ['give', 'bob', 'ann'],
      ['edit', undefined, 'ann'],
    ]);
  });

  it('names the sender of a group assignment in both of its steps', () => {
    const instance = startedByAnn(`
      t: userTask native=true taskListeners=assigning:give,updating:edit
      f1: start -> t`);

    instance.play('as user bob', `task UPDATE t {"assignee":"cy","action":"${GROUP_ASSIGNMENT_ACTION}"}`);
    instance.play('as user worker', 'listener t');

    expect(actorsOf(instance)).toEqual([
      ['edit', 'bob', 'ann'],
      ['give', 'bob', 'ann'],
    ]);
  });
});
