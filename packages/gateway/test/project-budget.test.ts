// A project may be deployed in parts, so only the files of one deployment share a budget (ADR 185).
import { cycleAfter, NESTED_LOOPS, timers } from '@grevy/test-support/models/costly-files';
import { expect, it } from 'vitest';
import { readModels, type FileSet } from '../src/model-check/read-models.js';

const RUNTIME = { nowMs: 0, zone: 'UTC', random: () => 0 };
const HALF_THE_BUDGET = cycleAfter('for i in 1..2500 return abs(i)');

function problemsOf(set: FileSet, ...files: readonly { resourceName: string; resource: Uint8Array }[]) {
  const local = files.map(({ resourceName: name, resource }) => ({ path: name, name, content: resource }));
  return readModels(local, RUNTIME, set).flatMap(({ problems }) => problems.map(({ message }) => message));
}

it('accepts a project that is too large for one deployment', () => {
  const files = [timers(1, HALF_THE_BUDGET, 'a'), timers(1, HALF_THE_BUDGET, 'b')];

  expect(problemsOf('deployment', ...files)).toEqual([expect.stringContaining('Deploy fewer files')]);
  expect(problemsOf('project', ...files)).toEqual([]);
});

it('still rejects a file that no deployment would accept, and an ID that two files have', () => {
  const valid = timers(1, 'R/PT1H', 'a');

  expect(problemsOf('project', timers(300, NESTED_LOOPS), valid, valid)).toEqual([
    expect.stringContaining('The file exceeds its budget'),
    expect.stringContaining('Duplicated process id'),
  ]);
});
