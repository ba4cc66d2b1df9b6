// A client that repeats nothing, and checks the law of failovers: no call fails, no instance starts twice, and no job runs twice.
import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import type { RunningServer } from '@grevy/test-support/server/running-server';
import { EVENTUALLY } from './upgraded-cluster.js';

const PAUSE_MS = 500;
/** No job times out within the test, so a job that is lost on its way never ends. */
const LEASE_MS = 3_600_000;
const WAIT_MS = 120_000;

/** Each start waits for its result, and its job takes a while, so a request is open whenever a leader is lost. */
export async function startUnretriedClient(name: string, gateway: RunningServer) {
  const model = modelToXml(
    `process ${name}\n  start: startEvent\n  work: serviceTask type=${name}\n  f1: start -> work`,
  );
  await expect
    .poll(async () => (await deployed(gateway, model, `${name}.bpmn`)).status, EVENTUALLY)
    .toBe(200);
  const [failures, started, worked] = [[], [], []];
  const post = async (path: string, body: object) => {
    const response = await send(gateway, 'POST', path, { body }).catch((error) => ({
      status: 0,
      body: String(error),
    }));
    if (response.status >= 200 && response.status < 300) return response.body;
    failures.push(`${name} ${path}: ${response.status} ${JSON.stringify(response.body)}`);
    await delay(PAUSE_MS);
  };
  const [noStarts, noJobs] = [new AbortController(), new AbortController()];
  onTestFinished(() => [noStarts, noJobs].forEach((each) => each.abort()));

  const start = async () => {
    while (!noStarts.signal.aborted) {
      const result = await post('/process-instances', {
        processDefinitionId: name,
        awaitCompletion: true,
        requestTimeout: WAIT_MS,
      });
      started.push(result?.processInstanceKey);
    }
  };
  const complete = async ({ jobKey, processInstanceKey }) => {
    worked.push(processInstanceKey);
    await delay(PAUSE_MS);
    await post(`/jobs/${jobKey}/completion`, {});
  };
  const work = async () => {
    while (!noJobs.signal.aborted) {
      const poll = { type: name, timeout: LEASE_MS, maxJobsToActivate: 8, requestTimeout: 1_000 };
      for (const job of (await post('/jobs/activation', poll))?.jobs ?? []) void complete(job);
    }
  };
  // Starts go to the partitions in turn, and three at once keep a request open at each of them.
  const [starting, working] = [Promise.all([start(), start(), start()]), work()];

  const goesOn = async () => {
    const before = started.length;
    await expect.poll(() => started.length, { timeout: WAIT_MS }).toBeGreaterThanOrEqual(before + 6);
    expect(failures).toEqual([]);
  };
  await goesOn();
  return {
    goesOn,
    async expectNothingNoticed() {
      noStarts.abort();
      await starting;
      noJobs.abort();
      await working;
      expect(failures).toEqual([]);
      expect(worked.toSorted()).toEqual(started.toSorted());
      const search = { filter: { processDefinitionId: name } };
      await expect
        .poll(async () => (await post('/process-instances/search', search))?.page.totalItems, EVENTUALLY)
        .toBe(started.length);
    },
  };
}
