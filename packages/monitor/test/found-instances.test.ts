// A search shows its exact matches first, and the wider ones as they are found.
import { delayed, pass, rejected, renderHook, serve } from './mock-page.js';
import { expect, it, vi } from 'vitest';
import { widerLineOf } from '../src/instances/find-instances.js';
import { useFoundInstances } from '../src/instances/use-found-instances.js';

const ROUND_MS = 1_000;

vi.stubGlobal(
  'EventSource',
  class extends EventTarget {
    close() {}
  },
);

function listOf(keys: readonly string[], more = {}) {
  const page = { totalItems: keys.length, hasMoreTotalItems: false };
  return {
    items: keys.map((processInstanceKey) => ({ processInstanceKey })),
    page,
    omittedInstances: 0,
    ...more,
  };
}

/** The history has 30,000 instances. The match `1` is exact, and each wider match has its place in the history as its key. */
function responseTo({ contains, maxSearchedInstances = 30_000 }) {
  if (contains === undefined) return listOf(['1']);
  const keys = ['1', '900', '25000'].filter((key) => Number(key) <= maxSearchedInstances);
  const caseSearch = { processInstanceKeys: keys, isComplete: maxSearchedInstances === 30_000 };
  return delayed(
    ROUND_MS,
    listOf(keys, { caseSearch, valueSearch: { searchedInstances: maxSearchedInstances } }),
  );
}

async function searchFor(line: string) {
  const query = {
    within: {},
    limit: 100,
    order: { field: 'startDate', order: 'DESC' },
    columns: [],
    reasonsOf: 0,
  };
  const hook = await renderHook((line) => useFoundInstances({ ...query, line }, () => false), line);
  const shown = () => {
    const { rows, exact, isWiderPending, rejection } = hook.current;
    return {
      keys: rows?.map((row) => row.processInstanceKey),
      exact: exact?.total,
      isWiderPending,
      rejection,
    };
  };
  const rounds = async (count: number) => {
    for (let step = 0; step < count; step += 1) await pass(ROUND_MS).then(() => pass());
  };
  return { hook, shown, rounds };
}

it('shows the matches of each round, and says until the last one that it is still searching', async () => {
  serve((_path, body) => responseTo(body));
  const { shown, rounds } = await searchFor('souza');
  expect(shown()).toEqual({ keys: ['1'], exact: 1, isWiderPending: true });
  await rounds(1);
  expect(shown()).toEqual({ keys: ['1', '900'], exact: 1, isWiderPending: true });
  await rounds(3);
  expect(shown()).toEqual({ keys: ['1', '900', '25000'], exact: 1, isWiderPending: false });
});

it('aborts the round of a search that is replaced or left, and begins the next search with its first round', async () => {
  const requests = serve((_path, body) => responseTo(body));
  const { hook, rounds } = await searchFor('contains:souza');
  await rounds(1);
  await hook.rerender('contains:silva');
  expect(
    requests.map(({ body, signal }) => [body.contains, body.maxSearchedInstances, signal.aborted]),
  ).toEqual([
    ['souza', 1_000, true],
    ['souza', 5_000, true],
    ['silva', 1_000, false],
  ]);
  await hook.unmount();
  expect(requests.at(-1).signal.aborted).toBe(true);
});

it.each([
  [['1'], { keys: ['1'], exact: 1 }],
  [[], {}],
])('shows the matches %j among the newest tags while it searches all tags', async (recent, first) => {
  serve((path) =>
    path.includes('?searchDepth=')
      ? listOf(recent, { searchedSince: '2026-06-01T00:00:00Z' })
      : delayed(ROUND_MS, listOf([...recent, '2'])),
  );
  const { shown, rounds } = await searchFor('tag:urgent');
  expect(shown()).toEqual({ ...first, isWiderPending: false });
  await rounds(2);
  expect(shown()).toEqual({ keys: [...recent, '2'], exact: recent.length + 1, isWiderPending: false });
});

it('needs no further round if the first one has searched all instances that there are', async () => {
  const caseSearch = { processInstanceKeys: ['1'], isComplete: false };
  const requests = serve(() => listOf(['1'], { caseSearch, valueSearch: { searchedInstances: 999 } }));
  const { shown, rounds } = await searchFor('contains:souza');
  await rounds(1);
  expect([requests.length, shown()]).toEqual([1, { keys: ['1'], isWiderPending: false }]);
});

it('ends the search with a rejection that every round gets', async () => {
  serve(() => rejected(400));
  const { shown, rounds } = await searchFor('contains:souza');
  await rounds(4);
  expect(shown()).toEqual({ isWiderPending: false, rejection: expect.any(String) });
});

it('asks nothing without a query', async () => {
  const requests = serve(() => listOf([]));
  const { current } = await renderHook(useFoundInstances, undefined, () => true);
  expect([requests, current]).toMatchObject([
    [],
    { rows: undefined, isWiderPending: false, words: [], hasOmitted: false },
  ]);
});

it('widens a search only when all its exact matches are listed', () => {
  const listed = { rows: [{}], total: 1, isTotalExact: true };
  expect(
    [listed, { ...listed, total: 2 }, { ...listed, isTotalExact: false }].map((list) =>
      widerLineOf('souza', list),
    ),
  ).toEqual(['contains:souza', undefined, undefined]);
});
