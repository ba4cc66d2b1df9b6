// What `grevy job-policy` sends and prints.
import { expect, it } from 'vitest';
import { bodiesOf, containing, grevy, pageOf, rejected } from './mock-api.js';

const PATH = '/grevy/job-policies';
const SCOPE = { tenantId: '<default>', jobType: 'pay', processDefinitionId: null, elementId: null };
const NARROW = { tenantId: 'acme', jobType: 'pay', processDefinitionId: 'order', elementId: 'charge' };
const backoff = { initialDelayMs: 1_000, factor: 2, maxDelayMs: 60_000 };
const STORED = { ...SCOPE, backoff, maxTimeouts: 3, maxActive: 5 };
const policy = (words: string, routes = {}) =>
  grevy(`job-policy ${words}`, {
    [`GET ${PATH}`]: {
      items: [
        { ...NARROW, paused: true },
        { ...STORED, paused: true, rate: null },
      ],
    },
    [`PUT ${PATH}`]: (body) => body,
    ...Object.fromEntries(
      ['pause', 'resumption', 'deletion'].map((end) => [`POST ${PATH}/${end}`, (body) => body]),
    ),
    'POST /jobs/search': ({ filter }) => pageOf(filter.tenantId === 'acme' ? [] : [{}]),
    ...routes,
  });

it.each([
  ['--max-active 7 --max-timeouts none', { maxActive: 7, maxTimeouts: undefined }],
  ['--rate 100/m', { rate: { activations: 100, periodMs: 60_000 } }],
  ['--rate 3/10s --backoff none', { rate: { activations: 3, periodMs: 10_000 }, backoff: undefined }],
  ['--backoff-factor 1.5 --max-backoff 2m', { backoff: { ...backoff, factor: 1.5, maxDelayMs: 120_000 } }],
])('keeps the other fields with %s, and never sends the pause', async (flags, changes) => {
  expect(bodiesOf(await policy(`set pay ${flags}`), `PUT ${PATH}`)).toEqual([{ ...STORED, ...changes }]);
});

it.each([
  ['--process order', 'Name a field to change'],
  ['--element charge --max-active 1', '--element needs --process'],
  ['--tenant= --max-active 1', '--tenant needs'],
  ['--backoff-factor 2', 'need a --backoff'],
  ['--max-backoff 1h', 'need a --backoff'],
  ['--backoff soon', 'Expected a duration'],
  ['--max-active 1e3', 'Expected a number'],
  ['--rate 100', 'Expected a rate'],
])('refuses %s', async (flags, text) => {
  const result = await policy(`set ship ${flags}`);
  expect([result.exitCode, result.stderr, bodiesOf(result, `PUT ${PATH}`)]).toEqual([
    2,
    containing(text),
    [],
  ]);
});

it.each([
  [
    'list',
    [
      'TYPE|TENANT|PROCESS|ELEMENT|POLICY',
      'pay|acme|order|charge|paused',
      containing('pay|paused, at most 5'),
    ],
  ],
  ['set ship --max-active none', ['ship: no policy']],
  [
    'set ship --max-active 1 --tenant acme',
    ['ship: at most 1 active', '! No job matches this policy so far.'],
  ],
  ['pause pay --process order --element charge', ['Paused pay in order/charge']],
  ['pause pay --tenant acme', ['Paused pay', '! No job matches this policy so far.']],
  ['resume pay --process order', ['Resumed pay in order', containing('! Another policy still pauses')]],
  ['resume pay --tenant other', ['Resumed pay']],
  ['resume pay', ['Resumed pay'], { [`GET ${PATH}`]: { items: [STORED] } }],
  ['delete ship', ['Deleted the policy of ship']],
])('reports "%s"', async (words, output, routes = {}) => {
  expect((await policy(words, routes)).output).toEqual(output);
});

it.each(['pause pay', 'set pay --max-active 1'])('prints no warning for "%s" with --json', async (words) => {
  expect(await policy(`${words} --tenant acme --json`)).toMatchObject({ exitCode: 0, stderr: '' });
});

const FORBIDDEN =
  "Insufficient permissions to perform operation 'SUSPEND_PROCESS_INSTANCE' on resource 'PROCESS_DEFINITION', required resource identifiers are one of '[*]'";

it.each([
  ['pay', FORBIDDEN, [containing('Name your process with --process')]],
  ['pay --process order', FORBIDDEN, []],
  ['pay', 'No', []],
])('suggests a process only if that would help "pause %s": %s', async (words, detail, advice) => {
  const { output } = await policy(`pause ${words}`, { [`POST ${PATH}/pause`]: rejected(403, detail) });
  expect(output).toEqual([`! grevy: ${detail} (CODE)`, ...advice]);
});
