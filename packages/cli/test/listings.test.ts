// The listings of instances, incidents, problems, job types, messages and the audit log.
import { describe, expect, it } from 'vitest';
import {
  containing,
  DATE,
  grevy,
  INCIDENT,
  INSTANCE,
  JOB,
  pageOf,
  PRINTED_DATE,
  rejected,
} from './mock-api.js';
import { onTerminal } from './mock-process.js';

const LONG = 'long'.repeat(10);

describe('grevy instances', () => {
  const SEARCH = 'POST /process-instances/search';
  const CASES = 'POST /grevy/process-instances/search';
  const cases = (isComplete: boolean) => ({
    ...pageOf([{ ...INSTANCE, caseName: 'Ana', businessId: 'A1' }]),
    caseSearch: { isComplete },
  });
  const TABLE = ['CASE|KEY|PROCESS|VERSION|STATE|STARTED', `Ana|1|order|2|active|${PRINTED_DATE}`];
  const NONE = '! No process instances.';
  const INCOMPLETE = containing('! Only the newest instances were searched');
  const byValue = (isComplete: boolean) => ({
    ...cases(isComplete),
    valueSearch: { searchedInstances: 7, matches: [{ processInstanceKey: '1', name: 'a.b', text: 'Diana' }] },
    variables: [{ processInstanceKey: '1', name: 'total', text: '12' }],
  });
  const MATCHES = [
    'CASE|MATCH|KEY|PROCESS|VERSION|STATE|STARTED',
    `Ana|a.b: Diana|1|order|2|active|${PRINTED_DATE}`,
  ];
  const SEARCHED = '! Searched parts of values in 7 instances.';

  it('names the outcome of a completed instance', async () => {
    const completed = { ...INSTANCE, state: 'COMPLETED' };
    const { output } = await grevy('instances', {
      [SEARCH]: pageOf([completed]),
      [CASES]: pageOf([{ ...completed, outcome: 'Withdrawn' }]),
    });
    expect(output[1]).toBe(`1|order|2|completed|${PRINTED_DATE}|Withdrawn`);
  });

  it('names the state of each instance, the newest first', async () => {
    const rows = [
      { state: 'TERMINATED' },
      { state: 'SUSPENDED' },
      { isOutcomeUnknown: true },
      { hasIncident: true, businessId: 'A1' },
    ];
    const { output, requests } = await grevy('instances process:order ana', {
      [SEARCH]: pageOf(rows.map((row) => ({ ...INSTANCE, ...row }))),
    });
    expect(output.slice(1)).toEqual(
      ['canceled', 'suspended', 'unknown', 'A1|incident'].map(
        (state) => `1|order|2|${state}|${PRINTED_DATE}`,
      ),
    );
    expect(requests[0][1]).toMatchObject({
      filter: { processDefinitionId: 'order' },
      sort: [{ field: 'startDate', order: 'DESC' }],
      page: { limit: 100 },
    });
  });

  it.each([
    ['case:ana', cases(true), TABLE],
    ['case:ana', cases(false), [...TABLE, INCOMPLETE]],
    [
      'ana',
      byValue(false),
      [
        NONE,
        '! The search contains:ana finds 1:',
        ...MATCHES.map((line) => `! ${line}`),
        containing('in only 7 instances'),
      ],
    ],
    ['contains:ana', byValue(true), [...MATCHES, SEARCHED]],
    ['ana', { ...byValue(true), ...pageOf([]) }, [NONE, SEARCHED]],
    ['ana', rejected(400), [NONE, containing('contains:ana has failed')]],
    ['var.name=ana', cases(true), [NONE, containing('parts of all values: contains:ana')]],
    [
      '--columns total',
      { ...byValue(true), valueSearch: null },
      ['CASE|total|KEY|PROCESS|VERSION|STATE|STARTED', `Ana|12|1|order|2|active|${PRINTED_DATE}`],
    ],
    ['process:order', cases(true), [NONE]],
  ])('keeps suggestions for "%s" out of standard output (%#)', async (words, found, output) => {
    expect((await grevy(`instances ${words}`, { [SEARCH]: pageOf([]), [CASES]: found })).output).toEqual(
      output,
    );
  });

  it.each([
    ['ana', pageOf([]), undefined],
    ['case:ana', cases(false), 'ana'],
  ])('prints only the response for "%s" with --json', async (words, response, caseName) => {
    const { stdout, stderr, requests } = await grevy(`instances ${words} --json --sort key`, {
      [SEARCH]: pageOf([]),
      [CASES]: cases(false),
    });
    expect([JSON.parse(stdout), stderr]).toEqual([response, '']);
    expect(requests.map(([, body]) => [body.caseName, body.sort[0].field])).toEqual([
      [caseName, 'processInstanceKey'],
    ]);
  });
});

it.each([
  'instances process:Order',
  'instances process:Order,other case:ana',
  'instances Order',
  'incidents process:Order',
  'tasks --process Order',
  'cancel process:Order',
])('names the process in other capitals for: grevy %s', async (line) => {
  const kinds = ['process-instances', 'grevy/process-instances', 'incidents', 'user-tasks'];
  const { output } = await grevy(line, {
    ...Object.fromEntries(kinds.map((kind) => [`POST /${kind}/search`, pageOf([])])),
    'POST /process-definitions/search': pageOf([{ processDefinitionId: 'order' }]),
  });
  expect(output).toContain('! No process has the ID "Order". Did you mean "order"?');
});

describe('grevy incidents', () => {
  it.each([
    ['', [`2|1|order|pay|${PRINTED_DATE}|JOB_NO_RETRIES: Boom`]],
    [' --trace', [`JOB_NO_RETRIES at pay of order since ${PRINTED_DATE}`, '|Boom', '|at pay (a.js:1:2)']],
  ])('shows the active ones%s', async (flag, rows) => {
    const { output, requests } = await grevy(`incidents process:order${flag}`, {
      'POST /incidents/search': pageOf([{ ...INCIDENT, errorMessage: 'Boom\n    at pay (a.js:1:2)' }]),
    });
    expect([output.slice(1), requests[0][1].filter]).toEqual([
      rows,
      { processDefinitionId: 'order', state: 'ACTIVE' },
    ]);
  });

  it('adds up a cause across versions, the largest first', async () => {
    const group = (cause: string, processDefinitionVersion: number, firstDate = '2026-09-09T00:00:00') => ({
      ...INCIDENT,
      cause,
      causeId: cause,
      processDefinitionVersion,
      firstDate,
      activeIncidents: 2,
    });
    const items = [group('a', 1), group('b', 10), group('b', 2, DATE), group('b', 3)];
    const { output } = await grevy('incidents --by-cause --limit 1', {
      'GET /grevy/incidents/groups?limit=10000': { items },
    });
    expect(output.slice(1)).toEqual([
      `b|6|order|2,3,10|pay|${PRINTED_DATE}|JOB_NO_RETRIES: Boom`,
      '! 1 of 2 causes; --limit shows more.',
    ]);
  });
});

describe('problems', () => {
  const PLACE = { processDefinitionId: 'order', tenantId: '<default>' };
  const UNSERVED = {
    ...PLACE,
    kind: 'unserved-jobs',
    count: 4,
    jobType: 'pay',
    elementId: 'charge',
    sinceDate: DATE,
  };
  const UNKNOWN = { ...UNSERVED, kind: 'newer', jobType: null, tenantId: 'acme' };
  const ROW = `order|pay|${PRINTED_DATE}|No worker is polling for these jobs.`;
  const UNCHECKED = [{ kind: 'incidents', reason: 'Slow' }];
  const FAILED = '! grevy: Could not check for problems: Slow';
  const listing = (items: object[], problems = items.length, unchecked = []) => ({
    'GET /grevy/problems': { items, totals: [{ problems }], unchecked },
  });

  it.each([
    [listing([]), 0, ['! No problems.']],
    [listing([], 0, UNCHECKED), 1, [FAILED]],
    [listing([UNSERVED], 1, UNCHECKED), 1, [containing('COUNT|PROCESS'), `unserved-jobs|4|${ROW}`, FAILED]],
    [
      listing([UNSERVED, UNKNOWN], 5),
      0,
      [
        containing('COUNT|TENANT'),
        `unserved-jobs|4|${ROW}`,
        `newer|4|acme|order|charge|${PRINTED_DATE}|The server reports a problem of the kind ‘newer’.`,
        '! The largest 2 of 5 problems.',
      ],
    ],
  ])('are listed without an all-clear for what was not checked (%#)', async (routes, exitCode, output) => {
    expect(await grevy('problems', routes)).toMatchObject({ exitCode, output });
    const { stdout, stderr } = await grevy('problems --json', routes);
    expect([JSON.parse(stdout), stderr !== '']).toEqual([routes['GET /grevy/problems'], exitCode === 1]);
  });

  it('mark the open jobs, except in JSON', async () => {
    const job = { ...JOB, ...PLACE, endTime: null, elementId: null, errorMessage: null, isActivated: false };
    const routes = { ...listing([UNSERVED]), 'POST /jobs/search': pageOf([job]) };
    expect((await grevy('jobs', routes)).lines[1]).toBe('3|pay|timed out|2|5|1|till|4 jobs without a worker');
    const { requests } = await grevy('jobs type:pay --json', routes);
    expect(requests.map(([, body]) => body.filter)).toEqual([
      { type: 'pay', state: { $in: expect.arrayContaining(['CREATED']) } },
    ]);
  });

  it('mark the job types, beside their connected workers', async () => {
    const counts = { waiting: 4, activated: 1, failed: 0, oldestWaitingDate: null };
    const workers = [{ name: 'a', isPolling: true }, { name: '', isStreaming: true }, { name: 'gone' }];
    const { output } = await grevy('job-types', {
      ...listing([UNSERVED]),
      'GET /grevy/job-types': {
        items: ['pay', 'ship', 'mail'].map((type, streams) => ({ type, streams, ...counts })),
      },
      'GET /grevy/job-activity': { items: [{ type: 'ship', workers }] },
    });
    expect(output.slice(1)).toEqual([
      'pay|4|1|0|none|4 jobs without a worker',
      'ship|4|1|0|a, unnamed',
      'mail|4|1|0|2 streams',
    ]);
  });
});

describe('messages', () => {
  const SEARCH = 'POST /grevy/messages/search';
  const message = {
    messageName: 'paid',
    correlationKey: 'a',
    publishDate: DATE,
    expiryDate: DATE,
    state: 'EXPIRED',
    nearMisses: [],
  };
  const subscription = { ...message, ...INCIDENT, correlationKey: 'A', openDate: DATE, closeDate: null };
  const start = { ...subscription, correlationKey: null, processInstanceKey: null };
  const missing = (missed: object) => ({
    nearMisses: [{ message, subscription: missed, reasons: ['KEY_CASE'] }],
  });
  const miss = (receiver: string) => [
    `|'paid' of ${PRINTED_DATE} missed ${receiver} at pay:`,
    containing('case differ'),
  ];

  it('are listed with their outcomes, the subscriptions, and each near miss once', async () => {
    const messages = [
      missing(subscription),
      { state: 'BUFFERED', ...missing(start) },
      { state: 'CORRELATED', receivers: [INSTANCE] },
      { state: 'REJECTED', rejection: 'DUPLICATE_ID' },
      { state: 'REJECTED' },
    ].map((each) => ({ ...message, ...each }));
    const subscriptions = [{ ...subscription, ...missing(subscription) }, start];
    const { output, requests } = await grevy('messages paid --key a --state expired --limit 5', {
      [SEARCH]: { messages, subscriptions, hasMoreMessages: true },
    });
    expect(requests).toEqual([
      [SEARCH, { messageName: 'paid', correlationKey: 'a', state: 'EXPIRED', limit: 5 }],
    ]);
    expect(output.map((line) => line.replace(`${PRINTED_DATE}|paid|`, ''))).toEqual([
      'SENT|MESSAGE|CORRELATION KEY|OUTCOME',
      "'a'|expired",
      `'a'|buffered until ${PRINTED_DATE}`,
      "'a'|correlated 1",
      "'a'|rejected: duplicate id",
      "'a'|rejected: no subscription",
      'WAITS SINCE|MESSAGE|CORRELATION KEY|INSTANCE|ELEMENT',
      "'A'|1|pay",
      "''|pay",
      'NEAR MISSES',
      ...miss('1'),
      ...miss('order'),
      '! These are the newest; --limit shows more.',
    ]);
  });

  it.each([
    ['', {}, '', 'No messages.\nNo waiting instances.\n'],
    [' --instance 1', { processInstanceKey: '1' }, '', 'No waiting instances.\n'],
    [' --json', {}, containing('"messages": []'), ''],
  ])('are said to be absent with "%s"', async (flags, body, stdout, stderr) => {
    const result = await grevy(`messages${flags}`, { [SEARCH]: { messages: [], subscriptions: [] } });
    expect([result.requests, result.stdout, result.stderr]).toEqual([[[SEARCH, body]], stdout, stderr]);
  });

  it('are not said to be absent to somebody who may not read them', async () => {
    const overview = { messages: [], subscriptions: [], missingPermission: 'MESSAGE.READ' };
    const { stderr } = await grevy('messages', { [SEARCH]: overview });
    expect(stderr).toMatch(/^You may not read messages.*MESSAGE.READ.\nNo waiting/);
  });

  it('are cut to fit a narrow terminal', async () => {
    onTerminal({ columns: 40 });
    const rows = [
      { ...subscription, messageName: LONG, correlationKey: LONG, elementId: LONG, state: 'EXPIRED' },
    ];
    const { stdout } = await grevy('messages', { [SEARCH]: { messages: rows, subscriptions: rows } });
    expect(stdout.match(/long\w*…/g)).toHaveLength(5);
  });

  it('that an instance has missed are shown while it waits for them', async () => {
    const { lines } = await grevy('instance 1', {
      'GET /process-instances/1': INSTANCE,
      'GET /grevy/process-instances/1/waiting-reasons': pageOf(
        ['MESSAGE', 'COMPENSATION'].map((kind) => ({ elementId: 'pay', reason: { kind } })),
      ),
      'GET /grevy/process-instances/1/events?allSteps=false&limit=100': rejected(404),
      'POST /element-instances/search': pageOf([]),
      'POST /variables/search': pageOf([]),
      'POST /process-instances/1/incidents/search': pageOf([]),
      [SEARCH]: {
        subscriptions: [
          { closeDate: null, ...missing(subscription) },
          { closeDate: DATE, ...missing(start) },
        ],
      },
    });
    expect(lines).toContainEqual(expect.stringMatching(/^The server cannot list the events: /));
    expect(lines).toContainEqual(expect.stringMatching(/^The server cannot list the restarts: /));
    expect(lines.slice(8)).toEqual(['NEAR MISSES', ...miss('1')]);
  });
});

it.each([
  ['', {}, '&searchDepth=100000'],
  [
    ' --actor ana --failed --process order --instance 1',
    { actorId: 'ana', result: 'FAIL', processDefinitionId: 'order', processInstanceKey: '1' },
    '',
  ],
])('filters the audit log by "%s"', async (flags, filter, depth) => {
  const entry = { timestamp: DATE, operationType: 'DELETE', entityType: 'USER', entityKey: 'ben' };
  const { output, requests } = await grevy(`audit${flags}`, {
    [`POST /audit-logs/search?maxTotal=1000${depth}`]: pageOf([
      entry,
      { ...entry, actorId: 'ana', tenantId: 'acme', result: 'FAIL' },
    ]),
  });
  expect(requests[0][1].filter).toEqual(filter);
  expect(output.slice(1)).toEqual([
    `${PRINTED_DATE}|Delete user ben|done`,
    `${PRINTED_DATE}|ana|Delete user ben|acme|failed`,
  ]);
});

it('says since when it has searched the audit log, in place of saying that there are no entries', async () => {
  const { output } = await grevy('audit --limit 5', {
    'POST /audit-logs/search?maxTotal=1000&searchDepth=5000': { ...pageOf([]), searchedSince: DATE },
  });
  expect(output).toEqual([containing(`! Only the audit log entries since ${PRINTED_DATE} were searched.`)]);
});
