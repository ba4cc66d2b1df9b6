// Values are made and changed by functions that are generated from their descriptions.
import { expect, it } from 'vitest';
import { VALUE_TYPES } from '../src/value-types.js';

const job = VALUE_TYPES.JOB.value;

it('given some fields, then the others have their defaults, in the order of the description', () => {
  const made = job.create({ retries: 0, type: 'charge' });

  expect(made).toMatchObject({ type: 'charge', retries: 0, deadline: -1, variables: '{}' });
  expect(Object.keys(made)).toEqual(Object.keys(job.create({})));
});

it('given no value for a field without a default, then the error names it', () => {
  expect(() => VALUE_TYPES.JOB_BATCH.value.create({} as never)).toThrow(
    'Expected the field type, but it is missing',
  );
});

it('given changes, then the copy has them, also empty ones, and the original stays', () => {
  const original = job.create({ type: 'charge', worker: 'w', retries: 3 });

  const changed = job.with(original, { worker: '', retries: 0 });

  expect(changed).toEqual({ ...original, worker: '', retries: 0 });
  expect(original).toMatchObject({ worker: 'w', retries: 3 });
});
