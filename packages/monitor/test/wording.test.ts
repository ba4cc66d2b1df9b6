// How the monitor puts authors, outcomes, rejections and waiting jobs into words.
import { NOW } from './mock-page.js';
import { INSTANCE_TERMS, termsOf } from '@grevy/api/search';
import { expect, it } from 'vitest';
import { isExternal, noteOn, titleOf } from '../src/admin/words.js';
import { alreadyDoneText } from '../src/format/already-done.js';
import { authorText } from '../src/format/authors.js';
import { toCause } from '../src/format/causes.js';
import { callText, exportCommand, resolveCommand, searchCommand } from '../src/format/commands.js';
import { gigabytes, numberText, shortNumber } from '../src/format/numbers.js';
import { outcomeOf } from '../src/format/outcome.js';
import { messageOf } from '../src/format/reasons.js';
import { formatMissingPermission, formatRejection } from '../src/format/rejections.js';
import { screenOf } from '../src/frame/screens.js';
import {
  formatCommand,
  formatFailure,
  formatProgress,
  isUnfinished,
  STATE_LABELS,
} from '../src/operations/format-operation.js';
import { Rejection } from '../src/server/request.js';

it.each([
  [null, '2027', ''],
  [{ name: 'ana' }, '2026', 'at the start'],
  [{ name: 'ana' }, '2027', 'by ana'],
  [{ name: null }, '2027', 'by a client'],
  [{ kind: 'PROCESS' }, '2027', 'by the process'],
  [{ kind: 'MESSAGE', name: 'paid' }, '2027', 'by the message ‘paid’'],
  [{ kind: 'SIGNAL', name: 'go' }, '2027', 'by the signal ‘go’'],
])('names the author %j of a change in %s', (changedBy, date, text) => {
  expect(authorText({ changedBy, date }, '2026')).toBe(text);
});

it.each([
  ['ACTIVE', false, undefined],
  ['SUSPENDED', false, undefined],
  ['COMPLETED', false, 'done'],
  ['TERMINATED', false, 'cancelled'],
  ['TERMINATED', true, 'unknown'],
])('the outcome of %s (unknown: %s) is %s', (state, isOutcomeUnknown, outcome) => {
  expect(outcomeOf({ state, isOutcomeUnknown })).toBe(outcome);
});

it.each([
  [503, 'The server is on hold for an import.', 'The server is on hold for an import.'],
  [503, 'No.', 'The server is busy. Try again in a moment.'],
  [429, 'No.', 'The server is busy. Try again in a moment.'],
  [403, 'No.', 'You are not allowed to do this. No.'],
  [404, "Expected to complete job with key '1', but no such job was found", 'This job has already ended.'],
  [400, 'No.', 'No.'],
])('explains the rejection %i %s', (status, message, text) => {
  expect(formatRejection(new Rejection(status, message))).toBe(text);
});

it.each([
  ['c1', 'state:incident blocked:pay cause:c1'],
  [null, 'state:incident blocked:pay'],
])('links the cause %s to its instances', (causeId, search) => {
  expect(
    new URL(
      toCause({ causeId, elementId: 'pay', processDefinitionId: 'order' }),
      location.href,
    ).searchParams.get('q'),
  ).toBe(search);
});

it('names the commands, failures and unfinished states of operations', () => {
  expect(['JOB', 'USER_TASK'].map((valueType) => formatCommand({ valueType, intent: 'COMPLETE' }))).toEqual([
    'Complete job',
    'user task complete',
  ]);
  expect(formatFailure("Expected to migrate process instance '1' but it has ended")).toBe('It has ended');
  expect(Object.keys(STATE_LABELS).filter((state) => isUnfinished({ state }))).toEqual([
    'CREATED',
    'ACTIVE',
    'SUSPENDED',
  ]);
});

const PROCESS = { processDefinitionId: 'order', tenantId: 'acme' };
const POLICY = {
  jobType: 'pay',
  processDefinitionId: null,
  tenantId: 'acme',
  paused: false,
  maxActive: null,
  rate: null,
  backoff: null,
};
const DATE = new Date(NOW).toISOString();
const UNSERVED = { ...PROCESS, kind: 'unserved-jobs', jobType: 'pay' };
const WORKER = { lastAskedDate: DATE, waitsUntilDate: DATE };

it.each([
  [{ policies: [{ ...POLICY, paused: true }] }, {}, 'wait', /^Pay is held by the .*\|Failed once/],
  [{ policies: [{ ...POLICY, maxActive: 2 }] }, { streams: 1 }, 'active', /worker\|Failed once.* applies.$/],
  [{ isLeased: true }, {}, 'active', /without leases skip it. Failed once/],
  [{}, { backlog: [{ reason: 'RATE', policy: POLICY }] }, 'active', /waiting for a worker\|Failed once/],
  [{}, { workers: [WORKER, WORKER] }, 'active', /2 workers are polling/],
  [
    {},
    { streams: 1, problems: [{ ...UNSERVED, missingPermission: 'UPDATE' }] },
    'idle',
    /^No worker can activate.*UPDATE.*Failed once/,
  ],
  [
    {},
    { lastActivationDate: DATE, problems: [UNSERVED] },
    'idle',
    /last job was activated at 14:00:00. Failed once/,
  ],
  [
    { kind: 'JOB_BACKOFF', retryDate: DATE, policies: [{ ...POLICY, paused: true }] },
    {},
    'active',
    /left. The retry also waits for/,
  ],
  [{}, { problems: [{ ...UNSERVED, kind: 'growing-backlogs', reason: 'SLOW' }] }, 'idle', /too few jobs/],
])(
  'says why the job %j of the type %j waits, with its last error',
  (job, { problems, ...status }, state, words) => {
    const reason = { kind: 'JOB', jobType: 'pay', failures: 1, retries: 2, errorMessage: 'Boom', ...job };
    const message = messageOf(
      { elementName: 'Pay', reason },
      { jobTypes: [{ type: 'pay', workers: [], ...status }], problems, process: PROCESS, now: NOW },
    );
    expect(message).toMatchObject({ state, error: 'Boom' });
    expect(`${message.title}|${message.detail}`).toMatch(words);
  },
);

it('explains a rejected correction by its reason, without the options of the API', () => {
  const reason = { kind: 'UNRESOLVED_PLACEHOLDER', name: 'iban', path: 'iban' };
  expect(formatRejection(new Rejection(400, 'No.', reason))).toMatch(/^Nothing was changed\. .*iban/);
});

it('names no ID for a permission that has none', () => {
  expect(
    ['BATCH', 'SYSTEM', 'USER'].filter((type) => formatMissingPermission([type, 'READ', '*']).includes('*')),
  ).toEqual(['USER']);
});

it.each([
  [
    { method: 'basic', storesUsers: true, groupsClaim: null, checksTenants: true },
    'Clients',
    'Clients,Mapping rules',
  ],
  [
    { method: 'oidc', storesUsers: false, groupsClaim: 'g', checksTenants: false },
    'Users,Clients',
    'Users,Clients,Groups,Tenants',
  ],
])('says which identity data is external or has no effect with %j', (security, ...expected) => {
  const types = ['USER', 'CLIENT', 'GROUP', 'TENANT', 'MAPPING_RULE', 'ROLE'];
  const titlesWith = (has) => types.filter((type) => has(type, security)).map(titleOf);
  expect([isExternal, noteOn].map(titlesWith).map(String)).toEqual(expected);
});

it('names the screen of an address', () => {
  expect(['jobs', 'performance', 'other'].map((path) => screenOf(path).name).join()).toBe(
    'Jobs,Instances,Home',
  );
});

it.each([
  ["Expected to cancel a process instance with key '1', but no such process was found", 'This instance has'],
  ["Expected to complete job with key '1', but no such job was found", 'This job has already ended.'],
  ["Expected to resolve incident with key '1', but no such incident was found", 'This incident is already'],
  ["Expected to update variables for element with key '1', but no such element was found", 'This step or'],
])('%s', (message, words) => {
  expect(alreadyDoneText(message)).toContain(words);
});

it('leaves all others to the server', () => {
  expect(
    alreadyDoneText("Expected to complete job with key '1', but it is in state 'FAILED'"),
  ).toBeUndefined();
});

it('keeps a rejection that only quotes these words', () => {
  expect(alreadyDoneText("'a.bpmn': failed to parse expression 'but no such job was found'")).toBeUndefined();
});

it.each([
  ['CREATED', 0, 0, 'Canceling 12 instances…'],
  ['ACTIVE', 4, 0, 'Canceling 12 instances…'],
  ['COMPLETED', 12, 0, 'Canceled 12 instances.'],
  ['COMPLETED', 10, 2, 'Canceled 10 of 12 instances; 2 failed.'],
  ['SUSPENDED', 4, 0, 'Canceled 4 of 12 instances. Batch operation suspended.'],
  ['FAILED', 0, 0, 'Canceled 0 of 12 instances. Batch operation failed.'],
])(
  'describes a batch operation that is %s, with %i completed and %i failed',
  (state, completed, failed, text) => {
    const operation = {
      batchOperationType: 'CANCEL_PROCESS_INSTANCE',
      state,
      operationsTotalCount: 12,
      operationsCompletedCount: completed,
      operationsFailedCount: failed,
    };
    expect(formatProgress(operation)).toBe(text);
  },
);

it.each([0, 999, 1_000, -123, -123_456, 10_000_000, 1_234.5678])(
  'writes %d as the platform does',
  (value) => {
    expect(numberText(value)).toBe(new Intl.NumberFormat('en-US').format(value));
  },
);

it('shortens large numbers', () => {
  expect([...[9_999, 10_000, 1_000_000].map(shortNumber), gigabytes(15e8)].join(' ')).toBe(
    '9,999 10k 1.0M 1.5 GB',
  );
});

it.each([
  ['key:2251799813685251,2251799813685302', 'grevy resolve instance:2251799813685251,2251799813685302'],
  ['process:order state:incident blocked:charge', 'grevy resolve process:order element:charge'],
  ['process:order version:7', 'grevy resolve process:order definition:2251799813685250'],
  ['error:"timed out"', `grevy resolve 'error:"timed out"'`],
  ['2251799813685251', 'grevy resolve instance:2251799813685251'],
  [
    'process:order var.country="DE" state:active',
    `grevy instances process:order 'var.country="DE"' state:incident --limit 10000 --json |\n` +
      `  jq -r '.items[].processInstanceKey' | xargs -n 1 grevy resolve`,
  ],
])('retries what %s finds', (text, command) => {
  expect(resolveCommand(termsOf(text, INSTANCE_TERMS), '2251799813685250')).toBe(command);
});

it('cancels with the terms of the list', () => {
  expect(searchCommand('cancel', termsOf('business:A-1 state:any', INSTANCE_TERMS))).toBe(
    'grevy cancel business:A-1',
  );
});

it('exports with the chosen variables and format', () => {
  const terms = termsOf('process:any', INSTANCE_TERMS);
  expect(exportCommand('instances', terms, ['a', 'b'], 'raw-csv')).toMatch(
    /^grevy history export instances process:any --variables a,b --format raw-csv --output \S+$/,
  );
  expect(exportCommand('instances', [], [], 'csv')).toMatch(/instances --output \S+$/);
  expect([callText('GET', '/a'), callText('PUT', '/a', '{}')]).toEqual(['GET /v2/a', 'PUT /v2/a\n{}']);
});
