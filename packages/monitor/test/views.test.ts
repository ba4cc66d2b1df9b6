// What the monitor makes of the server's responses: texts, marks on diagrams, and the fields of editors.
import { fire, mockObservers, NOW, page, pass, reloadPage, renderHook } from './mock-page.js';
import { getEventListeners } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { resultText, valuesText } from '../src/decisions/result.js';
import { prettyJson, validationErrorOf, validationErrorOfVariables } from '../src/format/json.js';
import { messageOf, whileSuspended } from '../src/format/reasons.js';
import {
  agoText,
  clockText,
  durationText,
  fullTime,
  roughDurationText,
  timeText,
  timeZoneText,
  utcOffsetText,
} from '../src/format/times.js';
import { pictureOf as instancePicture } from '../src/instance/picture.js';
import { timelineOf } from '../src/instance/timeline.js';
import { fieldsOf, formOf, problemOf } from '../src/job-types/policy-form.js';
import { needsToChange, policyCommand } from '../src/job-types/policy-requests.js';
import { useVisibleRows } from '../src/parts/visible-rows.js';
import { intervalName, intervalsOf, intervalTick, periodOf, PERIODS } from '../src/performance/periods.js';
import { countBounds, timeBounds } from '../src/process/heat-scale.js';
import { colouringOf, heatOf } from '../src/process/heat.js';
import { pictureOf as processPicture } from '../src/process/picture.js';

const inMinutes = (minutes: number) => new Date(NOW + minutes * 60_000).toISOString();

describe('the editor of a job policy', () => {
  it.each([
    {
      maxActive: 5,
      maxTimeouts: 4,
      rate: { activations: 6, periodMs: 1_500 },
      backoff: { initialDelayMs: 100, factor: 1.5, maxDelayMs: 60_000 },
    },
    { maxActive: 1, maxTimeouts: 1, backoff: { initialDelayMs: 1, factor: null, maxDelayMs: null } },
    { maxActive: null, maxTimeouts: null },
  ])('keeps every field of %j', (policy) => {
    expect([fieldsOf(formOf(policy)), problemOf(formOf(policy))]).toEqual([policy, undefined]);
  });

  it.each([
    [{ maxActive: '1,5' }, 'not a number'],
    [{ period: '1' }, 'needs both'],
    [{ factor: '2' }, 'first backoff'],
  ])('refuses %j', (entries, problem) => {
    expect(problemOf({ ...formOf(undefined), ...entries })).toContain(problem);
  });

  it('needs the permission on its process, or on all', () => {
    expect(['order', null].map((id) => needsToChange({ processDefinitionId: id })[0][2])).toEqual([
      'order',
      '*',
    ]);
  });

  it('shows the command with the whole scope', () => {
    expect(
      policyCommand('pause', { jobType: 'a', tenantId: 't', processDefinitionId: 'p', elementId: 'e' }),
    ).toContain('pause a --process p --element e --tenant t');
    expect(
      policyCommand('pause', {
        jobType: 'a',
        tenantId: '<default>',
        processDefinitionId: null,
        elementId: null,
      }),
    ).not.toMatch(/--(process|element|tenant)/);
  });
});

it('formats times and durations', () => {
  const dates = ['2026-06-10T07:05:09Z', '2026-06-09T07:05Z', '2025-06-10T07:05Z'];
  const durations = [-1, 100, 12_400, 60_000, 114_000, 3_600_000, 37_830_000, 86_400_000, 100_800_000];
  expect([...dates, 'x'].map((date) => timeText(date))).toEqual([
    '09:05:09',
    '9 Jun 09:05',
    '10 Jun 2025 09:05',
    '–',
  ]);
  expect(dates.map((date) => clockText(date))).toEqual(['09:05', '9 Jun', '10 Jun 2025']);
  expect(dates.map((date) => agoText(date))).toEqual(['4 h 54 min ago', 'yesterday', '365 d 4 h ago']);
  expect(durations.map(durationText).join()).toBe('0 ms,0.1 s,12 s,1 min,1 min,1 h,10 h 30 min,1 d,1 d 4 h');
  expect(durations.slice(1).map(roughDurationText).join()).toBe(
    '100 ms,12 s,1 min,1.9 min,1 h,11 h,1 d,1.2 d',
  );
  expect(timeZoneText()).toBe('Europe/Berlin (UTC+2)');
  expect([dates[0], 'x'].map(fullTime)).toEqual([expect.stringContaining('09:05:09'), '']);
  expect([timeText, clockText, fullTime, agoText].map((text) => text(new Date(0).toISOString())).join()).toBe(
    '–,–,,an unknown time ago',
  );
  vi.stubEnv('TZ', 'America/St_Johns');
  expect(utcOffsetText()).toBe('UTC−2:30');
  vi.stubEnv('TZ', 'UTC');
  expect([timeZoneText(), utcOffsetText()]).toEqual(['UTC', 'UTC']);
});

it('formats JSON and the results of decisions', () => {
  const value = { a: [1, {}, [], 'x,"}'], b: { c: null } };
  const results = ['null', '"a"', '[1]', '{"a":"x","b":[2]}'];
  expect(prettyJson(JSON.stringify(value))).toBe(JSON.stringify(value, undefined, 2));
  expect(results.map(resultText)).toEqual(['null', 'a', '[1]', 'a: x, b: [2]']);
  expect(results.map(valuesText)).toEqual(['null', 'a', '[1]', 'x, [2]']);
});

it('shows every digit of the numbers in the result of a decision', () => {
  const results = ['{"id":9007199254740993,"all":[9007199254740993]}', '9007199254740993', '7'];
  expect(results.map(resultText)).toEqual([
    'id: 9007199254740993, all: [9007199254740993]',
    ...results.slice(1),
  ]);
  expect(results.map(valuesText)).toEqual(['9007199254740993, [9007199254740993]', ...results.slice(1)]);
});

it('says what is wrong with a typed value', () => {
  expect([' ', '“a”', '{a', '1'].map(validationErrorOf)).toEqual([
    'Enter a value.',
    'Invalid JSON. Strings need quotes: "a"',
    'Invalid JSON.',
    undefined,
  ]);
  expect(['', ' {}', '[]', '{'].filter(validationErrorOfVariables)).toEqual(['[]', '{']);
});

describe('the reason why an element waits', () => {
  const worker = (name: string, minutes: number) => ({
    name,
    lastAskedDate: inMinutes(minutes),
    waitsUntilDate: inMinutes(minutes),
  });
  const jobType = (type: string, ...workers: object[]) => ({
    type,
    workers,
    streams: 0,
    unserved: [],
    policies: [],
  });
  const context = {
    jobTypes: [
      jobType('served', worker('a', 0), worker('b', -60)),
      jobType('left', worker('a', -60), worker('b', -90)),
      { ...jobType('new'), lastActivationDate: null },
    ],
    problems: ['new', 'left', 'io.camunda:http-json:1'].map((type) => ({
      kind: 'unserved-jobs',
      jobType: type,
    })),
    process: {},
    nameOf: String,
    sourcesOf: (ids) => ids,
    names: { user: String, group: String },
    now: NOW,
  };
  const job = { kind: 'JOB', jobType: 'new', failures: 0, errorMessage: '', policies: [] };
  const task = { kind: 'USER_TASK', assignee: null, candidateGroups: [], candidateUsers: [] };
  const incident = { kind: 'INCIDENT', errorType: 'JOB_NO_RETRIES', errorMessage: 'Boom', failures: 1 };
  const placeOf = (reason: object) => ({ elementId: 'pay', elementName: 'Pay', reason });

  it.each([
    [
      job,
      /^idle\|No worker is polling for ‘new’.*\|No worker has polled yet.\|.*a worker starts.\|complete,fail,throw,prioritize$/,
    ],
    [
      { ...job, jobType: 'left', errorMessage: 'Boom' },
      /The last worker, a, stopped polling at 13:00:00.\|Boom/,
    ],
    [
      { ...job, jobType: 'served', priority: 7, failures: 2, retries: 1, errorMessage: 'Boom' },
      /^active.*1 worker is .* priority is 7. Failed 2 times, 1 retry left.\|Boom/,
    ],
    [{ ...job, jobType: 'io.camunda:http-json:1' }, /connector is not running.*the connectors start/],
    [
      { ...job, isLeased: true, jobKind: 'EXECUTION_LISTENER', listenerEventType: 'START' },
      /start listener of Pay .* with leases.*\|complete,fail,prioritize$/,
    ],
    [
      { ...job, kind: 'JOB_BACKOFF', retryDate: inMinutes(5), failures: 1, retries: 2, errorMessage: 'Boom' },
      /retried in 5 min.*Failed once, 2 retries left.\|Boom/,
    ],
    [
      { kind: 'JOB_ACTIVATED', worker: '', deadline: inMinutes(1) },
      /by a worker\|.*by a worker\|.* 14:01:00/,
    ],
    [task, /\|Waiting for a user\|Unassigned.\|/],
    [
      { ...task, candidateGroups: ['sales'], candidateUsers: ['ben'] },
      /for group sales, ben\|.*Candidates: group sales, ben/,
    ],
    [{ ...task, assignee: 'ana' }, /for ana\|Assigned to ana/],
    [
      { kind: 'TIMER', targetElementId: 'pay', dueDate: inMinutes(0), repetitions: 1 },
      /due now.*continues automatically.\|fire/,
    ],
    [
      { kind: 'TIMER', targetElementId: 'late', dueDate: inMinutes(1), repetitions: -1 },
      /only if Pay has not ended.*repeatedly/,
    ],
    [{ kind: 'MESSAGE', messageName: 'paid', correlationKey: 'k' }, /key: k.\|publish/],
    [incident, /^incident\|Pay failed\|Boom/],
    [{ ...incident, failures: 3 }, /Pay failed 3 times/],
    [{ ...incident, errorType: 'IO_MAPPING_ERROR' }, /Pay cannot continue/],
    [{ kind: 'CALLED_PROCESS' }, /^active/],
    [
      { kind: 'CALLED_PROCESS', incident: { ...incident, elementName: 'Ship' } },
      /^incident\|Pay is blocked at Ship/,
    ],
    [{ kind: 'JOIN', arrivedFlowIds: ['a'], missingFlowIds: ['b', 'c'] }, /1 of 3 .*Waiting for: b, c/],
    [
      { kind: 'MULTI_INSTANCE', total: 0, done: 2, active: 3, withIncident: 1 },
      /2 of 5 completed\|1 has an incident/,
    ],
    [
      { kind: 'MESSAGE', targetElementId: 'e' },
      /unless another event/,
      { elementType: 'EVENT_BASED_GATEWAY' },
    ],
    [{ kind: 'SIGNAL', targetElementId: 'e' }, /received only if Pay/],
    [{ kind: 'SIGNAL' }, /triggers every instance/],
    [{ kind: 'CALLED_PROCESS' }, /^incident.*permission READ/, { missingPermission: 'READ' }],
    [{ kind: 'MULTI_INSTANCE', total: 2, done: 1, active: 1, withIncident: 0 }, /completed\|\|$/],
    [{ ...incident, errorType: 'UNHANDLED_ERROR_EVENT', listenerEventType: 'UNSPECIFIED' }, /\|Pay failed/],
    [{ kind: 'SUSPENDED', suspendedBy: null }, /\|Suspended\|/],
    [{ ...task, dueDate: '2000-01-01T00:00:00Z' }, /is overdue.*\|Overdue, waiting for.*It was due/],
    [{ ...task, dueDate: '9999-01-01T00:00:00Z' }, /^(?!.*verdue)/],
    [
      { kind: 'CALLED_PROCESS', waitsFor: { place: placeOf({ kind: 'MESSAGE', messageName: 'paid' }) } },
      /\|Pay: Waiting for message ‘paid’\|/,
    ],
  ])('is put into words for %j', (reason, words, place = {}) => {
    expect(Object.values(messageOf({ ...placeOf(reason), ...place }, context)).join('|')).toMatch(words);
  });

  it('offers no action and misses no worker in a suspended instance', () => {
    expect(
      [{ kind: 'SUSPENDED' }, task, job, incident].map((reason) => whileSuspended(placeOf(reason), context)),
    ).toMatchObject([
      { state: 'suspended' },
      { state: 'wait', actions: [] },
      { state: 'wait', title: 'Pay is waiting for a worker', actions: [] },
      { state: 'incident', actions: [] },
    ]);
  });
});

it('merges simultaneous steps into one moment of the timeline, also if the clock is set back', () => {
  const steps = [
    ['ELEMENT_STARTED', -10],
    ['VARIABLE_SET', -10],
    ['JOB_FAILED', -8],
    ['JOB_FAILED', -5],
    ['INCIDENT_CREATED', -5],
    ['INCIDENT_RESOLVED', -6],
    ['ELEMENT_COMPLETED', -1],
  ].map(([kind, minutes], position) => ({
    kind,
    position,
    date: inMinutes(minutes),
    elementInstanceKey: '1',
    elementId: 'Pay',
    text: 'Boom',
    retriesLeft: 1,
  }));
  const { moments, offsets, spans } = timelineOf(steps, true, String);
  expect(moments.slice(0, -1).map(({ position, text }) => `${position} ${text}`)).toEqual([
    '1 Pay started',
    '2 Pay failed, 1 retry left',
    '4 Pay: Boom',
    '5 Pay: incident resolved',
    '6 Pay completed',
  ]);
  expect(offsets).toEqual([0, 0.2, 0.5, 0.5, 0.9, 1]);
  expect(spans.get('1')).toEqual({ from: 0, to: 4, failures: [1, 2], incidents: [{ from: 2, to: 3 }] });
});

it('ends the timeline of a canceled instance with its last step, also if steps lack a date or a start', () => {
  const steps = [
    ['ELEMENT_STARTED', 1, -9],
    ['INCIDENT_RESOLVED', 2],
    ['INCIDENT_CREATED', 3, -8],
    ['ELEMENT_TERMINATED', 4, -7],
    ['ELEMENT_TERMINATED', 4, -5, 'Order'],
  ].map(([kind, position, minutes, text = 'Pay']) => ({
    kind,
    position,
    text,
    date: minutes ? inMinutes(minutes) : null,
    elementInstanceKey: text,
    elementId: null,
  }));
  const { moments, offsets, spans } = timelineOf(steps, false, String);
  expect([moments.at(-1).text, offsets]).toEqual(['Order was canceled', [0, 0.25, 1]]);
  expect([...spans.values()]).toEqual([{ from: 0, to: 2, failures: [1], incidents: [{ from: 1 }] }]);
});

describe('the diagram', () => {
  const drawn = ({ marks, badges }) => [
    Object.entries(marks).join(' '),
    badges.map(({ elementId, kind, shown }) => [elementId, kind, shown]).join(' '),
  ];
  const model = {
    elements: new Map([
      ['pay', {}],
      ['ship', {}],
      ['split', {}],
      ['sub', { type: 'subProcess' }],
    ]),
    passedIds: new Set(['split']),
  };
  const counts = [
    { elementId: 'pay', active: 5, incidents: 2 },
    { elementId: 'ship', active: 3, incidents: 0 },
    { elementId: 'sub', active: 1, incidents: 0 },
    { elementId: 'split', active: 0, incidents: 0 },
  ];

  it('of an instance marks each element with its worst state, and counts its tokens', () => {
    const active = (elementId: string, fields = {}) => ({ elementId, state: 'ACTIVE', ...fields });
    const elements = [
      active('pay'),
      active('pay', { hasIncident: true }),
      active('pay'),
      active('ship'),
      active('sub', { type: 'SUB_PROCESS' }),
      active('split', { state: 'COMPLETED' }),
    ];
    const join = {
      elementId: 'join',
      reason: { kind: 'JOIN', arrivedFlowIds: ['f'], missingFlowIds: ['g'] },
    };
    const pictureWith = (exact) =>
      drawn(instancePicture({ elements, takenFlowIds: ['f'] }, [join], new Set(['ship']), exact, 'f'));
    const marks = 'pay,m-incident ship,m-idle sub,m-group split,m-done join,m-wait f,m-done,is-selected';
    expect(pictureWith([])).toEqual([marks, 'pay,incident,1 pay,active,2 ship,idle, join,wait,1 of 2']);
    expect(pictureWith(counts)).toEqual([marks, 'pay,incident,2 pay,active,5 ship,idle,3 join,wait,1 of 2']);
  });

  it('of an instance shows the incidents of called processes and scopes, and exact counts without a moment', () => {
    const elements = ['a', 'b'].map((id) => ({ elementId: id, elementInstanceKey: id, state: 'ACTIVE' }));
    const places = [{}, undefined].map((incident, index) => ({
      ...elements[index],
      reason: { kind: 'CALLED_PROCESS', incident },
    }));
    elements.push({ elementId: 'sub', type: 'SUB_PROCESS', state: 'ACTIVE', hasIncident: true });
    const picture = instancePicture({ elements }, places, new Set(), []);
    expect(drawn(picture)).toEqual(['a,m-incident b,m-active sub,m-incident', 'a,incident, b,active,']);
    expect(picture.badges[0].isToken).toBe(true);
    const exact = [counts[1], { ...counts[2], elementId: 'sub#innerInstance' }];
    expect(drawn(instancePicture(undefined, [], new Set(), exact))).toEqual([
      'ship,m-active',
      'ship,active,3',
    ]);
  });

  it.each([
    ['', '1 ms'],
    ['by=median', '2 ms'],
    ['by=p95', '3 ms'],
  ])('has the heat "%s" of drawn elements, and of a gateway where tokens wait', (query, shown) => {
    const times = ['split', 'gone'].map((elementId) => ({
      elementId,
      waiting: 1,
      meanMs: 1,
      p50Ms: 2,
      p95Ms: 3,
    }));
    const heat = (...elements) => heatOf({ elements }, colouringOf(new URLSearchParams(query)), model);
    expect(heat(...times, { elementId: 'pay' }).elements).toMatchObject([{ shown }, { shown: '0 ms' }]);
    expect([heat(...times).labels[4], heat().labels]).toEqual(['≤ 20 ms', []]);
  });

  it.each([
    ['tokens', 'pay,m-incident ship,m-idle end,is-selected', 'pay,incident,2 pay,idle,5 ship,idle,3'],
    ['heat', 'pay,heat-5 ship,heat-3 end,is-selected', 'pay,plain,10 pay,active,2 ship,plain,6'],
    ['flows', 'f100,flow-5 f21,flow-2 end,is-selected', 'f100,plain,100 f21,plain,21'],
  ])('of a process shows %s, but none of a sub-process', (view, ...expected) => {
    const times = counts.map(({ elementId, active, incidents }) => ({
      elementId,
      finished: active + 3,
      waiting: incidents,
    }));
    const heat = heatOf({ elements: times }, colouringOf(new URLSearchParams('by=count')), model).elements;
    const flows = [100, 21].map((taken) => ({ sequenceFlowId: `f${taken}`, taken }));
    expect(
      drawn(
        processPicture(
          view,
          { elements: counts, heat, flows, idleElementIds: ['pay', 'ship'] },
          'end',
          model,
        ),
      ),
    ).toEqual(expected);
  });
});

it('draws the rows in sight and a few around them', async () => {
  reloadPage();
  const observers = mockObservers();
  const list = { scrollHeight: 1_000, clientHeight: 95, scrollTop: 0 };
  const rows = await renderHook(useVisibleRows, { current: list }, 100, 10);
  expect(rows.current).toEqual({ first: 0, seenEnd: 14, end: 22 });
  list.scrollTop = 850;
  document.dispatchEvent(new Event('scroll'));
  await pass();
  expect(rows.current).toEqual({ first: 76, seenEnd: 98, end: 100 });

  // On a narrow screen, the page scrolls instead of the list.
  vi.stubGlobal('innerHeight', 200);
  Object.assign(list, { clientHeight: 999, getBoundingClientRect: () => ({ top: -800 }) });
  fire('resize', {}, page);
  await pass();
  expect([rows.current, observers.size]).toEqual([{ first: 72, seenEnd: 100, end: 100 }, 1]);
  await rows.unmount();
  await pass(1_000);
  expect([
    ...observers,
    ...getEventListeners(page, 'resize'),
    ...getEventListeners(document, 'scroll'),
  ]).toEqual([]);
  expect((await renderHook(useVisibleRows, { current: null }, 100, 10)).current.end).toBe(32);
});

it('fits the scale of the heat map to the values', () => {
  expect(timeBounds([0, 3])).toEqual([1, 2, 5, 10, 20]);
  expect(timeBounds([20_000, 240_000])).toEqual([10_000, 30_000, 60_000, 120_000, 300_000]);
  expect(timeBounds([1, 3 * 86_400_000]).map((ms) => ms / 60_000)).toEqual([10, 60, 240, 1_440, 7_200]);
  expect(timeBounds([1, 500])).toEqual([1, 5, 20, 100, 500]);
  expect(countBounds([7])).toEqual([2, 3, 5, 6, 7]);
  expect(countBounds([3, 1_000])).toEqual([200, 400, 600, 800, 1_000]);
});

it('divides a period into the days of the reader, also across a change of the clocks', () => {
  const month = PERIODS.find(({ id }) => id === '30d');
  const days = intervalsOf(month, new Date('2026-04-10T21:59:00Z'));
  expect(days.at(-1)).toEqual({ from: '2026-04-09T22:00:00.000Z', to: '2026-04-10T22:00:00.000Z' });
  expect([days[0], days.at(-1)].map((day) => intervalName(day, month))).toEqual(['12 Mar', '10 Apr']);
});

it.each([
  ['24h', '14:00', '10 Jun 14:00–15:00'],
  ['7d', '10 Jun', '10 Jun 12:00–18:00'],
  ['52w', '4 Jun', 'Week from 4 Jun'],
])('labels the last interval of %s', (id, ...labels) => {
  const period = periodOf(new URLSearchParams({ period: id }));
  const last = intervalsOf(period, new Date('2026-06-10T12:30Z')).at(-1);
  expect([intervalTick(last, period), intervalName(last, period)]).toEqual(labels);
});
