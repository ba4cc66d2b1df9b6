// Responses that are changed for the versions of the Java client and of the command line that cannot read them.
import { instanceEvents } from '@grevy/api';
import { PROBLEM_KINDS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { readableTo } from '../src/http/older-clients.js';

it.each([
  ['camunda-client-java/8.8.14', undefined, '-1'],
  ['camunda-client-java/8.9.0', { resourceKey: '7' }, '-1'],
  ['camunda-client-java/8.10.0', { resourceKey: '7' }, null],
  [undefined, { resourceKey: '7' }, null],
])('gives %s what it can read', (userAgent, deletion, processInstanceKey) => {
  const responseAt = (path, response) => readableTo(userAgent, { path }, response);
  expect(responseAt('/resources/{resourceKey}/deletion', { resourceKey: '7' })).toEqual(deletion);
  expect(responseAt('/decision-instances/search', { items: [{ processInstanceKey: null }] })).toMatchObject({
    items: [{ processInstanceKey }],
  });
});

const EVENTS = '/grevy/process-instances/{processInstanceKey}/events';

it.each([
  ['grevy/1.5.0', 26, ['GAP']],
  ['grevy/1.6.0', 30, ['GAP', 'PARTITION_UNAVAILABLE']],
  ['grevy/1.6.0 (json)', 30, ['GAP', 'PARTITION_UNAVAILABLE']],
])('gives %s only the events that it knows', (userAgent, count, omissions) => {
  const kinds = JSON.parse(
    /\["INSTANCE_STARTED".*?\]/.exec(JSON.stringify(instanceEvents.shape(new Map())))[0],
  );
  const items = [...kinds, 'FUTURE'].map((kind) => ({ kind }));
  const response = { items, earlierCursor: 'c', omissions: ['GAP', 'PARTITION_UNAVAILABLE', 'FUTURE'] };
  expect(readableTo(userAgent, { path: EVENTS }, response)).toEqual({
    items: items.slice(0, count),
    earlierCursor: 'c',
    omissions,
  });
});

it.each(['grevy/1.7.0', 'grevy/1.10.0', 'grevy-client/1.5.0', undefined])(
  'gives %s every event',
  (userAgent) => {
    const response = { items: [{ kind: 'FUTURE' }], omissions: ['FUTURE'] };
    expect(readableTo(userAgent, { path: EVENTS }, response)).toBe(response);
  },
);

it.each([
  ['grevy/0.1.0', ['JOB']],
  ['grevy/1.6.0', ['JOB', 'SUSPENDED']],
])('gives %s only the wait states that it knows', (userAgent, known) => {
  const itemsOf = (kinds) => ({ items: kinds.map((kind) => ({ reason: { kind } })) });
  const path = '/grevy/process-instances/{processInstanceKey}/waiting-reasons';
  expect(readableTo(userAgent, { path }, itemsOf(['JOB', 'SUSPENDED', 'FUTURE']))).toEqual(itemsOf(known));
});

it('shows an older command line a problem that it does not know as one of the server, and hides none', () => {
  const list = {
    items: [{ kind: 'incidents' }, { kind: 'fast-loops', count: 2, jobType: 'pay' }],
    totals: PROBLEM_KINDS.map((kind) => ({
      kind,
      problems: Number(kind === 'fast-loops'),
      count: kind === 'fast-loops' ? 2 : 0,
    })),
    unchecked: [{ kind: 'stopped-schedules', reason: 'Down' }],
  };
  const { items, totals, unchecked } = readableTo('grevy/1.4.0', { path: '/grevy/problems' }, list);
  expect(items).toEqual([
    { kind: 'incidents' },
    { kind: 'server', count: 2, errorMessage: expect.stringMatching(/^Fast loops \(pay\): A loop/) },
  ]);
  expect(totals).toHaveLength(11);
  expect(totals.at(-1)).toEqual({ kind: 'server', problems: 1, count: 2 });
  expect(unchecked).toEqual([{ kind: 'server', reason: 'Down' }]);
});
