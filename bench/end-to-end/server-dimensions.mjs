// Grows one thing at a time by a factor of ten, in the server as it is installed, with a client over gRPC. CPU time and log should
// grow by the same factor at most. An argument selects the cases with that word in their name; ITEMS sets the larger size.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GrevyClient } from '@grevy/client';
import {
  AWAITS_SIGNAL,
  catching,
  chain,
  extension,
  flow,
  forEachItem,
  loop,
  MESSAGE,
  modelOf,
  OUTPUT,
  task,
  times,
} from '../engine/dimension-models.mjs';
import { freePort } from '../free-port.mjs';
import { processorTime, untilAtRest } from '../growth/processor-time.mjs';
import { machine, print } from '../machine.mjs';
import { whenListening } from '../side-by-side/grevy.mjs';

const ITEMS = Number(process.env.ITEMS ?? 20_000);
const MAIN = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));
const SERVER_FLAGS = (process.env.BENCH_SERVER_FLAGS ?? '').split(' ').filter((flag) => flag !== '');
const IN_FLIGHT = 32;

/** One data directory, with the CPU time and the log of all servers that have run on it. Their start does not count. */
class Installation {
  directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
  cpuMs = 0;
  logBytes = 0;

  async start() {
    const [port, rest, management] = [await freePort(), await freePort(), await freePort()];
    const ports = ['--port', port, '--rest-port', rest, '--management-port', management];
    const args = [...SERVER_FLAGS, MAIN, 'start', '--data', this.directory, '--host', '127.0.0.1', ...ports];
    this.server = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] });
    this.exited = once(this.server, 'exit');
    this.restUrl = `http://127.0.0.1:${rest}/v2`;
    this.metricsUrl = `http://127.0.0.1:${management}/actuator/prometheus`;
    await whenListening(rest);
    this.client = new GrevyClient({ address: `127.0.0.1:${port}`, requestTimeoutMs: 60_000 });
    await untilAtRest(this.server.pid);
    this.cpuMs -= processorTime(this.server.pid).process;
  }

  async count() {
    await untilAtRest(this.server.pid);
    this.cpuMs += processorTime(this.server.pid).process;
    const metrics = await (await fetch(this.metricsUrl)).text();
    this.logBytes += 1_024 * Number(/^atomix_journal_append_data_rate_total\S* (\S+)/m.exec(metrics)[1]);
  }

  async stop(signal) {
    await this.client?.close();
    this.server.kill(signal);
    await this.exited;
  }

  async crashAndRestart() {
    await this.count();
    await this.stop('SIGKILL');
    await this.start();
  }

  deploy(content) {
    return this.client.deployResource({
      resources: [{ name: 'p.bpmn', content: Buffer.from(modelOf(content)) }],
    });
  }

  create(variables = {}) {
    return this.client.createProcessInstance({ bpmnProcessId: 'p', variables });
  }

  /** Ends so many jobs; by default each completes with the next number after its item. */
  async work(count, fetchVariable, end = (job, { item }) => this.complete(job, { result: item + 1 })) {
    for (let left = count; left > 0;) {
      const request = {
        type: 'work',
        timeout: 600_000,
        maxJobsToActivate: Math.min(left, IN_FLIGHT),
        fetchVariable,
      };
      for await (const { jobs } of this.client.activateJobs(request)) {
        await Promise.all(jobs.map((job) => end(job, JSON.parse(job.variables))));
        left -= jobs.length;
      }
    }
  }

  complete(job, variables) {
    return this.client.completeJob({ jobKey: job.key, variables });
  }

  async search(path, filter) {
    await untilAtRest(this.server.pid);
    const response = await fetch(`${this.restUrl}/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ filter }),
    });
    assert.equal(response.status, 200);
    return (await response.json()).items;
  }
}

async function repeat(count, call) {
  for (let first = 0; first < count; first += IN_FLIGHT) {
    await Promise.all(times(Math.min(IN_FLIGHT, count - first), (index) => call(first + index)));
  }
}

async function startWithItems(grevy, content, count) {
  await grevy.deploy(content);
  return await grevy.create({ items: times(count, Number) });
}

async function expectResults(grevy, count, doneCount) {
  const expected = times(count, (index) => (index < doneCount ? index + 1 : null));
  const found = await grevy.search('variables/search?truncateValues=false', { name: 'results' });
  // A completed activity has handed a copy to the process instance.
  assert.deepEqual(
    found.map(({ value }) => JSON.parse(value)),
    doneCount < count ? [expected] : [expected, expected],
  );
}

const outputCollection =
  (isSequential, fetched, share = 1) =>
  async (grevy, size) => {
    const count = size * share;
    await startWithItems(grevy, task('work', loop(OUTPUT, isSequential)) + flow('start', 'work'), count);
    await grevy.work(count, fetched);
    await expectResults(grevy, count, count);
  };

/** Each brings every instance to its end. */
const CASES = {
  'items, parallel': outputCollection(false, ['item']),
  'items, sequential': outputCollection(true, ['item']),
  // Each job has both lists, so the CPU time of these two is quadratic, and they run with a fifth of the items.
  'all variables fetched, parallel': outputCollection(false, [], 0.2),
  'all variables fetched, sequential': outputCollection(true, [], 0.2),
  async 'a crash in the middle of the items'(grevy, count) {
    await startWithItems(grevy, task('work', loop(OUTPUT)) + flow('start', 'work'), count);
    await grevy.work(count / 2, ['item']);
    await grevy.crashAndRestart();
    await expectResults(grevy, count, count / 2);
    await grevy.work(count / 2, ['item']);
    await expectResults(grevy, count, count);
  },
  async 'variables in a scope'(grevy, count) {
    await startWithItems(grevy, task('work', loop()) + flow('start', 'work'), count);
    await grevy.work(count, ['item'], (job, { item }) => grevy.complete(job, { [`v${item}`]: item }));
  },
  async 'incidents in one instance'(grevy, count) {
    const { processInstanceKey } = await startWithItems(
      grevy,
      task('work', loop()) + flow('start', 'work'),
      count,
    );
    await grevy.work(count, ['item'], ({ key }, { item }) =>
      grevy.client.failJob({ jobKey: key, retries: 0, errorMessage: `Item ${item} is unknown` }),
    );
    await grevy.client.cancelProcessInstance({ processInstanceKey });
  },
  async 'rounds of a loop'(grevy, count) {
    await grevy.deploy(
      `<scriptTask id="count">${extension('<zeebe:script expression="=n - 1" resultVariable="n" />')}</scriptTask>
      <exclusiveGateway id="more" default="more_end" /><endEvent id="end" />${chain('start', 'count', 'more', 'end')}
      <sequenceFlow id="back" sourceRef="more" targetRef="count"><conditionExpression>=n > 0</conditionExpression></sequenceFlow>`,
    );
    await grevy.create({ n: count });
  },
  async 'versions of a process'(grevy, count) {
    await repeat(count / 4, (index) => grevy.deploy(`<task id="t${index}" />`));
    await repeat(count / 4, (index) =>
      grevy.client.createProcessInstance({ bpmnProcessId: 'p', version: index + 1 }),
    );
  },
  async 'subscriptions in one instance'(grevy, count) {
    await grevy.deploy(forEachItem(catching('wait', MESSAGE) + flow('inner', 'wait')));
    await grevy.create({ items: times(count / 2, Number), key: 'k' });
    await untilAtRest(grevy.server.pid);
    await repeat(count / 2, () => grevy.client.publishMessage({ name: 'm', correlationKey: 'k' }));
  },
  async 'subscriptions of one signal'(grevy, count) {
    await grevy.deploy(AWAITS_SIGNAL);
    await repeat(count, () => grevy.create());
    await grevy.client.broadcastSignal({ signalName: 's', variables: { discount: 10 } });
  },
};

async function measure(run, count) {
  const grevy = new Installation();
  try {
    await grevy.start();
    await run(grevy, count);
    await grevy.count();
    assert.equal(
      (await grevy.search('process-instances/search', { state: 'ACTIVE' })).length,
      0,
      'Expected every instance to end',
    );
    return { cpuMs: Math.round(grevy.cpuMs), logMb: Number((grevy.logBytes / 1e6).toFixed(2)) };
  } finally {
    await grevy.stop('SIGTERM');
    rmSync(grevy.directory, { recursive: true, force: true });
  }
}

const results = [];
for (const [name, run] of Object.entries(CASES)) {
  if (!new RegExp(process.argv[2] ?? '').test(name)) continue;
  try {
    const [small, large] = [await measure(run, ITEMS / 10), await measure(run, ITEMS)];
    const factor = (field) => Number((large[field] / small[field]).toFixed(1));
    results.push({ name, small, large, cpuFactor: factor('cpuMs'), logFactor: factor('logMb') });
  } catch (error) {
    process.exitCode = 1;
    results.push({ name, error: error.message.slice(0, 1_000) });
  }
}

print({ benchmark: 'server-dimensions', machine: machine(), sizes: [ITEMS / 10, ITEMS], results });
