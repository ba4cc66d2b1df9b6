import { expect, it } from 'vitest';
import { ReadingPace } from '../src/jobs/reading-pace.js';
import {
  MAX_BURST_PUSH_BYTES,
  MAX_READING_PAUSE_MS,
  MAX_UNREAD_PUSH_BYTES,
  MIN_BURST_PUSH_BYTES,
} from '../src/limits.js';

const END_MS = 5_000;

function afterReading(bytesPerMs: number): ReadingPace {
  const pace = new ReadingPace();
  for (let nowMs = 0; nowMs <= END_MS; nowMs += 1) pace.read(bytesPerMs, nowMs);
  return pace;
}

it('lets a worker have as much unread as it reads in a moment, within limits', () => {
  expect(afterReading(4_000).allowedUnreadBytes(END_MS) / MAX_READING_PAUSE_MS / 4_000).toBeCloseTo(1);
  expect(afterReading(10).allowedUnreadBytes(END_MS)).toBe(MIN_BURST_PUSH_BYTES);
  expect(afterReading(100_000).allowedUnreadBytes(END_MS)).toBe(MAX_BURST_PUSH_BYTES);
});

it('allows little to a worker that has not begun to read, or has stopped', () => {
  expect(new ReadingPace().allowedUnreadBytes(0)).toBe(MAX_UNREAD_PUSH_BYTES);
  expect(afterReading(4_000).allowedUnreadBytes(END_MS + MAX_READING_PAUSE_MS + 1)).toBe(
    MAX_UNREAD_PUSH_BYTES,
  );
});

it('forgets the pace of a worker that has become slow', () => {
  const pace = afterReading(4_000);
  pace.read(4_000, END_MS + 1_000);
  expect(pace.allowedUnreadBytes(END_MS + 1_000)).toBe(MIN_BURST_PUSH_BYTES);
});
