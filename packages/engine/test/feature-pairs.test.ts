// What holds only where two features meet. Each feature's own rules are in its transcripts.
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, test } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { modify } from '@grevy/test-support/transcripts/modify-step';
import { replayedState } from '@grevy/test-support/engine/replay';

/** Deploys the model and creates an instance of its process `p`. */
function start(model: string, variables = {}) {
  const driver = new EngineDriver();
  const resource = new TextEncoder().encode(modelToXml(model));
  expect(driver.deploy([{ resourceName: 'p.bpmn', resource }])).toMatchObject({ kind: 'accepted' });
  const root = driver.create('p', JSON.stringify(variables)).record.value.processInstanceKey;
  const instances = () => [...driver.state.elementInstances.entries()].map(([, instance]) => instance);
  const keyOf = (id: string) => instances().find(({ value }) => value.elementId === id).key;
  const accepted = (response) => expect(response).toMatchObject({ kind: 'accepted' });
  const jobOf = (id: string) =>
    instances().find((each) => each.value.elementId === id && each.jobKey > 0).jobKey;
  return {
    driver,
    keyOf,
    complete: (id: string, result = {}) =>
      accepted(driver.send('JOB', 'COMPLETE', jobOf(id), { variables: JSON.stringify(result) })),
    throwError: (id: string, errorCode: string) =>
      accepted(driver.send('JOB', 'THROW_ERROR', jobOf(id), { errorCode })),
    set: (document: object) =>
      accepted(
        driver.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
          scopeKey: root,
          variables: JSON.stringify(document),
        }),
      ),
    modify: (words: string, processId = 'p') =>
      accepted(modify(driver, [processId, ...words.split(' ')], keyOf)),
    /** The elements that have a job. */
    working: () =>
      instances()
        .flatMap(({ jobKey, value }) => (jobKey > 0 ? [value.elementId] : []))
        .sort(),
    variable: (id: string, name: string) => driver.state.localVariable(keyOf(id), name)?.value,
    expectEnded() {
      expect(instances()).toEqual([]);
      expect(driver.state.conditionalSubscriptions.table.size).toBe(0);
      expect(driver.state.compensationSubscriptions.isEmpty).toBe(true);
      expect(replayedState(driver).tables.dump()).toEqual(driver.state.tables.dump());
    },
  };
}

describe('a call activity', () => {
  const CHILD = `
    process child
      childStart: startEvent
      work: serviceTask type=work
      g1: childStart -> work`;

  test.each([
    [
      'an ad-hoc sub-process',
      `each: adHocSubProcess activeElements="=calls" outputCollection=results outputElement="=result" {
        call: callActivity calls=child
      }`,
    ],
    [
      'a multi-instance activity',
      'each: callActivity calls=child loop.inputCollection="=calls" loop.outputCollection=results loop.outputElement="=result"',
    ],
  ])('does not overwrite the output collection of %s', (_name, each) => {
    const run = start(
      `process p platform=8.9
        start: startEvent
        ${each}
        after: serviceTask type=after
        f1: start -> each
        f2: each -> after ${CHILD}`,
      { calls: ['call', 'call'] },
    );

    run.complete('work', { result: 1 });
    run.complete('work', { result: 2 });

    expect(run.variable('p', 'results')).toBe('[1,2]');
  });

  test('that propagates nothing shows the variables of its process to its end listeners', () => {
    const run = start(`process p
      start: startEvent
      call: callActivity calls=child propagateAllChildVariables=false listeners=end:audit
      f1: start -> call ${CHILD}`);

    run.complete('work', { result: 1 });

    expect([run.variable('call', 'result'), run.variable('p', 'result')]).toEqual(['1', undefined]);
  });

  test('catches the error of an element that a move has activated in its process', () => {
    const run = start(`process p
      start: startEvent
      call: callActivity calls=child
      failed: boundaryEvent attachedTo=call error=E
      repair: serviceTask type=repair
      f1: start -> call
      f2: failed -> repair ${CHILD}`);
    run.modify('#work>work', 'child');

    run.throwError('work', 'E');

    expect(run.working()).toEqual(['repair']);
  });

  test('without input mappings hands over the local variables that a client has given it', () => {
    const run = start(
      `process p
        start: startEvent
        before: serviceTask type=before
        call: callActivity calls=child propagateAllParentVariables=false
        f1: start -> before
        f2: before -> call ${CHILD}`,
      { outer: 1 },
    );

    run.modify('+call var:call={"local":2}');

    expect([run.variable('child', 'local'), run.variable('child', 'outer')]).toEqual(['2', undefined]);
  });
});

describe('a move by element id', () => {
  const MODEL = `process p
    start: startEvent
    each: subProcess loop.inputCollection="=[1,2,3]" {
      inner: startEvent
      a: serviceTask type=a
      b: serviceTask type=b
      g1: inner -> a
      g2: a -> b
    }
    after: serviceTask type=after
    f1: start -> each
    f2: each -> after`;

  test.each([
    ['#a>after', ['after']],
    ['#a>after@inferred', ['after']],
    ['#a>b@inferred', ['b', 'b', 'b']],
  ])('merges only the tokens that leave a multi-instance sub-process: %s', (move, working) => {
    const run = start(MODEL);

    run.modify(move);

    expect(run.working()).toEqual(working);
  });
});

describe('a compensation throw event', () => {
  test.each([
    ['*', ['later', 'undoA', 'undoB']],
    ['a', ['later', 'undoA']],
    ['b', ['later', 'undoB']],
  ])('in an ad-hoc sub-process sees the other inner instances: compensate=%s', (activity, working) => {
    const run = start(
      `process p
        start: startEvent
        h: adHocSubProcess activeElements="=todo" {
          a: task
          ca: boundaryEvent attachedTo=a compensatedBy=undoA
          undoA: serviceTask type=undo forCompensation=true
          b: task
          cb: boundaryEvent attachedTo=b compensatedBy=undoB
          undoB: serviceTask type=undo forCompensation=true
          later: serviceTask type=later
          decide: serviceTask type=decide
          throw: intermediateThrowEvent compensate=${activity}
          g1: b -> later
          g2: decide -> throw
        }
        f1: start -> h`,
      { todo: ['a', 'b', 'decide'] },
    );

    run.complete('decide');

    expect(run.working()).toEqual(working);
    for (const id of working) run.complete(id);
    run.expectEnded();
  });

  test('and its handler run their listeners, and an error of the handler is caught around the event', () => {
    const run = start(`process p
      start: startEvent
      outer: subProcess {
        s1: startEvent
        done: subProcess {
          s2: startEvent
          a: task
          ca: boundaryEvent attachedTo=a compensatedBy=undo
          undo: serviceTask type=undo forCompensation=true listeners=start:prepare
          h1: s2 -> a
        }
        throw: endEvent compensate=* listeners=start:before,end:never
        g1: s1 -> done
        g2: done -> throw
      }
      failed: boundaryEvent attachedTo=outer error=E
      repair: serviceTask type=repair
      f1: start -> outer
      f2: failed -> repair`);

    run.complete('throw');
    run.complete('undo');
    run.throwError('undo', 'E');

    expect(run.working()).toEqual(['repair']);
    run.complete('repair');
    run.expectEnded();
  });
});

describe('an inclusive join', () => {
  test('fires while the token that has turned away rests at the listener of a boundary event', () => {
    const run = start(`process p
      start: startEvent
      a: serviceTask type=a
      failed: boundaryEvent attachedTo=a error=E listeners=end:audit
      join: inclusiveGateway
      after: serviceTask type=after
      f1: start -> a
      f2: start -> join
      f3: a -> join
      f4: join -> after`);

    run.throwError('a', 'E');

    expect(run.working()).toEqual(['after', 'failed']);
  });
});

describe('a conditional event', () => {
  test('at a multi-instance activity is triggered by the result of the last instance', () => {
    const run = start(`process p
      start: startEvent
      each: serviceTask type=each loop.inputCollection="=[1,2]"
      found: boundaryEvent attachedTo=each condition="=found"
      handle: serviceTask type=handle
      f1: start -> each
      f2: found -> handle`);

    run.complete('each');
    run.complete('each', { found: true });

    expect(run.working()).toEqual(['handle']);
  });

  const withEventSubProcess = (attributes: string, startAttributes: string) => `process p
    start: startEvent
    last: serviceTask type=last
    f1: start -> last
    handler: subProcess triggeredByEvent=true ${attributes} {
      changed: startEvent condition="=found" ${startAttributes}
      handle: serviceTask type=handle
      g1: changed -> handle
    }`;

  test.each([true, false])(
    'starts its event sub-process by the last result of the scope: interrupting=%s',
    (interrupting) => {
      const run = start(withEventSubProcess('', `interrupting=${interrupting}`));

      run.complete('last', { found: true });

      expect(run.working()).toEqual(['handle']);
      run.complete('handle');
      run.expectEnded();
    },
  );

  test('does not hold its scope when its event sub-process is terminated at a start listener', () => {
    const run = start(withEventSubProcess('listeners=start:prepare', 'interrupting=false'));
    run.set({ found: true });

    run.modify('-handler');
    run.complete('last');

    run.expectEnded();
  });

  test.each(['completes', 'is interrupted'])(
    'inside an event sub-process stops waiting when that %s',
    (end) => {
      const run = start(`process p
      start: startEvent
      last: serviceTask type=last
      f1: start -> last
      outer: subProcess triggeredByEvent=true {
        first: startEvent condition="=true" interrupting=false
        handle: serviceTask type=handle
        g1: first -> handle
        nested: subProcess triggeredByEvent=true {
          second: startEvent condition="=found"
        }
      }
      stopper: subProcess triggeredByEvent=true {
        stop: startEvent condition="=stop"
        stopping: serviceTask type=stopping
        h1: stop -> stopping
      }`);
      if (end === 'completes') run.complete('handle');
      else run.set({ stop: true });

      run.set({ found: true });

      run.complete(end === 'completes' ? 'last' : 'stopping');
      run.expectEnded();
    },
  );
});

test.each([
  'work: serviceTask type="=jobType"',
  'work: task listeners=start:=jobType',
  'work: adHocSubProcess type="=jobType" {\n tool: task\n }',
])('a blank job type raises an incident instead of a job that no worker can take: %s', (work) => {
  const run = start(`process p\n start: startEvent\n ${work}\n f1: start -> work`, { jobType: ' ' });
  const [[incidentKey, { value }]] = run.driver.state.incidents.entries();
  expect([value.errorType, run.working()]).toEqual(['EXTRACT_VALUE_ERROR', []]);

  run.set({ jobType: 'work' });
  run.driver.send('INCIDENT', 'RESOLVE', incidentKey, {});

  expect(run.working()).toEqual(['work']);
});
