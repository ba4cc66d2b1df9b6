// What `npm run dev` of the templates says about the waiting jobs of a type.
import { expect, it } from 'vitest';
import { problemsOf } from '../template/shared/scripts/watch-jobs.mjs';

const PLACE = { processDefinitionId: 'order', elementId: 'pay' };
const JOBS = {
  ...PLACE,
  type: 'charge',
  waiting: 1,
  activated: 0,
  oldestWaitingDate: '2020-01-01T00:00:00Z',
  workers: [],
  unserved: [],
  similarType: null,
};
const workers = [{ lastAskedDate: '2999-01-01T00:00:00Z' }];

it.each([
  ['have a worker', { workers }, []],
  ['back off after a failure', { workers, oldestWaitingDate: null }, []],
  ['have a misspelt worker', { similarType: 'chrage' }, [/no worker polls.*'chrage'/]],
  [
    'are forbidden',
    { workers, unserved: [{ ...PLACE, missingPermission: 'P' }] },
    [/lacks the permission P/],
  ],
])('jobs that %s', (_, state, problems) => {
  expect(problemsOf({ ...JOBS, ...state })).toEqual(problems.map((each) => expect.stringMatching(each)));
});
