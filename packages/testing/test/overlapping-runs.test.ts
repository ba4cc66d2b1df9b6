// The recipe "Keep runs from overlapping", with the model as the guide prints it.
import { examplesOf } from '@grevy/test-support/repository/pages';
import { expect, test } from 'vitest';
import { TestEngine } from '../src/index.js';

const MODEL = examplesOf('docs/guides/messages-and-timers.md').find(({ name }) => name === 'sync.bpmn').text;

test.each([
  ['PT0S', 'skips', 1],
  ['PT59M', 'lets one of them wait', 2],
])('while a run outlasts three more, a time to live of %s %s', async (timeToLive, _, runs) => {
  await using engine = await TestEngine.start({ now: '2027-01-04T08:30:00Z', partitions: 3 });
  await engine.deploy({ name: 'sync.bpmn', content: MODEL.replace('PT0S', timeToLive) });

  await engine.advance('PT4H');
  expect(engine.instances('sync-schedule')).toHaveLength(4);
  expect(engine.instances('sync')).toHaveLength(1);

  engine.jobs('copy').complete();
  await engine.advance('PT1M');
  expect(engine.instances('sync')).toHaveLength(runs);

  await engine.advance('PT30M');
  expect(engine.instances('sync')).toHaveLength(runs + 1);
});
