// The series of job types are limited, and no event is lost to the limit.
import { Registry } from '@prometheus-io/client';
import { expect, it } from 'vitest';
import { MAX_COUNTED_JOB_TYPES, MIN_COUNTED_JOB_TYPES } from '../src/limits.js';
import { JobEventCounter } from '../src/metrics/job-event-counter.js';

const DAY_MS = 86_400_000;

it('counts further job types together, until idle types have lost their series', async () => {
  const registry = new Registry();
  const counter = new JobEventCounter(registry, '1');
  const counts = async () => {
    const [{ values }] = await registry.getMetricsAsJSON();
    return new Map(values.map(({ labels, value }) => [labels.type, value]));
  };
  for (let index = 0; index < MAX_COUNTED_JOB_TYPES + 5; index += 1) counter.inc('created', `t${index}`);
  counter.advance(7 * DAY_MS);
  counter.inc('created', 't0');
  expect((await counts()).size).toBe(MAX_COUNTED_JOB_TYPES + 1);

  counter.advance(8 * DAY_MS);
  counter.inc('created', 'new');

  expect((await counts()).size).toBe(MIN_COUNTED_JOB_TYPES + 2);
  expect(Object.fromEntries(await counts())).toMatchObject({ t0: 2, new: 1, '(other)': 5 });
});
