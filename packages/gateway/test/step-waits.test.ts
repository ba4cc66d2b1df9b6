// The limit of open waits, and their end when the caller loses access.
import { FULL_ACCESS } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { MAX_OPEN_STEP_WAITS } from '../src/limits.js';
import { StepWaits } from '../src/step-waits.js';

const untilAborted = (_request, _access, signal) =>
  new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

it(
  'rejects a wait above the limit, until a caller who loses access frees a place',
  { tags: 'long' },
  async () => {
    const waits = new StepWaits(untilAborted, SYSTEM_RUNTIME);
    const open = (caller = {}) =>
      waits
        .serve({ requestTimeout: 1 }, { access: FULL_ACCESS, ...caller }, () => undefined)
        .catch(({ message }) => message);
    let revoke;
    const first = open({ onAccessChange: (listener) => void (revoke = listener) });
    for (let count = 1; count < MAX_OPEN_STEP_WAITS; count++) void open();
    expect(await open()).toContain('MAX_OPEN_STEP_WAITS');

    revoke(new Error('revoked'));

    expect(await first).toBe('revoked');
    const admitted = open();
    waits.close();
    expect(await admitted).toContain('shutting down');
  },
);

it('takes a place from the caller who holds them all', async () => {
  const waits = new StepWaits(
    (request, ...rest) => (request.isObserved ? untilAborted(request, ...rest) : new Promise(() => {})),
    SYSTEM_RUNTIME,
  );
  const open = (name, isObserved = true) =>
    waits
      .serve({ isObserved }, { access: { ...FULL_ACCESS, sender: { kind: 'user', name } } }, () => undefined)
      .catch(({ message }) => message);
  const oldest = open('eve');
  for (let count = 1; count < MAX_OPEN_STEP_WAITS; count++) void open('eve', false);

  const admitted = open('ana');

  expect(await oldest).toContain('MAX_OPEN_STEP_WAITS');
  expect(await open('eve')).toContain('MAX_OPEN_STEP_WAITS');
  waits.close();
  expect(await admitted).toContain('shutting down');
});
