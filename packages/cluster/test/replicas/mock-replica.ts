// Mocks of the parts of a replica that would start threads or processes. Each lasts until the end of the test.
import childProcess from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ExporterDirector } from '@grevy/broker';
import { CheckpointCorruptionError, CheckpointStore } from '@grevy/store';
import { put } from '@grevy/test-support/mocks/temporary-files';
import { expect, vi } from 'vitest';
import { replace } from '../replace.js';

export const mocks = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, vi.fn(async () => {})]));

export const loggerTo = (lines: string[]) =>
  Object.fromEntries(
    ['debug', 'info', 'warn', 'error'].map((level) => [level, (_, line) => lines.push(line)]),
  );

export const checkpointAt = (position: number) => ({
  position,
  metadata: Buffer.from(JSON.stringify({ lastProcessedPosition: position, keyCounter: 1 })),
});

/** The file of such a checkpoint contains only its position. Any other text is damage. */
export function mockCheckpoints() {
  const openStores = new Set();
  const verifier = replace(childProcess, 'execFile', (_program, _arguments, _options, done) => done(null));
  replace(CheckpointStore, 'open', (directory) => {
    mkdirSync(directory, { recursive: true });
    const position = Number(readFileSync(join(directory, 'data.mdb'), { flag: 'a+' }));
    if (Number.isNaN(position)) throw new CheckpointCorruptionError(directory, 'no number');
    const store = {
      ...checkpointAt(position),
      startWriterThread: vi.fn(),
      async backup(target) {
        mkdirSync(target);
        put(target, { 'data.mdb': String(store.position) });
      },
      close: async () => openStores.delete(store),
    };
    openStores.add(store);
    return store;
  });
  return { openStores, verifier };
}

/** The result has the groups of exporters that are open: the replica's `own`, and the leader's as `led`. */
export function mockDirectors() {
  const directors = {};
  replace(ExporterDirector, 'open', async (options) => {
    const group = options.log.confinesErrors ? 'led' : 'own';
    const director = {
      ...mocks('operate', 'operateExporter', 'setDiskFull', 'onCommandsStopped', 'onStatusChange'),
      options,
      positions: await options.log.positions.load(),
      position: options.committedPosition,
      notifyCommitted: (position) => (director.position = position),
      lowestPosition: () => director.position,
      status: () => ({
        phase: group,
        exported: group,
        exporters: options.exporters,
        failure: director.failure,
      }),
      metrics: async () => [group],
      close: async () => Reflect.deleteProperty(directors, group),
    };
    expect(directors).not.toHaveProperty(group);
    return (directors[group] = director);
  });
  return directors;
}
