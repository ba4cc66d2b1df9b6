// Only a reference that an input mapping passes on unchanged is the place of a secret (spec 36 §7.2, ADR 225).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';
import { secretPlacesOfJob } from '../src/behaviours/jobs/jobs.js';

const KEY = 'camunda.secrets.KEY';

function started(source: string, limits = {}) {
  const scene = new InstanceScene(
    [`process p\n start: startEvent\n e: serviceTask type=t in.x='=${source}'\n f: start -> e`],
    { limits },
  );
  scene.start('p', { other: 'OTHER', text: KEY });
  return scene;
}

tableTest([
  [`replace(${KEY}, "KEY", other)`, []],
  [`text + ${KEY}`, [{ path: ['x'], text: KEY + KEY, references: [{ name: 'KEY', offset: KEY.length }] }]],
  [`${KEY} + string(string length(${KEY}))`, []],
  [`assert(${KEY}, ${KEY} = text)`, []],
  [`if ${KEY} = text then text else ${KEY} + other`, []],
])('the input %s has the places %j', (source, places) => {
  const scene = started(source);

  expect(scene.rows('jobs').map((job) => secretPlacesOfJob(scene.state, job, []))).toEqual([places]);
});

it(
  'raises an incident instead of losing the secrets if their search exceeds the budget',
  { tags: 'long' },
  () => {
    const source = `${KEY} + string(count(for i in 1..25000 return 1))`;

    const scene = started(source, { expressionTimeoutMs: 10 });

    expect(scene.rows('jobs')).toEqual([]);
    expect(scene.rows('incidents')).toMatchObject([
      {
        errorType: 'IO_MAPPING_ERROR',
        errorMessage: expect.stringMatching(/^Failed to find the secrets of the input mappings: .*10 ms/),
      },
    ]);
  },
);
