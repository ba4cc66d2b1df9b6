import { expect, test } from 'vitest';
import { VirtualRuntime, whileWaiting } from '../src/index.js';

test('a wait is reported every ten seconds until it ends, also by a failure', async () => {
  const runtime = new VirtualRuntime({ startMs: 0 });
  const reports: number[] = [];
  const work = new Promise((_resolve, reject) => runtime.after(25_000, () => reject(new Error('failed'))));
  const waiting = whileWaiting(work, runtime, (seconds) => reports.push(seconds));
  runtime.advance(25_000);
  await expect(waiting).rejects.toThrow('failed');
  runtime.advance(60_000);
  expect(reports).toEqual([10, 20]);
});
