import { exampleRecord, PlayedExporter } from '@grevy/exporter-api/testing';
import { makeKey, NO_CATCH_EVENT_FOUND, NO_KEY } from '@grevy/protocol';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { OpenTelemetryExporter } from '../src/index.js';
import { startOtlpReceiver } from '@grevy/test-support/mocks/otlp-receiver';
import { proxyTo } from '@grevy/test-support/network/loopback-proxy';

let receiver;
beforeEach(async () => {
  receiver = await startOtlpReceiver();
  vi.stubEnv('OTEL_EXPORTER_OTLP_ENDPOINT', receiver.origin);
});
afterEach(() => {
  receiver.close();
  vi.unstubAllEnvs();
});

const start = (args = {}, last = undefined) =>
  PlayedExporter.start(new OpenTelemetryExporter(), { args, last });

function instance(counter, intent, position, timestamp = position) {
  const key = makeKey(1, counter);
  const value = {
    processInstanceKey: key,
    flowScopeKey: NO_KEY,
    parentProcessInstanceKey: NO_KEY,
    bpmnElementType: 'PROCESS',
  };
  return exampleRecord('PROCESS_INSTANCE', { key, intent, position, timestamp, value }, '8.9');
}

async function exported(records, args = {}, last = undefined) {
  const played = await start(args, last);
  await played.play(records);
  await played.stop();
  return played.last;
}

test('given a failover that repeats a record, then both leaders send the same span, with its real start', async () => {
  const last = await exported([instance(5, 'ELEMENT_ACTIVATING', 1, 1_000)]);
  const end = [instance(5, 'ELEMENT_COMPLETED', 2, 90_000)];
  await exported(end, {}, last);
  await exported(end, {}, last);
  expect(receiver.spans[0]).toMatchObject({ startMs: 1_000, endMs: 90_000, parentSpanId: undefined });
  expect(receiver.spans).toEqual([receiver.spans[0], receiver.spans[0]]);
});

test('a span that began before the exporter was added says that its start is unknown', async () => {
  await exported([instance(5, 'ELEMENT_TERMINATED', 7)]);
  expect(receiver.spans).toMatchObject([
    { startMs: 7, attributes: { 'grevy.start_unknown': true, 'bpmn.outcome': 'terminated' } },
  ]);
});

test('two clusters give the same key different traces', async () => {
  for (const namespace of ['test', 'production'])
    await exported([instance(5, 'ELEMENT_COMPLETED', 1)], { namespace });
  expect(new Set(receiver.spans.map(({ traceId }) => traceId)).size).toBe(2);
});

test('records at the same position of two partitions give spans with different ids', async () => {
  for (const partitionId of [1, 2])
    await exported([exampleRecord('INCIDENT', { intent: 'CREATED', partitionId, position: 7 })]);
  expect(new Set(receiver.spans.map(({ spanId }) => spanId)).size).toBe(2);
});

test('the incident of an uncaught error does not give the marker of its record as an element id', async () => {
  const value = { errorType: 'UNHANDLED_ERROR_EVENT', elementId: NO_CATCH_EVENT_FOUND };
  await exported([exampleRecord('INCIDENT', { intent: 'CREATED', value })]);
  expect(Object.keys(receiver.spans[0].attributes)).toContain('bpmn.element_instance.key');
  expect(Object.keys(receiver.spans[0].attributes)).not.toContain('bpmn.element.id');
});

test('a sample ratio selects about that share of instances, in requests of bounded size', async () => {
  const records = Array.from({ length: 400 }, (_, index) =>
    instance(index * 9 + 1, 'ELEMENT_COMPLETED', index + 1),
  );
  await exported(records, { sampleRatio: 0.25, maxSpansPerRequest: 50 });
  expect(Math.abs(receiver.spans.length - 100)).toBeLessThan(30);
  expect(receiver.requests).toHaveLength(Math.ceil(receiver.spans.length / 50));
});

test('error messages, which may quote variables, are sent only on request', async () => {
  const value = { errorType: 'CONDITION_ERROR', errorMessage: 'iban is "DE89"' };
  const incident = exampleRecord('INCIDENT', { intent: 'CREATED', value });
  await exported([incident]);
  await exported([incident], { includeErrorMessages: true });
  expect(receiver.spans.map(({ error }) => error)).toEqual(['CONDITION_ERROR', 'iban is "DE89"']);
});

test('the standard variables set protocol, headers, compression and resource', async () => {
  vi.stubEnv('OTEL_EXPORTER_OTLP_PROTOCOL', 'http/json');
  vi.stubEnv('OTEL_EXPORTER_OTLP_HEADERS', 'x-team=orders');
  vi.stubEnv('OTEL_EXPORTER_OTLP_COMPRESSION', 'gzip');
  vi.stubEnv('OTEL_SERVICE_NAME', 'engine');
  vi.stubEnv('OTEL_RESOURCE_ATTRIBUTES', 'region=north');
  await exported([instance(5, 'ELEMENT_COMPLETED', 1)], { authorization: 'Bearer token' });
  expect(receiver.requests[0].url).toBe('/v1/traces');
  expect(receiver.requests[0].headers).toMatchObject({
    'content-type': 'application/json',
    'content-encoding': 'gzip',
    'x-team': 'orders',
    authorization: 'Bearer token',
  });
  expect(receiver.spans[0].resource).toMatchObject({ 'service.name': 'engine', region: 'north' });
});

test('a batch that the endpoint rejects fails with advice, and its retry loses nothing', async () => {
  const records = [instance(5, 'ELEMENT_ACTIVATING', 1), instance(5, 'ELEMENT_COMPLETED', 2)];
  const played = await start();
  receiver.status = 401;
  await expect(played.play(records)).rejects.toThrow("status 401. Check the argument 'authorization'");
  receiver.status = 200;
  await played.play(records);
  await played.stop();
  expect(receiver.spans).toMatchObject([{ startMs: 1, endMs: 2 }]);
});

describe('a batch of several requests', () => {
  const records = [1, 2, 3, 4, 5, 6].map((position) => instance(position, 'ELEMENT_COMPLETED', position));
  const accepted = () => receiver.spans.map(({ endMs }) => endMs);
  const rejectsThird = (response) => (spans) =>
    spans.some(({ endMs }) => endMs === 3) ? response : undefined;

  test('continues behind the accepted requests after a 429', async () => {
    const played = await start({ maxSpansPerRequest: 2 });
    receiver.respond = () =>
      receiver.requests.length % 2 === 0 ? { status: 429, headers: { 'retry-after': '60' } } : undefined;

    for (let attempt = 0; attempt < 2; attempt++) await expect(played.play(records)).rejects.toThrow();
    await played.play(records);
    await played.stop();

    expect(accepted()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  const long = 'x'.repeat(200);
  test.each([
    [
      'protobuf',
      Buffer.from('\x08\x03\x12\x21the span is older than seven days'),
      'the span is older than seven days',
    ],
    ['long protobuf', Buffer.from(`\x12\xc8\x01${long}`, 'latin1'), long],
    ['JSON', '{"message":"too old"}', '{"message":"too old"}'],
  ])(
    'refuses the records of a request that gets a 400 with %s, and sends the others',
    async (_, body, reason) => {
      const played = await start({ maxSpansPerRequest: 2 });
      receiver.respond = rejectsThird({ status: 400, body });

      await played.play(records);
      await played.stop();

      expect(accepted()).toEqual([1, 2, 5, 6]);
      expect(played.refused).toEqual(
        [3, 4].map((position) => ({
          position,
          reason: `${receiver.origin} has not accepted the spans: status 400: ${reason}`,
        })),
      );
    },
  );

  test('repeats a request after a 400 only for an operator, and then finds the span at fault', async () => {
    const exporter = new OpenTelemetryExporter();
    const exportBatch = vi.spyOn(exporter, 'exportBatch');
    const played = await PlayedExporter.start(exporter);
    receiver.respond = rejectsThird({ status: 400 });
    await played.play(records);
    const [batch] = exportBatch.mock.lastCall;

    expect(await exportBatch.mock.results[0].value).toMatchObject({ isFinal: true });
    expect((await exporter.exportBatch(batch)).refused).toHaveLength(6);
    expect(receiver.requests).toHaveLength(1);
    expect((await exporter.exportBatch({ ...batch, isRetry: true })).refused).toMatchObject([
      { position: 3 },
    ]);
    expect(accepted()).toEqual([1, 2, 4, 5, 6]);
    await played.stop();
  });

  test('divides a request that is too large, and refuses a span that is too large by itself', async () => {
    const played = await start();
    receiver.respond = rejectsThird({ status: 413 });
    await played.play(records);
    await played.stop();
    expect([accepted(), played.refused]).toMatchObject([[1, 2, 4, 5, 6], [{ position: 3 }]]);
  });
});

test.each([
  ['OTEL_EXPORTER_OTLP_PROTOCOL', 'grpc'],
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'collector:4318'],
  ['OTEL_BSP_MAX_EXPORT_BATCH_SIZE', 'many'],
])('%s=%s stops the start', async (name, value) => {
  vi.stubEnv(name, value);
  await expect(start()).rejects.toThrow(name);
});

test('spans go through the proxy of the environment', async () => {
  const asked = await proxyTo(Number(new URL(receiver.origin).port));
  await exported([instance(5, 'ELEMENT_TERMINATED', 7)], { url: 'http://collector.test/v1/traces' });
  expect([asked, receiver.spans.length]).toEqual([['POST http://collector.test/v1/traces'], 1]);
});
