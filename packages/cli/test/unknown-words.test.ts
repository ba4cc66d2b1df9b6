// What a word without a prefix means on a server that has nothing of that name.
import { INCIDENT_TERMS, JOB_TERMS } from '@grevy/api/search';
import { expect, it, onTestFinished, vi } from 'vitest';
import { selectWithinInstances } from '../src/commands/instances/instance-selection.js';

const EMPTY = { send: async () => ({ items: [], page: { totalItems: 0, endCursor: null } }) };

it('is a job type for a list of jobs, with a note', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());

  expect(await selectWithinInstances(['charge-card'], JOB_TERMS, EMPTY)).toEqual({ type: 'charge-card' });
  expect(write.mock.calls.join()).toContain("'charge-card' is neither a key nor a job type");
});

it('is an error for a change of jobs', async () => {
  await expect(selectWithinInstances(['charge-card'], JOB_TERMS, EMPTY, {})).rejects.toThrow(
    'type:charge-card for a job type',
  );
});

it('is an error for incidents, whose advice has a prefix for a business ID', async () => {
  await expect(selectWithinInstances(['P-33'], INCIDENT_TERMS, EMPTY)).rejects.toThrow(
    'write find:P-33 for a business ID, a tag or a value, or process:P-33 for a process.',
  );
  await expect(selectWithinInstances(['find:P-33'], INCIDENT_TERMS, EMPTY)).resolves.toBeDefined();
});
