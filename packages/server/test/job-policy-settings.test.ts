// The setting `grevy.jobs.policies`.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

function policiesOf(entries: string, environment = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-policies-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'application.yaml');
  writeFileSync(file, `grevy.jobs.policies: [${entries}]`);
  return loadConfiguration({ file, environment }).server.broker.partitions.engine.jobPolicies;
}

it('reads a file, which variables override and extend', () => {
  const policies = policiesOf(
    '{ jobType: charge, maxActive: 5, backoff: { initial-delay: 30s, factor: 1.5 } }',
    {
      GREVY_JOBS_POLICIES_0_MAX_ACTIVE: '2',
      GREVY_JOBS_POLICIES_1_JOBTYPE: 'mail',
      GREVY_JOBS_POLICIES_1_TENANTID: 'shop',
      GREVY_JOBS_POLICIES_1_RATE_ACTIVATIONS: '10',
      GREVY_JOBS_POLICIES_1_RATE_PERIOD: '1m',
    },
  );
  expect(policies).toMatchObject([
    { jobType: 'charge', maxActive: 2, initialBackoffMs: 30_000, backoffFactorPercent: 150, paused: false },
    { jobType: 'mail', tenantId: 'shop', rateActivations: 10, ratePeriodMs: 60_000 },
  ]);
  expect(policiesOf('')).toBeUndefined();
});

it.each([
  ['{ jobType: a, maxActiv: 5 }', 'policies.0.maxActiv: Expected a list'],
  ['{ maxActive: 5 }', 'jobType is missing'],
  ['{ jobType: a, maxActive: 0 }', 'maxActive'],
  ['{ jobType: a, paused: maybe }', 'true or false'],
  ['{ jobType: a, paused: true, processDefinitionId: "" }', 'processDefinitionId: Expected one value'],
  ['{ jobType: a, rate: { activations: 5 } }', 'rate.period is missing'],
  ['{ jobType: a, backoff: { initialDelay: soon } }', 'initialDelay: expected a duration'],
  ['{ jobType: a, maxActive: 1 }, { jobType: a, maxTimeouts: 1 }', 'policies.1: Another entry'],
])('refuses %s', (entries, message) => {
  expect(() => policiesOf(entries)).toThrow(message);
});
