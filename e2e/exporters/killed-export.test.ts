// No record is missing in the target of an exporter, whatever is killed under load: server, target or connections.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { decodeRecords } from '@grevy/log';
import type { ValueType } from '@grevy/protocol';
import { LocalLog } from '@grevy/test-support/log/local-log.mjs';
import { expect, it, onTestFinished } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { SearchTarget } from './search-target/search-target.js';

/** `GREVY_KILLS=50` for a long run. */
const KILLS = Number(process.env['GREVY_KILLS'] ?? 3);
const CLIENTS = 4;
/** Documents that reach the target between two kills, at least. */
const DOCUMENTS_BETWEEN = 200;
const FIRST_SEQUENCE = 2n ** 51n + 1n;
/** No record format has `RULES`, and the exporter leaves the others out unless it is told to export them. */
const NOT_EXPORTED: readonly ValueType[] = ['RULES', 'PROCESS_EVENT', 'PROCESS_INSTANCE_RESULT', 'JOB_BATCH'];

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="urn:grevy:test">
  <process id="short" isExecutable="true">
    <startEvent id="start" /><endEvent id="end" /><sequenceFlow id="flow" sourceRef="start" targetRef="end" />
  </process>
</definitions>`;

it(
  `exports every record over ${KILLS} kills of the server, of the target and of their connections`,
  async () => {
    // Given
    const directory = await mkdtemp(join(tmpdir(), 'grevy-killed-export-'));
    onTestFinished(() => rm(directory, { recursive: true, force: true }));
    const target = await SearchTarget.start(join(directory, 'documents.ndjson'));
    onTestFinished(() => target.stop());
    const data = join(directory, 'data');
    const start = () =>
      startServer(['--data', data], {
        ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_CLASSNAME: 'io.camunda.zeebe.exporter.ElasticsearchExporter',
        ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: target.url,
        ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_BULK_SIZE: '50',
        ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_BULK_DELAY: '1',
      });
    let server = await start();
    onTestFinished(async () => void (await server.stop('SIGKILL')));
    const load = new Load(server);
    onTestFinished(() => load.stop());

    // When
    const kills = [
      async () => {
        await server.stop('SIGKILL');
        server = await start();
        load.goOnAt(server);
      },
      () => target.kill(),
      () => {
        target.cutConnections();
      },
    ];
    for (let kill = 0; kill < KILLS; kill += 1) {
      const enough = target.received + DOCUMENTS_BETWEEN + ((kill * 97) % 250);
      await expect
        .poll(() => target.received, { timeout: 60_000, interval: 3 })
        .toBeGreaterThanOrEqual(enough);
      await kills[kill % kills.length]?.();
    }
    await load.stop();
    await server.stop();
    const exported = await eventsOf(join(data, 'partitions', '1', 'log'));
    server = await start();

    // Then
    expect(exported.length).toBeGreaterThan(KILLS * DOCUMENTS_BETWEEN);
    const missing = async () => {
      const arrived = await target.documents();
      return exported.filter(({ id }) => !arrived.has(id)).length;
    };
    await expect.poll(missing, { timeout: 300_000, interval: 1_000 }).toBe(0);
    const documents = await target.documents();
    expect(documents.size).toBe(exported.length);
    const counts = new Map<ValueType, bigint>();
    for (const { id, valueType } of exported) {
      const count = counts.get(valueType) ?? 0n;
      counts.set(valueType, count + 1n);
      const [document = '', ...others] = documents.get(id) ?? [];
      expect(others, 'what comes again is the same').toEqual([]);
      expect(document.endsWith(`,"sequence":${FIRST_SEQUENCE + count}}`), `sequence of ${document}`).toBe(
        true,
      );
    }
  },
  400_000 + KILLS * 30_000,
);

/** Clients that create instances without a pause, wherever the server is. */
class Load {
  #calls: GatewayCalls;
  #isRunning = true;
  readonly #clients: readonly Promise<void>[];

  constructor({ address }: RunningServer) {
    this.#calls = new GatewayCalls(address);
    this.#clients = Array.from({ length: CLIENTS }, () => this.#create());
  }

  goOnAt({ address }: RunningServer): void {
    this.#calls.close();
    this.#calls = new GatewayCalls(address);
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    await Promise.all(this.#clients);
    this.#calls.close();
  }

  async #create(): Promise<void> {
    const resources = [{ name: 'short.bpmn', content: Buffer.from(MODEL) }];
    await this.#calls.call('DeployResource', { resources });
    while (this.#isRunning) {
      const request = { bpmnProcessId: 'short', version: -1, variables: '{"amount":1}' };
      // The server is being killed, or has just been.
      await this.#calls.call('CreateProcessInstance', request).catch(() => delay(20));
    }
  }
}

/** The events in the log of a partition that are to be exported, with the ids of their documents. */
async function eventsOf(logDirectory: string) {
  const log = await LocalLog.open({ directory: logDirectory, partitionId: 1 });
  const events: { readonly id: string; readonly valueType: ValueType }[] = [];
  for await (const { payload } of log.read(log.firstPosition)) {
    for (const { position, recordType, valueType } of decodeRecords(payload)) {
      if (recordType === 'EVENT' && !NOT_EXPORTED.includes(valueType))
        events.push({ id: `1-${position}`, valueType });
    }
  }
  await log.close();
  return events;
}
