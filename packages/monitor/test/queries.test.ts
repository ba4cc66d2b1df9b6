// What the monitor asks the server, and when it asks again.
import {
  delayed,
  fire,
  page,
  pass,
  postFromOtherTab,
  postToOtherTabs,
  rejected,
  reloadPage,
  renderHook,
  serve,
} from './mock-page.js';
import { resolveObjectURL } from 'node:buffer';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ROOT } from '../src/address.js';
import { change, searchAll, useIdentityData } from '../src/admin/identity-data.js';
import { useHistoryRows } from '../src/instance/history-rows.js';
import { play, stepOf } from '../src/instance/play.js';
import { documentOf, textToCopy } from '../src/instance/whole-values.js';
import { isSearchForCases, widerLineOf } from '../src/instances/find-instances.js';
import { useStableRows } from '../src/instances/stable-rows.js';
import { useWaitStates } from '../src/instances/wait-states.js';
import { saveFile } from '../src/parts/save-file.js';
import { countsOf } from '../src/process/counts.js';
import { ofOneTenant } from '../src/process/versions.js';
import { parsedFilter } from '../src/instances/filter.js';
import { suggestionsFor, targetOf } from '../src/search/suggestions.js';
import { download, get, post, Unreachable } from '../src/server/request.js';
import { ofInstance, useNewDefinitions } from '../src/server/use-query.js';
import { VIEWS_KEY } from '../src/sign-in/personal-storage.js';

const rowsOf = (keys: Iterable<unknown>) =>
  Array.from(keys, (key) => ({ processInstanceKey: String(key), endDate: null }));

describe('a request', () => {
  it('names its page, and outlives the page only if it is a small command', async () => {
    const requests = serve(() => ({}));
    await Promise.all([
      get('/jobs/1'),
      post('/jobs/search'),
      post('/jobs/1/failure'),
      post('/jobs/1/failure', 'x'.repeat(70_000)),
    ]);
    expect(requests.map(({ keepalive }) => keepalive)).toEqual([false, false, true, false]);
    expect(requests.slice(0, 2).map(({ headers }) => headers)).toEqual([
      { 'grevy-page': 'operate' },
      { 'grevy-page': 'operate', 'content-type': 'application/json' },
    ]);
  });

  it('that is aborted is no outage', async () => {
    vi.stubGlobal('fetch', async (_url, { signal }) => signal.throwIfAborted());
    await expect(get('/a', AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' });
  });

  it('for a file reports its progress, and the file is saved under its name', async () => {
    const requests = serve(() => new Response('a,b'));
    const [onProgress, saved] = [vi.fn(), []];
    const link = { click: () => saved.push(link.download, resolveObjectURL(link.href).size) };
    document.createElement = () => link;
    saveFile('a.csv', await (await download('/a', {}, undefined, onProgress)).text(), 'text/csv');
    expect([onProgress.mock.calls, saved, resolveObjectURL(link.href)]).toEqual([
      [[3]],
      ['a.csv', 3],
      undefined,
    ]);
    expect(requests[0].headers).toHaveProperty('grevy-page');
  });

  it.each([get, download])('of %o tells a rejection from an outage', async (ask) => {
    serve(() => rejected(409, 'Taken.'));
    await expect(ask('/a', {})).rejects.toMatchObject({ status: 409, message: 'Taken.' });
    serve(() => new Response('<html>', { status: 502, statusText: 'Bad Gateway' }));
    await expect(ask('/a', {})).rejects.toThrow('Bad Gateway');
    serve(() => Promise.reject(new TypeError()));
    await expect(ask('/a', {})).rejects.toThrow(Unreachable);
  });
});

describe('beyond the first page', () => {
  it('identity data is read with the same filter', async () => {
    const requests = serve((_, { page }) => ({
      items: Array(page.after ? 1 : page.limit).fill(0),
      page: { endCursor: 'next' },
    }));
    expect(await searchAll('/users/search', undefined, { name: 'a' })).toHaveLength(10_001);
    expect(requests[1].body).toMatchObject({ filter: { name: 'a' }, page: { after: 'next' } });
  });

  it('the first rows of a history stay until up to 30,000 are there, but not for another instance', async () => {
    const unlisted = { elementInstanceKey: '2', scopeKey: 'other' };
    const limits = [];
    serve((path) => {
      const limit = Number(/limit=(\d+)(&afterKey=2)?$/.exec(path)[1]);
      limits.push(limit);
      const entries = [{ elementInstanceKey: '1', scopeKey: null }, ...Array(limit - 2).fill(0), unlisted];
      return delayed(10, { entries, hasMore: true });
    });
    const history = await renderHook(useHistoryRows, '7');
    await pass(10);
    expect([history.current.rows.length, history.current.hasMore]).toEqual([1, false]);
    await pass(100);
    expect([limits, history.current.hasMore]).toEqual([[500, 10_000, 10_000, 10_000], true]);
    await history.rerender('8');
    expect(history.current).toBeUndefined();
  });

  it('the history has each element below its scope', async () => {
    const entry = (elementInstanceKey: string, scopeKey = null) => ({ elementInstanceKey, scopeKey });
    serve((path) =>
      path.endsWith('afterKey=2')
        ? { entries: [entry('3', '1')], hasMore: false }
        : { entries: [entry('1'), entry('2')], hasMore: true },
    );
    const { current } = await renderHook(useHistoryRows, '7');
    expect(current).toEqual({
      hasMore: false,
      rows: [
        { entry: entry('1'), depth: 0 },
        { entry: entry('3', '1'), depth: 1 },
        { entry: entry('2'), depth: 0 },
      ],
    });
  });

  it.each([0, 320])('the running instances in sight from row %i say what they wait for', async (first) => {
    serve((path) => ({
      items: rowsOf(path.split('=')[1].split(',')).map((row) => ({ ...row, place: 'asked' })),
    }));
    const rows = rowsOf(Array(400).keys());
    rows[first + 1].endDate = '2026-01-01';
    const { current } = await renderHook(useWaitStates, rows, { first: first + 1, seenEnd: first + 10 }, [
      { ...rows[first], place: 'listed' },
    ]);
    expect([-1, 0, 1, 2, 15, 16].map((index) => current.get(String(first + index)))).toEqual([
      undefined,
      'listed',
      undefined,
      'asked',
      'asked',
      undefined,
    ]);
  });
});

it('reads identity data again after a change, even a rejected one', async () => {
  const ask = vi.fn();
  await renderHook(useIdentityData, 'users', ask);
  serve(() => rejected(409));
  await expect(change('DELETE', '/users/ana')).rejects.toThrow('No.');
  expect(ask).toHaveBeenCalledTimes(2);
});

it('keeps the rows of a changing list in their places, each of them once', async () => {
  const list = await renderHook(useStableRows, 'query', rowsOf('bcd'));
  await list.rerender('query', undefined);
  expect(list.current.rows).toEqual([]);
  await list.rerender('query', rowsOf('abde'));
  expect(list.current).toMatchObject({ rows: rowsOf('bde'), newCount: 1 });
  await list.rerender('query', rowsOf('aebd'));
  expect(list.current).toMatchObject({ rows: rowsOf('bde'), newCount: 1 });
  list.current.update();
  await pass();
  expect(list.current).toMatchObject({ rows: rowsOf('aebd'), newCount: 0 });
  await list.rerender('other', rowsOf('da'));
  expect(list.current.rows).toEqual(rowsOf('da'));
});

it('sums the counts of all versions that have running instances', async () => {
  const versions = ['3', '2', '1'].map((processDefinitionKey) => ({ processDefinitionKey }));
  const running = versions.slice(1).map((each) => ({
    ...each,
    activeInstancesWithIncidentCount: 1,
    activeInstancesWithoutIncidentCount: 4,
  }));
  serve((path) => ({
    items: path.endsWith('by-version')
      ? running
      : [{ elementId: 'pay', active: 4, incidents: 1, completed: 2, canceled: 3 }],
  }));
  expect(await countsOf(versions)).toEqual({
    running: 10,
    withIncident: 2,
    runningVersions: versions.slice(1),
    elements: [{ elementId: 'pay', active: 8, incidents: 2, completed: 4, canceled: 6 }],
  });
});

it.each([
  [0, 1],
  [1, 20],
])('with %i instances in each of 21 versions counts the elements of %i', async (running, summed) => {
  const items = Array(21).fill({ processDefinitionKey: '1', activeInstancesWithIncidentCount: running });
  const requests = serve((path) => ({ items: path === '/process-instances/search' ? [] : items }));
  await countsOf(items);
  const searchesForSuspended = 1 - running;
  expect(requests).toHaveLength(1 + searchesForSuspended + summed);
});

it('shows the versions of one tenant, and prefers the default one', () => {
  const [a, b, main] = ['a', 'b', '<default>'].map((tenantId) => ({ tenantId }));
  expect([ofOneTenant([a, b, main], 'b'), ofOneTenant([a, main], null), ofOneTenant([a, b], null)]).toEqual([
    [b],
    [main],
    [a],
  ]);
});

it('copies a large variable whole, unless it has been overwritten since the moment that is shown', async () => {
  serve(() => ({ items: [{ position: 5 }], value: '"whole"' }));
  const variables = [
    { name: 'a', value: '1.10' },
    { name: 'b', value: '"'.padEnd(8_000, 'x') },
  ];
  expect(await documentOf(variables, 5)).toBe('{\n  "a": 1.10,\n  "b": "whole"\n}');
  expect(['"a"', '[1]'].map(textToCopy)).toEqual(['a', '[\n  1\n]']);
  await expect(documentOf(variables, 4)).rejects.toThrow('Only the beginning');
});

it.each([
  [{ kind: 'JOB', jobKey: '1', isLeased: true }, '/jobs/1/completion', { ignoreLease: true }],
  [
    { kind: 'JOB', jobKey: '1', jobKind: 'AD_HOC_SUB_PROCESS' },
    '/jobs/1/completion',
    { result: { type: 'adHocSubProcess', isCompletionConditionFulfilled: true } },
  ],
  [{ kind: 'TIMER', timerKey: '2' }, '/grevy/timers/2/firing', {}],
  [
    { kind: 'MESSAGE', messageName: 'paid', correlationKey: 'k' },
    '/messages/publication',
    { name: 'paid', correlationKey: 'k', tenantId: 'north' },
  ],
])('plays %j', async (reason, path, body) => {
  const requests = serve(() => ({}));
  await play(stepOf({ reason }, 'north'));
  expect([requests[0].line, requests[0].body]).toEqual([`POST ${path}`, body]);
});

describe('the search line', () => {
  const counts = {
    tenantId: '<default>',
    activeInstancesWithIncidentCount: 1,
    activeInstancesWithoutIncidentCount: 2,
  };
  const group = {
    processDefinitionId: 'order',
    processDefinitionVersion: 2,
    errorType: 'JOB_NO_RETRIES',
    activeIncidents: 1,
    cause: 'Timeout',
    causeId: 'c1',
  };
  const index = {
    processes: [
      { processDefinitionId: 'order', latestProcessDefinitionName: 'Sale', ...counts },
      { processDefinitionId: 'refund', ...counts },
    ],
    groups: [
      { ...group, elementId: 'pay', elementName: 'Charge', errorMessage: 'Timeout' },
      { ...group, elementId: 'ship', elementName: 'Send', errorMessage: 'Lost' },
    ],
  };

  it.each([
    ['a state:inc', { take: { fill: 'a state:incident ' } }],
    ['process:ref', { text: 'refund', take: { fill: 'process:refund ' } }],
    [
      'SALE',
      { text: 'Sale', note: '3 active', state: 'incident', take: { to: `${ROOT}/processes?process=order` } },
    ],
    ['at:char', { note: 'Charge in order', take: { fill: 'at:pay ' } }],
    [
      'timeo',
      {
        text: 'Timeout',
        take: { to: `${ROOT}/processes?process=order&version=2&q=state%3Aincident+blocked%3Apay+cause%3Ac1` },
      },
    ],
    ['a businessI', { take: { fill: 'a businessId:' } }],
    ['va', { take: { fill: 'var.' } }],
    ['2251 7998 1368 5251', { take: { to: `${ROOT}/processes/2251799813685251` } }],
    ['11111', { note: 'user task', take: { to: `${ROOT}/processes/7` } }],
    ['22222', { take: { to: `${ROOT}/processes?process=order&version=2&tenant=acme` } }],
  ])('has one best suggestion for %s', async (typed, suggestion) => {
    serve(
      (path) =>
        ({
          '/grevy/entities/2251799813685251': { kind: 'process-instances' },
          '/grevy/entities/11111': { kind: 'user-tasks', processInstanceKey: '7' },
          '/grevy/entities/22222': { kind: 'process-definitions', processInstanceKey: null },
          '/process-definitions/22222': { processDefinitionId: 'order', version: 2, tenantId: 'acme' },
        })[path],
    );
    expect((await suggestionsFor(typed, index))[0].items).toMatchObject([suggestion]);
  });

  it.each([
    ['x', /^Processes 6,Saved views 6,Errors 6,Elements 6,Search 2$/],
    ['', /^Saved views 6,Terms \d+$/],
    ['x 11111', /^Search 2$/],
    ['error:x', /^$/],
    ['a=b', /^$/],
  ])('offers at most six of a kind for "%s"', async (typed, expected) => {
    const many = Array.from({ length: 7 }, (_, id) => ({
      ...group,
      ...counts,
      name: 'x',
      processDefinitionId: 'x',
      elementId: `x${id}`,
      errorMessage: 'x',
    }));
    localStorage.setItem(VIEWS_KEY, JSON.stringify(many));
    serve(() => ({ kind: 'process-instances' }));
    const groups = await suggestionsFor(typed, { processes: many, groups: many });
    expect(groups.map(({ title, items }) => `${title} ${items.length}`).join()).toMatch(expected);
  });

  it.each(['INV:2027-17', 'see INV:2027-17', '10..20', '1,000'])(
    'offers a search for %s that is accepted',
    async (typed) => {
      const [{ items }] = await suggestionsFor(typed, { processes: [], groups: [] });
      expect(items[0].take.to).toBe(targetOf(typed));
      const line = new URL(targetOf(typed), location.href).searchParams.get('q');
      expect(parsedFilter(line).filter).toEqual({ values: [{ value: { $in: [typed] } }] });
    },
  );

  it('opens the page of a process only if the line names exactly one', () => {
    expect(['process:order a', 'process:o*', ''].map((line) => targetOf(line).slice(ROOT.length))).toEqual([
      '/processes?process=order&q=find%3Aa',
      '/processes?q=process%3Ao*',
      '/processes',
    ]);
  });

  it.each([
    ['berg', undefined, undefined],
    ['berg state:active', [0, 0], 'contains:berg state:active'],
    ['berg', [2, 2], 'contains:berg'],
    ['berg', [100, 101], undefined],
    ['anywhere:berg', [0, 0], 'contains:berg'],
    ['anywhere:berg', [1, 1], undefined],
    ['2251799813685251', [1, 1], undefined],
    ['var.name=berg', [0, 0], undefined],
    ['contains:berg', undefined, 'contains:berg'],
  ])('searches parts of values for "%s" after the exact rows and total %j: %s', (line, exact, wider) => {
    expect(widerLineOf(line, exact && { rows: Array(exact[0]), total: exact[1], isTotalExact: true })).toBe(
      wider,
    );
  });

  it('lists each case once, unless the line or the page asks for particular instances', () => {
    const forCases = ['berg', 'case:berg state:active', 'contains:berg started:2026-12-01'];
    const others = ['state:active', 'berg process:*', 'berg state:incident', 'berg at:check'];
    expect([...forCases, ...others].filter((line) => isSearchForCases(line, {}))).toEqual(forCases);
    expect(isSearchForCases('berg', { processDefinitionId: 'order' })).toBe(false);
  });
});

describe('a query that is shown', () => {
  let events, streams, changes, get, post, useQuery;
  const NOTHING = {
    processInstanceKeys: [],
    processDefinitionKeys: [],
    hasAllDefinitions: true,
    isIncomplete: false,
  };
  async function notify(change: object = {}) {
    events.dispatchEvent(
      new MessageEvent('change', { data: JSON.stringify({ ...NOTHING, ...change }), lastEventId: 'e1' }),
    );
    await pass(1_000);
  }
  beforeEach(async () => {
    reloadPage();
    streams = [];
    vi.stubGlobal(
      'EventSource',
      class extends EventTarget {
        static CLOSED = 2;
        close = vi.fn();
        constructor() {
          super();
          streams.push(this);
          [events] = streams;
        }
      },
    );
    ({ useQuery } = await import('../src/server/use-query.js'));
    ({ get, post } = await import('../src/server/request.js'));
    changes = await import('../src/server/changes.js');
    serve(() => ({}));
    changes.listenForChanges();
    await pass(5_000);
    expect(streams, 'before the first response').toEqual([]);
    await Promise.all([get('/a'), pass()]);
  });

  it.each([
    [{ processInstanceKeys: ['7'] }, 2],
    [{ processInstanceKeys: ['8'], processDefinitionKeys: ['1'] }, 1],
    [{ isIncomplete: true, processDefinitionKeys: ['1'] }, 2],
    [{ isIncomplete: true, processDefinitionKeys: ['2'] }, 1],
    [{ isIncomplete: true, hasAllDefinitions: false }, 2],
  ])('after %j has been asked %i times', async (change, times) => {
    let asked = 0;
    const query = await renderHook(useQuery, 'q', async () => ++asked, ofInstance('7', '1'));
    await notify(change);
    expect(query.current.value).toBe(times);
    expect(postToOtherTabs.mock.lastCall).toMatchObject([{ change }]);
  });

  it('is not asked while its tab is hidden, nor after it is gone', async () => {
    const ask = vi.fn();
    const query = await renderHook(useQuery, 'q', ask);
    await pass(1_000);
    document.visibilityState = 'hidden';
    await notify();
    fire('visibilitychange');
    await pass(1_000);
    expect(ask).toHaveBeenCalledTimes(1);
    document.visibilityState = 'visible';
    document.dispatchEvent(new Event('visibilitychange'));
    await pass(1_000);
    fire('visibilitychange');
    await pass(1_000);
    postFromOtherTab({ change: NOTHING });
    await query.unmount();
    fire('visibilitychange');
    await notify();
    expect(ask).toHaveBeenCalledTimes(2);
  });

  it('keeps its value during an outage, and retries by itself', async () => {
    serve(() => 'known');
    const query = await renderHook(useQuery, 'q', () => get('/a'));
    serve(() => Promise.reject(new TypeError()));
    await notify();
    serve(() => rejected(404));
    await pass(500);
    expect(query.current.value).toBe('known');
    await pass(3_000);
    expect(query.current).toMatchObject({ value: undefined, rejection: { status: 404 } });
  });

  it('never shows the response to an earlier query', async () => {
    const slowly = (ms: number) => () => new Promise((resolve) => setTimeout(resolve, ms, ms));
    const query = await renderHook(useQuery, 'first', slowly(0));
    await query.rerender('second', slowly(20));
    expect(query.current.value).toBeUndefined();
    await query.rerender('third', slowly(10));
    await pass(30);
    expect(query.current.value).toBe(10);
  });

  it('shares one request with the others, but takes no cached response after a command', async () => {
    const requests = serve(() => ({
      answers: [
        { status: 200, answer: 'a' },
        { status: 403, detail: 'No.' },
      ],
    }));
    const both = await renderHook(() => [
      useQuery('a', () => get('/a')),
      useQuery('b', () => post('/b/search', { c: 1 })),
    ]);
    await pass(1_000);
    await notify();
    expect(both.current).toMatchObject([{ value: 'a' }, { rejection: { message: 'No.' } }]);
    expect(requests[2]).toMatchObject({
      headers: { 'grevy-event': 'e1' },
      body: { questions: [{ path: '/a' }, { body: '{"c":1}' }] },
    });
    await post('/jobs/1/failure');
    await get('/a');
    expect(requests.at(-1).headers).not.toHaveProperty('grevy-event');
    await pass(2_000);
    await get('/a');
    expect(requests.at(-1).headers).toHaveProperty('grevy-event');
    await post('/b/search?searchDepth=5');
    expect(requests.at(-1).headers).toHaveProperty('grevy-event');
    await post('/variables/search?truncateValues=false');
    expect(requests.at(-1).headers).not.toHaveProperty('grevy-event');
    expect(requests[2].body.questions[0]).toEqual({ method: 'GET', path: '/a' });
  });

  it.each([
    [10, [0, 1, 5, 9, 13, 17]],
    [200, [0, 3, 15]],
  ])(
    'with responses of %i ms is repeated at most every 400 ms, and for a sixth of the time',
    async (ms, expected) => {
      const tenths = [];
      const start = Date.now();
      const query = await renderHook(useQuery, 'q', () =>
        delayed(ms, tenths.push(Math.round((Date.now() - start) / 100))),
      );
      setInterval(() => postFromOtherTab({ change: NOTHING }), 90);
      await pass(1_790);
      await query.unmount();
      await pass(2_000);
      expect(tenths).toEqual(expected);
    },
  );

  it('is asked once for a change during its request, and once when the browser is online again', async () => {
    let count = 0;
    serve(() => delayed(10, ++count));
    const query = await renderHook(useQuery, 'q', () => get('/a'), ofInstance('7'));
    await notify({ isIncomplete: true });
    expect(query.current.value).toBe(2);
    fire('online', {}, page);
    await pass(9_000);
    expect(query.current.value).toBe(3);
  });

  it('gets a new event stream only if the browser does not reconnect by itself', async () => {
    const heard = [];
    changes.onConnection((connection) => heard.push(connection));
    events.onopen();
    events.onerror();
    await pass(5_000);
    expect([heard, streams.length]).toEqual([['open', 'lost'], 1]);
    navigator.locks = { request: vi.fn((_name, listen) => listen()) };
    onTestFinished(() => void delete navigator.locks);
    events.readyState = EventSource.CLOSED;
    events.onerror();
    await pass(1_999);
    expect(streams).toHaveLength(1);
    await pass(1);
    fire('beforeunload', {}, page);
    for (const call of [events.close, streams[1].close, navigator.locks.request])
      expect(call).toHaveBeenCalledOnce();
  });

  it('of wait states names 200 instances that the list has not explained, and follows these', async () => {
    const { reasonsFor, useWaitStates } = await import('../src/instances/wait-states.js');
    const requests = serve(() => ({ items: [] }));
    const rows = rowsOf(Array(300).keys()).map((row) => ({
      ...row,
      processDefinitionKey: `d${row.processInstanceKey}`,
    }));
    await renderHook(useWaitStates, [], { first: 0, seenEnd: 0 }, []);
    await renderHook(useWaitStates, rows, { first: 0, seenEnd: 300 }, [rows[0]]);
    await notify({ processInstanceKeys: ['1', 'other'] });
    await notify({ isIncomplete: true, processDefinitionKeys: ['d1'] });
    expect(requests.map(({ line }) => line)).toEqual(Array(3).fill(expect.stringMatching(/=1,.*,200$/)));
    expect([17, 999].map(reasonsFor)).toEqual([32, 200]);
  });

  it('of definitions is asked again only for a new definition', async () => {
    const { list, concerns } = (await renderHook(useNewDefinitions)).current;
    list({ items: [{ processDefinitionKey: '1' }] });
    expect(
      [['1'], ['1', '2'], ['2']].map((processDefinitionKeys) =>
        concerns({ ...NOTHING, processDefinitionKeys }),
      ),
    ).toEqual([false, true, false]);
    expect(concerns({ ...NOTHING, hasAllDefinitions: false })).toBe(true);
  });
});
