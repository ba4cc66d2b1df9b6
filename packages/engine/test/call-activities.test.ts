// What a call activity gives its called process, and which of its errors it catches (spec 11 §11.9, §11.11, spec 36 §6).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';
import { variablesOfJob } from '../src/behaviours/jobs/jobs.js';

const WORK = 'work: serviceTask type=work';

function called(attributes: string, variables = {}, child = WORK, options = {}) {
  const models = [
    `process child\n begin: startEvent\n g: begin -> work\n ${child}`,
    `process p\n start: startEvent\n f: start -> call\n call: callActivity calls=child ${attributes}`,
  ];
  const scene = new InstanceScene(models, options);
  return { scene, key: scene.start('p', variables) };
}

tableTest([
  ['', {}],
  ['in.x="=total"', { item: 'a', loopCounter: 1, x: 5 }],
])(
  'a call in a loop that does not pass all variables gives with "%s" the variables %j',
  (inputs, expected) => {
    const loop = 'loop.inputCollection="=items" loop.inputElement=item propagateAllParentVariables=false';

    const { scene } = called(`${loop} ${inputs}`, { items: ['a'], total: 5 });

    expect(JSON.parse(variablesOfJob(scene.state, scene.rows('jobs')[0], []))).toEqual(expected);
  },
);

it('raises an incident for a business id that is too long', () => {
  const incidentsFor = (length: number) =>
    called('businessId="=id"', { id: 'x'.repeat(length) }).scene.rows('incidents');

  expect(incidentsFor(256)).toEqual([]);
  expect(incidentsFor(257)).toMatchObject([
    {
      errorType: 'EXTRACT_VALUE_ERROR',
      errorMessage:
        "Expected the business id to have at most 256 characters, but it has 257. It is the result of the expression 'id'.",
    },
  ]);
});

it("lists the caller's error events, and then says why that of the called process was skipped", () => {
  const child = `work: subProcess {
      inner: startEvent
      fail: endEvent error=FIRST
      h: inner -> fail
      handler: subProcess triggeredByEvent=true {
        caught: startEvent error=FIRST
        again: endEvent error=SECOND
        i: caught -> again
      }
    }
    skipped: boundaryEvent attachedTo=work error=SECOND`;

  const { scene } = called('\n other: boundaryEvent attachedTo=call error=OTHER', {}, child);

  expect(scene.rows('incidents')[0].errorMessage).toContain(
    "but it was not caught. Available error events are [OTHER]. 'skipped' cannot catch this error",
  );
});

tableTest(
  [2, 3, 4, 5, 6].flatMap((count) => [
    ['THROW_ERROR', count],
    ['COMPLETE', count],
  ]),
)(
  'takes no flow for a %s in the called process after %i commands of a cancellation',
  (intent, maxCommandsInBatch) => {
    const behind =
      '\n caught: boundaryEvent attachedTo=call error=E\n next: task\n h: caught -> next\n i: call -> next';
    const { scene, key } = called(behind, {}, WORK, { limits: { maxCommandsInBatch } });
    scene.pause();
    scene.cancel(key);
    scene.send('JOB', intent, scene.rows('jobs')[0].key, { errorCode: 'E' });

    scene.resume();

    expect(scene.written('SEQUENCE_FLOW_TAKEN').map(({ elementId }) => elementId)).toEqual(['f', 'g']);
    expect(scene.written('ELEMENT_ACTIVATING', 'caught')).toEqual([]);
    scene.assertNothingIsLeft();
  },
);
