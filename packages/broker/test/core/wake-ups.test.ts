// Whatever falls due takes effect without further input, and work that cannot take effect rests (ADR 266).
import { modelToXml } from '@grevy/test-support/models/model-language';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { COMMANDS_PER_CHECK } from '../../src/limits.js';
import { PolledPartition } from './polled-partition.js';

const MODELS = [
  `process timers
    start: startEvent
    each: subProcess loop.inputCollection="=items" {
      begin: startEvent
      wait: intermediateCatchEvent timeDuration=PT1S
      f2: begin -> wait
    }
    f1: start -> each`,
  `process blocked
    start: startEvent
    task: serviceTask type=work out.y="=assert(x, false)"
    late: boundaryEvent attachedTo=task timeDuration=PT1S
    end: endEvent
    f1: start -> task
    f2: late -> end`,
];
const ITEMS = JSON.stringify({ items: Array(COMMANDS_PER_CHECK + 20).fill(0) });

class ClockedPartition extends PolledPartition {
  constructor() {
    super();
    const resources = MODELS.map((model, index) => ({
      resourceName: `m${index}.bpmn`,
      resource: Buffer.from(modelToXml(model)),
    }));
    expect(this.send('DEPLOYMENT', 'CREATE', { resources })).toBeDefined();
  }

  get state() {
    return this.core.engine.state;
  }

  /** A negative time sets the wall clock back. */
  pass(ms: number): void {
    this.at = { nowMs: this.at.nowMs + ms, monotonicMs: this.at.monotonicMs + Math.max(ms, 0) };
  }

  /** A turn that runs out of time after this many commands. */
  shortTurn(commands: number): void {
    let left = commands;
    this.turn(() => (left-- > 0 ? 0 : 1_000));
  }

  /** Takes only the turns that the core asks for. */
  runFor(ms: number): void {
    const endMs = this.at.monotonicMs + ms;
    for (let turns = 0; this.at.monotonicMs + (this.core.dueInMs(this.at) ?? Infinity) <= endMs; turns++) {
      if (turns > 10_000) throw new Error('The partition does not come to rest.');
      this.pass(Math.max(this.core.dueInMs(this.at), 1));
      this.turn();
    }
  }

  failJobs(count: number, retryBackoff: number): void {
    for (const [key] of [...this.state.jobs.entries()].slice(0, count))
      this.offer('JOB', 'FAIL', { retries: 1, retryBackoff }, key);
  }

  commandCount(intent: string): number {
    return this.batches.flatMap(({ processed }) => processed).filter((command) => command.intent === intent)
      .length;
  }
}

const STEPS: Record<string, (partition: ClockedPartition, amount: number) => void> = {
  pass: (partition, amount) => partition.pass(amount * 10),
  setBack: (partition, amount) => partition.pass(-amount * 10),
  fail: (partition, amount) => partition.failJobs(3, amount),
  activate: (partition, timeout) =>
    partition.offer('JOB_BATCH', 'ACTIVATE', { type: 'work', timeout, maxJobsToActivate: 3 }),
  publish: (partition, timeToLive) =>
    partition.offer('MESSAGE', 'PUBLISH', { name: 'm', correlationKey: 'k', timeToLive }),
};

it('loses no wake-up, whatever happens during a pass', { tags: 'long' }, async () => {
  const step = fc.tuple(
    fc.constantFrom(...Object.keys(STEPS)),
    fc.integer({ min: 1, max: 200 }),
    fc.constantFrom(1, 10, COMMANDS_PER_CHECK, 1_000),
  );
  await fc.assert(
    fc.property(fc.boolean(), fc.array(step, { minLength: 3 }), (hasTimers, steps) => {
      const partition = new ClockedPartition();
      partition.create('loop', ITEMS);
      if (hasTimers) partition.create('timers', ITEMS);
      partition.failJobs(Infinity, 1_000);
      partition.runFor(500);
      partition.pass(1_100);
      for (const [name, amount, commands] of steps) {
        partition.shortTurn(commands);
        STEPS[name](partition, amount);
      }

      partition.runFor(600_000);

      const { jobBackoffs, jobDeadlines, timers, messages } = partition.state;
      expect(
        [jobBackoffs, jobDeadlines, timers.dueDates, messages.deadlines].flatMap(
          ({ earliest }) => earliest ?? [],
        ),
      ).toEqual([]);
    }),
    { numRuns: Number(process.env['GREVY_RANDOM_RUNS'] ?? 20) },
  );
});

it('wakes a job that fails again while the backoffs of many others end', () => {
  const partition = new ClockedPartition();
  partition.create('loop', ITEMS);
  partition.failJobs(Infinity, 1_000);
  partition.runFor(500);
  partition.pass(1_100);
  partition.turn();
  partition.failJobs(1, 50);
  partition.shortTurn(1);
  partition.pass(200);

  partition.runFor(1_000);

  expect(partition.commandCount('RECUR_AFTER_BACKOFF')).toBe(partition.state.jobs.size + 1);
});

it('lets a rejected timer rest, and fires it as soon as its element can take the event', () => {
  const partition = new ClockedPartition();
  const { processInstanceKey: scopeKey } = partition.create('blocked', '{}');
  const setVariables = (variables: string) =>
    partition.send('VARIABLE_DOCUMENT', 'UPDATE', { scopeKey, variables });
  const [activeTask] = partition.state.childrenOf(scopeKey);
  partition.work();
  partition.runFor(60_000);
  setVariables('{"a":1}');
  partition.runFor(60_000);
  expect([partition.commandCount('TRIGGER'), partition.core.dueInMs(partition.at)]).toEqual([1, undefined]);

  // This stands for any repair that lets the element wait again.
  partition.state.elementInstances.put(activeTask.key, activeTask);
  setVariables('{"a":2}');
  partition.runFor(200);

  expect(partition.state.elementInstances.size).toBe(0);
});

it('writes one command for the overdue job of a banned instance', () => {
  const partition = new ClockedPartition();
  const { processInstanceKey } = partition.create('order', '{}');
  partition.activate();
  partition.core.ban(processInstanceKey);

  partition.runFor(120_000);

  expect(partition.commandCount('TIME_OUT')).toBe(1);
});
