import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { HangMonitor } from '../src/threads/hang-monitor.js';

function monitored() {
  const runtime = new VirtualRuntime({ startMs: 0 });
  const lines: string[] = [];
  const log = (_fields, message) => lines.push(message);
  return { runtime, lines, monitor: new HangMonitor(2, runtime, { info: log, error: log }) };
}

test('a thread that reports its status does not hang', async () => {
  const { runtime, lines, monitor } = monitored();
  for (let step = 0; step < 20; step++) {
    runtime.advance(3_000);
    monitor.heard();
  }
  expect(await monitor.unlessHung(async () => 'metrics')).toBe('metrics');
  expect([monitor.isHung, lines]).toEqual([false, []]);
});

test('a silent thread is logged every minute, and requests to it end without a response', async () => {
  const { runtime, lines, monitor } = monitored();
  const request = monitor.unlessHung(() => new Promise(() => undefined));
  runtime.advance(70_000);
  expect([monitor.isHung, await request]).toEqual([true, undefined]);
  monitor.heard();
  expect(monitor.isHung).toBe(false);
  expect(lines).toEqual([
    expect.stringContaining('partition 2 has not responded for 5 s'),
    expect.stringContaining('partition 2 has not responded for 65 s'),
    'The thread of partition 2 responds again after 70 s',
  ]);
});
