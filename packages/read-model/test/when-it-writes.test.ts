// How long changes wait to be written. Time passes only when a test lets it.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { PlayedExporter } from '@grevy/exporter-api/testing';
import { startReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import ReadModelExporter from '../src/exporter/read-model-exporter.js';
import { awaitedChannel } from '../src/exporter/written.js';
import { FEW_ROWS, IDLE_WRITE_PAUSES, MAX_WRITE_PAUSES, WRITE_PAUSE_MS } from '../src/limits.js';
import { Scenario } from '@grevy/test-support/read-model/scenario';

const MODEL = `
process order
  start: startEvent
  charge: serviceTask type=charge
  f1: start -> charge
`;

let directory: string;
let file: string;
let exporter: PlayedExporter;
const scenario = new Scenario();
scenario.deploy(MODEL);

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'read-model-writes-'));
  file = join(directory, 'read-model.db');
  const args = { file, retention: { afterEndMs: Infinity, ofProcess: {} } };
  exporter = await PlayedExporter.start(new ReadModelExporter(), { args });
});
afterEach(async () => {
  await exporter.stop();
  rmSync(directory, { recursive: true });
});

async function createMany(): Promise<number> {
  for (let i = 0; i < FEW_ROWS; i += 1) scenario.create('order');
  await exporter.play(scenario.engine.records);
  return scenario.engine.records.at(-1)?.position ?? 0;
}

it('writes a few changes after a short pause', async () => {
  scenario.create('order');
  await exporter.play(scenario.engine.records.slice(-20));
  await exporter.pass(WRITE_PAUSE_MS);
  expect(exporter.last.position).toBe(scenario.engine.records.at(-1)?.position);
});

it('lets many changes wait while more keep coming, but not for long', async () => {
  await createMany();
  for (let pause = 0; pause < MAX_WRITE_PAUSES; pause += 1) {
    expect(exporter.last.position).toBe(-1);
    const played = scenario.engine.records.length;
    scenario.create('order');
    await exporter.play(scenario.engine.records.slice(played));
    await exporter.pass(WRITE_PAUSE_MS);
  }
  expect(exporter.last.position).toBe(scenario.engine.records.at(-1)?.position);
});

it('writes many changes when no more have come for a moment', async () => {
  const position = await createMany();
  await exporter.pass(WRITE_PAUSE_MS * (IDLE_WRITE_PAUSES - 1));
  expect(exporter.last.position).toBe(-1);
  await exporter.pass(WRITE_PAUSE_MS);
  expect(exporter.last.position).toBe(position);
});

it('writes many changes at once when somebody waits for them', async () => {
  const position = await createMany();
  const { readModel, close } = await startReadModel({ directory, runtime: SYSTEM_RUNTIME });
  const channel = awaitedChannel(file);
  onTestFinished(() => channel.close());
  // Messages take real time. All channels of a thread get one in the same turn of the event loop.
  const awaitedPositionArrived = () =>
    new Promise((resolve) => {
      channel.onmessage = () => setImmediate(resolve);
      channel.ref();
    });
  // given a read that must see the last change
  const isReached = readModel.reached(1, position, 30_000);
  await awaitedPositionArrived();
  // when no pause is over yet
  await exporter.pass(1);
  // then it is written
  expect(await isReached).toBe(true);
  expect(exporter.last.position).toBe(position);
  // but the next reader waits for the end of a pause, so that readers cannot multiply the transactions
  const nextPosition = await createMany();
  const isNextReached = readModel.reached(1, nextPosition, 30_000);
  await awaitedPositionArrived();
  await exporter.pass(1);
  expect(exporter.last.position).toBe(position);
  await exporter.pass(WRITE_PAUSE_MS);
  expect(await isNextReached).toBe(true);
  await close();
});

/** Of partition 2, with the same file. */
async function neighbour(): Promise<PlayedExporter> {
  const args = { file, retention: { afterEndMs: Infinity, ofProcess: {} } };
  return PlayedExporter.start(new ReadModelExporter(), { args, partitionId: 2 });
}

it('lets a few changes wait while another partition on the thread has many', async () => {
  const other = await neighbour();
  await createMany();
  // given
  await other.play(scenario.engine.records.slice(0, 1));
  // when
  await other.pass(WRITE_PAUSE_MS);
  // then
  expect(other.last.position).toBe(-1);
  await exporter.pass(WRITE_PAUSE_MS * MAX_WRITE_PAUSES);
  await other.pass(WRITE_PAUSE_MS);
  expect(other.last.position).toBe(1);
  await other.stop();
});

it('goes on writing when another partition on the thread has stopped', async () => {
  await (await neighbour()).stop();
  const position = await createMany();
  await exporter.pass(WRITE_PAUSE_MS * MAX_WRITE_PAUSES);
  expect(exporter.last.position).toBe(position);
  expect(exporter.messages).toEqual([]);
});
