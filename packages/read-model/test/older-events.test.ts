// The history of releases before 1.6 lacks the notes of instances and the writers of values.
import { sentenceOf } from '@grevy/api/instance-events';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, it } from 'vitest';

const MODEL = `process order
  start: startEvent
  total: scriptTask script="=1" result=total
  warn: intermediateThrowEvent signal=late
  fork: parallelGateway
  late: intermediateCatchEvent signal=late
  pause: task
  done: endEvent name=Done
  f1: start -> total
  f2: total -> fork
  f3: fork -> late
  f4: fork -> pause
  f5: pause -> warn
  f6: late -> done`;

it('leaves out the facts that older history lacks, and still lists each value once', () => {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  const processInstanceKey = scenario.create('order');
  scenario.catchUp();
  const lines = () =>
    scenario
      .ask('instance-events', { processInstanceKey, limit: 100, allSteps: true, nowMs: 0 })
      .items.map((event) =>
        [sentenceOf(event).join(''), ...event.variables.map(({ name }) => name)].join(' | '),
      )
      .filter((line) => /total|late|ended/.test(line));
  expect(lines()).toEqual([
    'total was completed | total',
    'The signal late arrived at late',
    'order ended at Done',
  ]);

  scenario.database.exec('DELETE FROM instanceNotes; UPDATE variables SET writer = NULL');
  expect(lines()).toEqual([
    'Variables were set in order | total',
    'total was completed',
    'Reached late',
    'order ended at Done',
  ]);
});
