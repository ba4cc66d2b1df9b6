// Reading a Grevy server says that its job policies and the pauses of its schedules are left behind.
import { expect, it } from 'vitest';
import { sharedData } from '../../src/readers/rest/shared-data.js';
import { SourceApi } from '../../src/readers/rest/source-api.js';
import { findingsOfJobPolicies, readJobPolicies } from '../../src/target/shared-data/job-policies.js';

const SCHEDULES = [true, false].map((paused) => ({
  tenantId: 'acme',
  processDefinitionId: 'billing',
  elementId: paused ? 'monthly' : 'daily',
  paused,
}));
const serverWith = (...items: object[]) => ({
  json: async (method: string, path: string) =>
    method === 'GET'
      ? { items: path.endsWith('schedules') ? SCHEDULES : items }
      : { items: [], page: { totalItems: 0 } },
});
const SOURCE = serverWith(
  { tenantId: '<default>', jobType: 'charge', processDefinitionId: null, paused: false, maxActive: 5 },
  { tenantId: 'acme', jobType: 'mail', processDefinitionId: 'order', elementId: null, paused: true },
);
const FINDING = {
  verdict: 'derived',
  reason:
    "These job policies are not imported: 'mail in order' of the tenant 'acme' (paused), 'charge' (at most 5 active).",
};

it('names each policy in an export', async () => {
  expect(findingsOfJobPolicies(await readJobPolicies(serverWith()))).toEqual([]);
  expect(findingsOfJobPolicies(await readJobPolicies(SOURCE))).toMatchObject([FINDING]);
});

it('names each policy of a source that is read through its searches', async () => {
  const findings = [];
  await sharedData(new SourceApi(SOURCE), findings).next();
  expect(findings).toMatchObject([
    FINDING,
    { reason: "The pauses of these schedules are not imported: 'billing/monthly' of the tenant 'acme'." },
  ]);
});
