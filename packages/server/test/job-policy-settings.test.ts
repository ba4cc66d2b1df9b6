// The settings below `grevy.jobs`.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

function load(yaml: string, environment = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-policies-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'application.yaml');
  writeFileSync(file, `grevy.jobs.${yaml}`);
  const { server, notices } = loadConfiguration({ file, environment });
  return { ...server.broker.partitions.engine, notices };
}

const policiesOf = (entries: string, environment = {}) =>
  load(`policies: [${entries}]`, environment).jobPolicies;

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

it('has a default backoff only if it is set', () => {
  expect(load('policies: []').defaultJobBackoff).toBeUndefined();
  expect(
    load('defaultBackoff: { initialDelay: 30s, maxDelay: 1m }', {
      GREVY_JOBS_DEFAULTBACKOFF_MAX_DELAY: '2m',
    }),
  ).toMatchObject({
    defaultJobBackoff: { initialBackoffMs: 30_000, backoffFactorPercent: 200, maxBackoffMs: 120_000 },
    notices: [],
  });
  expect(() => load('defaultBackoff: { factor: 3 }')).toThrow('defaultBackoff: initialDelay is missing');
  expect(() => load('defaultBackoff: { delay: 3s }')).toThrow('Expected the fields initialDelay');
  expect(load('defaultBackoff: 30s').notices).toEqual([expect.stringContaining('is ignored')]);
});

it.each([
  'policies: [{ jobType: a, rate: { activations: 5, period: 60 } }]',
  'defaultBackoff: { initialDelay: 60 }',
])('warns of the duration without a unit in %s', (yaml) => {
  expect(load(yaml).notices).toEqual([expect.stringContaining('60 has no unit, and means 60 milliseconds')]);
});
