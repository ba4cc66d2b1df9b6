// A deadline that can raise no alert is named at deployment and by `grevy check`, and does not reject its model.
import { deadlineMsOf } from '@grevy/protocol/process-deadline';
import { deadlines, oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { expect, test } from 'vitest';
import { modelWarnings } from '../src/model-warnings/model-warnings.js';

const warningsOf = (extensions: string, step = STEPS.job) =>
  modelWarnings([{ name: 'a.bpmn', content: Buffer.from(oneStepProcess('a', step, extensions)) }]).map(
    ({ message }) => message,
  );

test.each([
  ['P2W', 1_209_600],
  [' P1DT2H3M4S ', 93_784],
  ['PT90M', 5_400],
])('%s is a deadline', (value, seconds) => {
  expect([deadlineMsOf(value), warningsOf(deadlines(value))]).toEqual([seconds * 1_000, []]);
});

test.each(['', 'P', 'P1DT', 'PT0S', '-P1D', 'P1M', '3 days', '=due', `P${'9'.repeat(20)}D`])(
  '"%s" is none',
  (value) => {
    expect(warningsOf(deadlines(value))).toEqual([
      `a.bpmn, line 3, element 'a': io.grevy:deadline has no effect here: expected a duration without months or years, such as PT4H, P3D or P2W, but found '${value}'.`,
    ]);
  },
);

test('a second deadline, and the deadline of a task, have no effect', () => {
  expect(warningsOf(deadlines('P1D', 'P2D'), `<task id="step">${deadlines('P1D')}</task>`)).toEqual([
    expect.stringContaining('only the first deadline of a process counts'),
    expect.stringMatching(/element 'step'.* must be a zeebe:property of the process/),
  ]);
});
