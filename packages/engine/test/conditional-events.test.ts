import { NO_KEY } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { replayedState } from '@grevy/test-support/engine/replay';
import { modify } from '@grevy/test-support/transcripts/modify-step';

function start(model: string, limits: object) {
  const driver = new EngineDriver({ limits });
  driver.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(modelToXml(model)) }]);
  const scopeKey = driver.create('p').record.value.processInstanceKey;
  const set = (variables: string) =>
    driver.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, { scopeKey, variables });
  return { driver, set };
}

function completions(driver: EngineDriver, elementId: string): number {
  return driver.records.filter(
    ({ intent, value }) => intent === 'ELEMENT_COMPLETED' && value.elementId === elementId,
  ).length;
}

test('one write triggers more subscriptions than a batch has room for', { tags: 'long' }, () => {
  const { driver, set } = start(
    `process p
      start: startEvent
      each: subProcess loop.inputCollection="=for i in 1..600 return i" {
        inner: startEvent
        wait: intermediateCatchEvent condition="=go"
        f2: inner -> wait
      }
      f1: start -> each`,
    { maxBatchBytes: 100_000 },
  );

  expect(set('{"go":true}').kind).toBe('accepted');

  expect(completions(driver, 'wait')).toBe(600);
  expect(completions(driver, 'p')).toBe(1);
  expect(driver.state.conditionalSubscriptions.table.size).toBe(0);
  expect(replayedState(driver).tables.dump()).toEqual(driver.state.tables.dump());
});

const selfTriggering = (condition: string, secondWrite: string) => `
  process p
    start: startEvent
    wait: intermediateCatchEvent condition="=stop"
    f1: start -> wait
    handler: subProcess triggeredByEvent=true {
      changed: startEvent interrupting=false condition="${condition}"
      first: scriptTask script="=x + 1" result=x
      second: scriptTask script="=x + 1" result=${secondWrite}
      f2: changed -> first
      f3: first -> second
    }`;

test('a condition that triggers itself is an ordinary loop', { tags: 'long' }, () => {
  const { driver, set } = start(selfTriggering('=x < 200', 'other'), { maxQueuedTriggers: 20 });

  set('{"x":0}');

  expect(completions(driver, 'handler')).toBe(200);
  expect(driver.state.incidents.size).toBe(0);
});

test('triggers that multiply stop with an incident, and resolving it catches up on what was missed', () => {
  const { driver, set } = start(selfTriggering('=x >= 0', 'x'), { maxQueuedTriggers: 20 });

  set('{"x":0}');
  const incidents = [...driver.state.incidents.entries()];
  expect(incidents.map(([, { value }]) => [value.elementId, value.errorType])).toEqual([
    ['p', 'CONDITION_ERROR'],
  ]);
  set('{"stop":true}');
  expect(completions(driver, 'wait')).toBe(0);

  driver.send('INCIDENT', 'RESOLVE', incidents[0][0], {});
  expect(completions(driver, 'p')).toBe(1);
});

test('an interrupting event sub-process that a client has started runs again if its last step makes its condition true', () => {
  const driver = new EngineDriver();
  const model = `process p
    start: startEvent
    handler: subProcess triggeredByEvent=true {
      changed: startEvent interrupting=true condition="=x > 1"
      raise: scriptTask script="=2" result=x
      f1: changed -> raise
    }`;
  driver.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(modelToXml(model)) }]);

  driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
    bpmnProcessId: 'p',
    startInstructions: [{ elementId: 'raise' }],
  });

  expect(['changed', 'raise', 'p'].map((id) => completions(driver, id))).toEqual([1, 2, 1]);
  expect(replayedState(driver).tables.dump()).toEqual(driver.state.tables.dump());
});

test('a modification lets a scope complete whose interruption has cut off another event sub-process', () => {
  const { driver, set } = start(
    `process p
      start: startEvent
      wait: serviceTask type=wait
      end: endEvent
      f1: start -> wait
      f2: wait -> end
      note: subProcess triggeredByEvent=true {
        noted: startEvent interrupting=false condition="=paid"
      }
      stop: subProcess triggeredByEvent=true {
        stopped: startEvent interrupting=true condition="=paid"
        clean: serviceTask type=clean
        f3: stopped -> clean
      }`,
    {},
  );
  set('{"paid":true}');
  const keyOf = (id: string) =>
    [...driver.state.elementInstances.entries()].find(([, { value }]) => value.elementId === id)[0];

  modify(driver, ['p', '+end', '-stop'], keyOf);

  expect(['note', 'p'].map((id) => completions(driver, id))).toEqual([0, 1]);
  expect(replayedState(driver).tables.dump()).toEqual(driver.state.tables.dump());
});
