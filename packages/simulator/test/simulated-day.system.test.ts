// The partitions, the gateway, two workers and a client of a server run in one thread, and a day passes at once.
import { fileURLToPath } from 'node:url';
import { Broker } from '@grevy/broker';
import { GrevyClient, inProcess } from '@grevy/client';
import { DEFAULT_SETTINGS, openGateway } from '@grevy/gateway';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, it } from 'vitest';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** Orders come for so long; what is left of the day is for them to end. */
const OPEN_MS = 23 * HOUR_MS;
const COLLECTING_EXPORTER = fileURLToPath(new URL('support/collecting-exporter.mjs', import.meta.url));
const QUIET = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

const ORDER = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  <bpmn:process id="order" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="charge" />
    <bpmn:serviceTask id="charge"><bpmn:extensionElements><zeebe:taskDefinition type="charge" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:sequenceFlow id="b" sourceRef="charge" targetRef="wait" />
    <bpmn:intermediateCatchEvent id="wait"><bpmn:timerEventDefinition><bpmn:timeDuration>PT10M</bpmn:timeDuration></bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="c" sourceRef="wait" targetRef="ship" />
    <bpmn:serviceTask id="ship"><bpmn:extensionElements><zeebe:taskDefinition type="ship" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:sequenceFlow id="d" sourceRef="ship" targetRef="end" />
    <bpmn:endEvent id="end" />
  </bpmn:process>
</bpmn:definitions>`;

const collected = new Map<string, string[]>();
Object.assign(globalThis, { collectedRecords: collected });

/** Waits for what comes from outside, such as a module of the disk, while no virtual time passes. */
async function atOnce<T>(runtime: VirtualRuntime, promise: Promise<T>): Promise<T> {
  let isSettled = false;
  void promise.finally(() => (isSettled = true)).catch(() => undefined);
  while (!isSettled) {
    await new Promise((resolve) => setImmediate(resolve));
    runtime.runNext(0);
  }
  return promise;
}

function passed(runtime: VirtualRuntime, durationMs: number): Promise<void> {
  return new Promise((resolve) => {
    runtime.after(durationMs, resolve);
  });
}

interface Day {
  /** Every record of all partitions, in the order in which they were exported. */
  readonly records: readonly string[];
  readonly created: number;
}

/** Orders come a few times an hour; some jobs outlast their lock, others fail and are tried again. */
async function simulatedDay(run: string, seed: number): Promise<Day> {
  const records: string[] = [];
  collected.set(run, records);
  const runtime = new VirtualRuntime({ startMs: 1_700_000_000_000, seed });
  const broker = await atOnce(
    runtime,
    Broker.start({
      dataDirectory: undefined,
      threads: false,
      partitionCount: 3,
      version: '8.3.13',
      advertisedHost: 'localhost',
      advertisedPort: 26500,
      exporters: [{ id: 'collecting', module: COLLECTING_EXPORTER, args: { run } }],
      logger: QUIET,
      runtime,
    }),
  );
  const gateway = openGateway({
    bus: broker.bus,
    runtime,
    // A worker that asks again and again would fill the day with requests.
    settings: {
      longPolling: { ...DEFAULT_SETTINGS.longPolling, timeoutMs: HOUR_MS, probeTimeoutMs: HOUR_MS },
    },
  });
  const client = new GrevyClient({ transport: inProcess(gateway, runtime), runtime, environment: {} });
  const worker = {
    timeoutMs: 5 * MINUTE_MS,
    requestTimeoutMs: HOUR_MS,
    autoComplete: true,
    onError: () => undefined,
  };
  client.openWorker({
    ...worker,
    type: 'charge',
    // Some take longer than the job is locked.
    handler: () => passed(runtime, runtime.random() < 0.2 ? 6 * MINUTE_MS : 0),
  });
  client.openWorker({
    ...worker,
    type: 'ship',
    handler: (job, context) => {
      if (runtime.random() > 0.2) return Promise.resolve({});
      return context.fail({ errorMessage: 'no van', retries: job.retries, retryBackOffMs: MINUTE_MS });
    },
  });

  let created = 0;
  const orders = async (): Promise<void> => {
    await client.deployResource({ resources: [{ name: 'order.bpmn', content: Buffer.from(ORDER) }] });
    const lastOrderAt = runtime.monotonicMs() + OPEN_MS;
    while (runtime.monotonicMs() < lastOrderAt) {
      await client.createProcessInstance({ bpmnProcessId: 'order', variables: { total: created } });
      created += 1;
      await passed(runtime, 40 * MINUTE_MS * runtime.random());
    }
  };
  await drive(runtime, orders());
  await drive(runtime, passed(runtime, HOUR_MS));

  await drive(runtime, client.close({ deadlineMs: 0 }), HOUR_MS);
  await drive(runtime, gateway.close(0));
  await drive(runtime, broker.close(), HOUR_MS);
  return { records, created };
}

it('given a day with timers, time-outs and retries, then every order ends, and the same seed gives the same records', async () => {
  const day = await simulatedDay('first', 7);
  const again = await simulatedDay('again', 7);

  const count = (...parts: readonly string[]): number =>
    day.records.filter((record) => parts.every((part) => record.includes(part))).length;
  expect(day.created).toBeGreaterThan(20);
  expect(count('"bpmnElementType":"PROCESS"', '"intent":"ELEMENT_COMPLETED"')).toBe(day.created);
  expect(count('"valueType":"TIMER"', '"intent":"TRIGGERED"')).toBe(day.created);
  expect(count('"valueType":"JOB"', '"intent":"TIMED_OUT"')).toBeGreaterThan(0);
  expect(count('"valueType":"JOB"', '"intent":"RECURRED_AFTER_BACKOFF"')).toBeGreaterThan(0);
  expect(again.records).toEqual(day.records);
});
