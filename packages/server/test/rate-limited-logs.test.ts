// A failure that is reported for each item takes a few lines of the log, and other errors are still seen.
import { VirtualRuntime } from '@grevy/runtime';
import { SimilarLines } from '@grevy/runtime/log-rate';
import { expect, it } from 'vitest';
import { PositionStoreAlarm } from '../../broker/src/exporting/position-store-alarm.js';
import { rateLimited, withRateLimitedLogs } from '../src/logging/rate-limited-logs.js';

function logScene() {
  const lines: string[] = [];
  const write = (_fields: object, message: string) => void lines.push(message);
  const logger = { trace: write, debug: write, info: write, warn: write, error: write };
  const runtime = new VirtualRuntime();
  return { lines, logger, runtime, limited: rateLimited(logger, new SimilarLines(runtime)) };
}

it('writes ten similar lines in a minute, and then the last one with the number of the others', () => {
  const { lines, runtime, limited } = logScene();
  for (let key = 1; key <= 76; key += 1) limited.warn({ key }, `Job ${key} stays locked`);
  limited.error({}, 'The disk is full');
  expect(lines).toHaveLength(11);
  expect(lines.at(-1)).toBe('The disk is full');
  runtime.advance(60_000);
  limited.warn({}, 'Job 77 stays locked');
  expect(lines.slice(11)).toEqual([
    'Job 76 stays locked (similar lines left out: 65)',
    'Job 77 stays locked',
  ]);
});

it('tells lines apart by their error, and keeps every refused record', () => {
  const { lines, limited } = logScene();
  for (let count = 0; count < 20; count += 1) limited.error({ error: new Error('slow') }, 'A request failed');
  limited.error({ error: new Error('a bug') }, 'A request failed');
  expect(lines).toHaveLength(11);
  for (let key = 0; key < 20; key += 1) limited.error({}, `Refused record: {"key":${key}}`);
  expect(lines).toHaveLength(31);
});

it('reports what was left out when the server stops', async () => {
  const { lines, logger } = logScene();
  const server = await withRateLimitedLogs({ logger }, async ({ gatewayLogger }) => {
    for (let count = 0; count < 15; count += 1) gatewayLogger.warn({}, 'Slow');
    return { stop: async () => undefined };
  });
  await server.stop();
  expect(lines.slice(10)).toEqual(['Slow (similar lines left out: 4)']);
});

it('logs a position store that fails and recovers in turns once, and a failure that lasts in any case', () => {
  const { lines, logger, runtime } = logScene();
  const alarm = new PositionStoreAlarm(1, logger, runtime);
  for (let count = 0; count < 40; count += 1)
    for (const failure of ['timeout', undefined]) alarm.report(failure);
  alarm.report('timeout');
  const failed = expect.stringContaining('cannot be stored');
  expect(lines).toEqual([failed, expect.stringContaining('stored again')]);
  runtime.advance(60_000);
  alarm.report('timeout');
  expect(lines.slice(2)).toEqual([failed]);
});
