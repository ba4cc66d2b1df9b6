import { expect, test } from 'vitest';
import { JobLocations } from '../src/jobs/job-locations.js';

const STEPS = {
  announce: (locations) => locations.announced(1),
  confirm: (locations) => locations.found(1),
  claim: (locations) => locations.claim(1, false),
  full: (locations) => locations.activated(1, { hasJobs: true, mayHaveMore: true }),
  partial: (locations) => locations.activated(1, { hasJobs: true, mayHaveMore: false }),
  empty: (locations) => locations.activated(1, { hasJobs: false, mayHaveMore: false }),
  unreachable: (locations) => locations.unreachable(1),
};

function after(steps: string) {
  const queried = [];
  const locations = new JobLocations(async (partitionId) => void queried.push(partitionId));
  for (const step of steps.split(' ')) STEPS[step](locations);
  return { locations, queried };
}

test.each([
  ['announce announce', 1, 0],
  ['announce claim partial', 0, 0],
  ['announce claim full', 3, 0],
  ['full partial', 0, 0],
  ['full unreachable', 0, 0],
  ['full empty announce', 1, 0],
  ['empty announce', 0, 1],
  ['empty empty unreachable announce', 0, 1],
  ['empty confirm announce', 1, 0],
  ['empty partial announce', 1, 0],
  ['empty full', 3, 0],
])('after "%s", %i of three rounds activate, and %i queries are sent', (steps, rounds, queries) => {
  const { locations, queried } = after(steps);

  expect([1, 2, 3].filter(() => locations.claim(1, true))).toHaveLength(rounds);
  expect(queried).toHaveLength(queries);
});

test('in every state, an announcement during an activation leads to another activation or a query', () => {
  const results = ['full', 'partial', 'empty', 'unreachable'];
  for (const steps of results.flatMap((first) =>
    results.map((last) => `${first} confirm claim announce ${last}`),
  )) {
    const { locations, queried } = after(steps);
    expect([...locations.candidates(false), ...queried], steps).toContain(1);
  }
});

test('an empty batch has the unconfirmed announcements of other partitions verified', () => {
  const { locations, queried } = after('announce claim');
  locations.announced(2);
  locations.found(3);

  STEPS.empty(locations);

  expect([queried, locations.candidates(true)]).toEqual([[2], [3]]);
});

test('skipped last attempts wait for one round that takes them', () => {
  const { locations } = after('announce claim');

  locations.activated(1, { hasJobs: false, mayHaveMore: false, skipsLastAttempts: true });

  expect([false, true, true].map((takes) => locations.claim(1, takes))).toEqual([false, true, false]);
});
