import { VALUE_TYPES, makeKey } from '@grevy/protocol';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { callCodec } from '../src/grpc/contract.js';
import { activatedJob } from '../src/jobs/activated-job.js';
import { fitIntoMessage } from '../src/jobs/response-size.js';
import { document } from './answers.js';

function jobsWith(lengths: readonly number[]) {
  return lengths.map((length, index) => ({
    name: index,
    key: makeKey(1, index),
    job: VALUE_TYPES.JOB.value.create({ variables: document(`{"ä":"${'x'.repeat(length)}"}`) }),
  }));
}

const { encodeResponse } = callCodec('ActivateJobs');

test('the message never exceeds the limit, no job is lost, and nothing that fits is left out', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 0, max: 2000 }), { maxLength: 12 }),
      fc.integer({ min: 100, max: 8000 }),
      (lengths, maxBytes) => {
        const jobs = jobsWith(lengths);
        const { fitting, tooMany } = fitIntoMessage(jobs, maxBytes);
        const size = encodeResponse({ jobs: fitting.map(({ key, job }) => activatedJob(key, job)) }).length;

        expect(size).toBeLessThanOrEqual(maxBytes);
        expect([...fitting, ...tooMany].map(({ name }) => name).sort((a, b) => a - b)).toEqual(
          jobs.map(({ name }) => name),
        );
        if (encodeResponse({ jobs: jobs.map(({ key, job }) => activatedJob(key, job)) }).length <= maxBytes) {
          expect(tooMany).toEqual([]);
        }
      },
    ),
  );
});

test('a job that does not fit is set aside, later ones may still go', () => {
  const { fitting, tooMany } = fitIntoMessage(jobsWith([100, 5000, 100]), 1000);

  expect(fitting.map(({ name }) => name)).toEqual([0, 2]);
  expect(tooMany.map(({ name }) => name)).toEqual([1]);
});

test('the properties that a task listener gets from its headers count towards the limit', () => {
  const customHeaders = document(JSON.stringify({ 'io.camunda.zeebe:assignee': '名'.repeat(1000) }));
  const job = VALUE_TYPES.JOB.value.create({ jobKind: 'TASK_LISTENER', customHeaders });
  const key = makeKey(1, 1);
  const size = encodeResponse({ jobs: [activatedJob(key, job)] }).length;

  expect(fitIntoMessage([{ key, job }], size).fitting).toHaveLength(1);
  expect(fitIntoMessage([{ key, job }], size - 1).fitting).toEqual([]);
});
