// The scrub of the history continues after a restart, waits until a pass is due, and never claims more than it has read.
import { copyFileSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SCRUB_PERIOD_MS, Scrubber, withChecksum } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { Registry } from '@prometheus-io/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SCRUB_SAVE_PERIOD_MS } from '../src/limits.js';
import { scrubbedHistory } from '../src/scrub/scrubbed-history.js';

const STEPS = 5;
const noRest = () => Promise.resolve();

/** A broker with a mock of a file, whose scrub takes five steps and stores its position after each. */
function broker() {
  const dataDirectory = mkdtempSync(join(tmpdir(), 'grevy-stored-scrub-'));
  onTestFinished(() => rmSync(dataDirectory, { recursive: true }));
  const time = { ms: 1e12 };
  const clock = { now: () => time.ms, monotonicMs: () => time.ms };
  const readSteps = [];
  const fileOf = (name) => {
    writeFileSync(join(dataDirectory, name), '');
    return {
      file: join(dataDirectory, name),
      exporter: { id: 'read-model-1' },
      schemaRevision: 1,
      closesAt: Infinity,
      isDamaged: () => false,
      async scrub(pace, progress) {
        for (let step = Number(progress.position ?? 0); step < STEPS; step++) {
          if (step === this.closesAt) return false;
          readSteps.push(step);
          time.ms += SCRUB_SAVE_PERIOD_MS;
          await progress.advance(() => String(step + 1));
        }
        return true;
      },
    };
  };
  const files = [fileOf('read-model.db')];
  const start = () => scrubbedHistory({ files: () => files }, { dataDirectory, clock });
  const stepsOfNextStart = async () => {
    readSteps.length = 0;
    await start().verify(noRest);
    return [...readSteps];
  };
  const stopAt = async (step) => {
    files[0].closesAt = step;
    await start().verify(noRest);
    files[0].closesAt = Infinity;
  };
  const progressFile = join(dataDirectory, 'scrub-history.json');
  return { time, files, fileOf, progressFile, start, stepsOfNextStart, stopAt };
}

const storedIn = (file) => JSON.parse(readFileSync(file, 'utf8'));

const CHANGES = {
  'a copy has replaced the file': ({ files: [{ file }] }) => {
    copyFileSync(file, `${file}.arriving`);
    renameSync(`${file}.arriving`, file);
  },
  'an older copy has overwritten the file': ({ files }) => (files[0].exporter.id = 'read-model-2'),
  'the indexes have changed': ({ files }) => files[0].schemaRevision++,
  'the progress has no checksum': ({ progressFile }) =>
    writeFileSync(progressFile, JSON.stringify({ ...storedIn(progressFile), checksum: undefined })),
  'the progress has a newer format': ({ progressFile }) =>
    writeFileSync(
      progressFile,
      JSON.stringify(withChecksum({ format: 2, parts: storedIn(progressFile).parts })),
    ),
  'the progress is cut off': ({ progressFile }) =>
    writeFileSync(progressFile, readFileSync(progressFile).subarray(0, 50)),
  'a digit of the progress has flipped': ({ progressFile }) =>
    writeFileSync(progressFile, readFileSync(progressFile, 'utf8').replace('Ms":1000', 'Ms":1001')),
};

it('continues after a restart, and has no completion until then', async () => {
  const { time, start, stopAt, stepsOfNextStart } = broker();
  await stopAt(3);
  expect(start().schedule.completedMs()).toBeUndefined();
  expect(await stepsOfNextStart()).toEqual([3, 4]);
  expect(start().schedule.completedMs()).toBe(time.ms);
});

it('begins the next pass a day after the beginning of the last one, whatever restarts there are', async () => {
  const { time, start, stopAt, stepsOfNextStart } = broker();
  const beganMs = time.ms;
  await stepsOfNextStart();
  const completedMs = time.ms;
  time.ms = beganMs + SCRUB_PERIOD_MS - 1;
  expect([start().schedule.isDue(), await stepsOfNextStart()]).toEqual([false, []]);
  time.ms += 1;
  await stopAt(2);
  expect(start().schedule.completedMs()).toBe(completedMs);
  expect(await stepsOfNextStart()).toEqual([2, 3, 4]);
});

it('repeats a pass that a long stop has stretched, and one that lies in the future', async () => {
  const { time, start, stopAt, stepsOfNextStart } = broker();
  await stopAt(3);
  time.ms += 30 * SCRUB_PERIOD_MS;
  await stepsOfNextStart();
  expect(await stepsOfNextStart()).toHaveLength(STEPS);
  time.ms -= 1;
  expect([start().schedule.isDue(), start().schedule.completedMs()]).toEqual([true, undefined]);
});

tableTest(Object.keys(CHANGES))('forgets its position and its completion when %s', async (change) => {
  for (const step of [3, Infinity]) {
    const changed = broker();
    await changed.stopAt(step);
    CHANGES[change](changed);
    expect(changed.start().schedule.completedMs()).toBeUndefined();
    expect(await changed.stepsOfNextStart()).toHaveLength(STEPS);
  }
});

it('reads the other files of a broker although one is damaged, and reports no completion', async () => {
  const { files, fileOf, start, stepsOfNextStart } = broker();
  files.unshift({ ...fileOf('damaged.db'), scrub: () => Promise.reject(new Error('is damaged')) });
  await expect(start().verify(noRest)).rejects.toThrow('is damaged');
  expect(start().schedule.completedMs()).toBeUndefined();
  files.shift();
  expect(await stepsOfNextStart()).toEqual([]);
});

it(
  'stores its position only once in a period, and keeps the passes of its other files',
  { tags: 'long' },
  async () => {
    const { time, files, fileOf, start } = broker();
    const positionOf = vi.fn(String);
    const scrub = async (_pace, progress) => {
      for (const step of [1, 2, 3, 4, 5]) {
        time.ms += SCRUB_SAVE_PERIOD_MS / 2;
        await progress.advance(() => positionOf(step));
      }
      return true;
    };
    const firstCompletedMs = time.ms + STEPS * SCRUB_SAVE_PERIOD_MS;
    files.push({ ...fileOf('second.db'), scrub });
    await start().verify(noRest);
    expect(positionOf.mock.calls).toEqual([[2], [4]]);
    expect(start().schedule.completedMs()).toBe(firstCompletedMs);
  },
);

it('is due and damaged as soon as one of its files is', async () => {
  const { files, fileOf, start } = broker();
  const store = start();
  await store.verify(noRest);
  expect([store.schedule.isDue(), store.isDamaged()]).toEqual([false, false]);
  files.push({ ...fileOf('damaged.db'), isDamaged: () => true });
  expect([store.schedule.isDue(), store.isDamaged()]).toEqual([true, true]);
});

it('shows 0 as the completion until a pass has ended, and keeps the time over a restart', async () => {
  const { time, start } = broker();
  const run = () => {
    const [registry, timers, store] = [new Registry(), [], start()];
    const verify = vi.spyOn(store, 'verify');
    const after = (_, callback) => (timers.push(callback), { cancel() {} });
    const [runtime, logger] = [{ ...SYSTEM_RUNTIME, after }, { debug() {} }];
    const scrubber = new Scrubber([store], { nodeId: 0, registry, runtime, logger });
    onTestFinished(() => scrubber.close());
    const metric = registry.getSingleMetric('grevy_storage_scrub_completed_timestamp_seconds');
    const wake = async () => {
      timers.pop()();
      await expect.poll(() => timers.length, { interval: 5 }).toBe(1);
    };
    return { verify, wake, completed: async () => (await metric.get()).values[0].value };
  };
  const first = run();
  expect(await first.completed()).toBe(0);
  await first.wake();
  expect(await first.completed()).toBe(time.ms / 1000);

  const second = run();
  await second.wake();
  expect(second.verify).not.toHaveBeenCalled();
  expect(await second.completed()).toBe(time.ms / 1000);
});
