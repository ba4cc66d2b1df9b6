// An export says that it leaves job policies behind.
import { expect, it } from 'vitest';
import { findingsOfJobPolicies } from '../../src/target/shared-data/job-policies.js';

const serverWith = (...types: string[]) => ({
  json: async () => ({ items: types.map((jobType) => ({ jobType })) }),
});

it('names each job type that has a policy', async () => {
  expect(await findingsOfJobPolicies(serverWith())).toEqual([]);
  expect(await findingsOfJobPolicies(serverWith('charge', 'charge', 'mail'))).toMatchObject([
    { verdict: 'derived', reason: 'The job policies of charge, mail are not exported.' },
  ]);
});
