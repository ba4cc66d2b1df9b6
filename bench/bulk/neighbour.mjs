// Another team's process beside a bulk load: 15 starts a second, none repeated, and the time until a search finds each user task.
import { setTimeout as sleep } from 'node:timers/promises';
import { percentiles } from '../harness/statistics.mjs';

export const NEIGHBOUR_MODEL =
  'process leave\n start: startEvent\n approve: userTask native=true\n f1: start -> approve';
const STARTS_PER_SECOND = 15;
const SEARCH_PERIOD_MS = 250;
const KEYS_PER_SEARCH = 500;
const MAX_HIDDEN_MS = 120_000;

/** Adds the neighbour's figures to those of `measure`. */
export async function besideNeighbour({ client, server }, measure) {
  const [starts, startMs, foundMs] = [[], [], []];
  /** The time of each start whose task has not been found, by the key of its instance. */
  const hidden = new Map();
  let failedSearches = 0;
  let endedAt = Infinity;

  async function start() {
    const sentAt = performance.now();
    const { processInstanceKey } = await client.createProcessInstance({ bpmnProcessId: 'leave' });
    startMs.push(performance.now() - sentAt);
    hidden.set(String(processInstanceKey), performance.now());
  }

  async function search() {
    const filter = { processInstanceKey: { $in: [...hidden.keys()].slice(0, KEYS_PER_SEARCH) } };
    const response = await fetch(`http://127.0.0.1:${server.restPort}/v2/user-tasks/search`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ filter, page: { limit: KEYS_PER_SEARCH } }),
    });
    const { items = [] } = await response.json();
    if (!response.ok) failedSearches += 1;
    for (const { processInstanceKey } of items) {
      foundMs.push(performance.now() - hidden.get(processInstanceKey));
      hidden.delete(processInstanceKey);
    }
  }

  async function searchUntilEnd() {
    while (performance.now() < endedAt + (hidden.size > 0 ? MAX_HIDDEN_MS : 0)) {
      if (hidden.size > 0) await search().catch(() => (failedSearches += 1));
      await sleep(SEARCH_PERIOD_MS);
    }
  }

  const timer = setInterval(() => starts.push(start().catch(() => undefined)), 1_000 / STARTS_PER_SECOND);
  const searching = searchUntilEnd();
  const figures = await measure().finally(async () => {
    clearInterval(timer);
    await Promise.all(starts);
    endedAt = performance.now();
  });
  await searching;
  const neighbour = {
    starts: starts.length,
    failedStarts: starts.length - startMs.length,
    startMs: percentiles(startMs),
    taskFoundAfterMs: percentiles(foundMs),
    tasksNeverFound: hidden.size,
    failedSearches,
  };
  return { ...figures, neighbour };
}
