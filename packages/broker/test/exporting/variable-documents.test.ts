// Exporters get one record for each member of a document of variables, wherever they resume (ADR 380).
import { encodeRecords } from '@grevy/log';
import { isDocumentCreated, lastPositionOf } from '@grevy/protocol';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';
import { range, SimulatedExporting, singly } from './simulated-exporting.js';

const scene = new InstanceScene([
  'process p\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay',
]);
scene.start('p', { a: 1, b: 'two', c: [3], d: null });
const { records, storedRecords } = scene;
const document = storedRecords.find(isDocumentCreated);
const MEMBERS = range(document.position, lastPositionOf(document));

/** A log whose first batch ends with the document. */
async function exportingOfStart(): Promise<SimulatedExporting> {
  const exporting = new SimulatedExporting();
  const split = storedRecords.indexOf(document) + 1;
  for (const batch of [storedRecords.slice(0, split), storedRecords.slice(split)]) {
    const firstPosition = batch[0].position;
    const recordCount = lastPositionOf(batch.at(-1)) - firstPosition + 1;
    await exporting.log.append({ firstPosition, recordCount, payload: encodeRecords(batch) });
  }
  return exporting;
}

it.each(MEMBERS)('neither skips nor repeats a member if an exporter stops at position %i', async (stop) => {
  const exporting = await exportingOfStart();
  const seen: number[] = [];
  const take = (position: number) => void seen.push(position);
  const failAtStop = (position: number) =>
    position < stop ? take(position) : Promise.reject(new Error('down'));

  for (const exporter of [singly(failAtStop), singly(take)]) {
    await exporting.start([{ id: 'e', exporter }]);
    await exporting.pass(1_000);
    await exporting.stop();
  }

  expect(seen.filter((position) => MEMBERS.includes(position))).toEqual(MEMBERS);
  expect(seen.at(-1)).toBe(records.length);
});

it('gives the read model the document, and counts its members as exported', async () => {
  const exporting = await exportingOfStart();
  const projected: object[] = [];
  const exporter = {
    ...singly(() => undefined),
    readsWholeLog: true,
    project: (batch) => projected.push(...batch),
  };

  await exporting.start([{ id: 'history', exporter, isProjection: true }]);
  await exporting.pass(1_000);

  expect(projected.map(({ position }) => position)).toEqual(storedRecords.map(({ position }) => position));
  expect(exporting.exporter('history').exportedPosition).toBe(records.length);
  expect(exporting.status().exported.VARIABLE).toBe(MEMBERS.length);
});
