// The corrections of kafkajs, against the library itself.
import { Kafka } from 'kafkajs';
import Decoder from 'kafkajs/src/protocol/decoder.js';
import RequestQueue from 'kafkajs/src/network/requestQueue/index.js';
import { expect, test, vi } from 'vitest';
import { garbled, scriptedServer } from '@grevy/test-support/network/garbled-bytes';
import { correctKafkaJs } from '../src/library-corrections.js';

test('an idle connection has no timer, and a throttled request is still sent', () => {
  vi.useFakeTimers();
  correctKafkaJs(import.meta.url);
  const queue = new RequestQueue({ logger: { debug: vi.fn() } });
  const sendRequest = vi.fn();

  queue.maybeThrottle(50);
  queue.push({ entry: { correlationId: 1 }, expectResponse: true, sendRequest });
  expect(sendRequest).not.toHaveBeenCalled();
  vi.advanceTimersByTime(50);

  expect(sendRequest).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test('a garbled response costs only its connection', { tags: 'long' }, async () => {
  correctKafkaJs(import.meta.url);
  // The response to ApiVersions: length, correlation ID, error code, one API with its versions, and throttle time.
  const valid = Buffer.from(
    '00000014 00000000 0000 00000001 000300000006 00000000'.replaceAll(' ', ''),
    'hex',
  );
  const server = await scriptedServer();
  const connectWith = (response: Buffer) => {
    server.replies = ['', response];
    const admin = new Kafka({
      brokers: [`127.0.0.1:${server.port}`],
      retry: { retries: 0 },
      logLevel: 0,
    }).admin();
    return admin.connect().finally(() => admin.disconnect());
  };

  await expect(connectWith(Buffer.alloc(4))).rejects.toThrow("not in Kafka's protocol");
  for (const response of await garbled(valid)) await Promise.allSettled([connectWith(response)]);
  await expect(connectWith(valid)).resolves.toBeUndefined();
});

test('a record that announces more headers than it has bytes is rejected', () => {
  correctKafkaJs(import.meta.url);
  const decoder = new Decoder(Buffer.of(0xfe, 0x7f));

  expect(() => decoder.readVarIntArray(() => decoder.readVarIntString())).toThrow('more items');
});
