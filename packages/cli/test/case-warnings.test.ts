// Without a correction, the warnings of many cases come in one request.
import { MAX_CHECKED_CASES } from '@grevy/api';
import { expect, it, vi } from 'vitest';
import { Correction } from '../src/commands/incidents/correction.js';
import { RestFailure } from '../src/rest/rest-client.js';

const RESULT = { changes: [], kept: [], hasMoreKept: false };
const KEPT = { ...RESULT, hasMoreKept: true };

async function resolve(count: number, respond: (cases: readonly { incidentKey: string }[]) => object) {
  const send = vi.fn(async (_method, _path, { cases }) => respond(cases));
  const sendText = vi.fn(async () => KEPT);
  const correction = await Correction.of({}, { send, sendText });
  const incidents = Array.from({ length: count }, (_, key) => ({
    incidentKey: `${key}`,
    processInstanceKey: `9${key}`,
  }));
  await Promise.all(incidents.map((incident) => correction.applyTo(incident, incidents)));
  return {
    batches: send.mock.calls.length,
    alone: sendText.mock.calls.length,
    warnings: correction.report().warnings,
  };
}

it('asks for as many cases together as a request may have, and reports their warnings', async () => {
  const outcome = await resolve(2 * MAX_CHECKED_CASES, (cases) => ({
    items: cases.map(({ incidentKey }) => (incidentKey === '77' ? KEPT : RESULT)),
  }));

  expect(outcome).toEqual({ batches: 2, alone: 0, warnings: [expect.stringContaining('old value')] });
});

it('loses no warning if one case of a batch is rejected', async () => {
  const outcome = await resolve(3, () => {
    throw new RestFailure('No such incident was found', 404, 'NOT_FOUND');
  });

  expect(outcome).toEqual({ batches: 1, alone: 3, warnings: [expect.stringContaining('old value')] });
});
