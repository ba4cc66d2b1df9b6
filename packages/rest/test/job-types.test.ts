// A worker counts only for the jobs that its permissions and tenants let it activate.
import { expect, it } from 'vitest';
import { askedInsteadOf, unservedAmong } from '../src/job-types.js';

const JOBS = { processDefinitionId: 'claim', tenantId: 'north', waiting: 2 };
const PERMITTED = { tenantIds: ['north'], processIds: ['claim'] };
const DENIED = { tenantIds: ['north'], processIds: ['order'] };

it.each([
  ['a permitted poll beside a denied one', [DENIED, PERMITTED], [], []],
  ['a poll for all processes', [{ tenantIds: ['north'] }], [], []],
  ['a denied poll', [DENIED], [], ['UPDATE_PROCESS_INSTANCE']],
  ['a denied stream', [], [DENIED], ['UPDATE_PROCESS_INSTANCE']],
  ['a poll for another tenant', [{ tenantIds: ['south'] }], [], [null]],
])('judges %s', (_, polls, streams, missing) => {
  expect(unservedAmong([JOBS], [...polls, ...streams])).toEqual(
    missing.map((missingPermission) => ({ ...JOBS, missingPermission })),
  );
});

it.each([
  ['has not asked since the job came', 1_000, 0, ['emial']],
  ['has asked since', 2_500, 0, []],
  ['is busy', 1_000, 1, []],
])('judges other types as typos when the worker of a type %s', (_, lastAskedMs, activated, candidates) => {
  const jobs = { type: 'email', activated, oldestWaitingDate: new Date(2_000).toISOString() };
  const seen = [
    { jobType: 'email', lastAskedMs },
    { jobType: 'emial', lastAskedMs: 3_000 },
  ];

  expect(askedInsteadOf(jobs, seen)).toEqual(candidates);
});
