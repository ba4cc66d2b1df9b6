/** What the exporter hands to the library that sends spans, and what it makes of the result. That library's calls are mocks. */
import { getEventListeners } from 'node:events';
import { ExporterConfiguration } from '@grevy/exporter-api';
import { exampleRecord } from '@grevy/exporter-api/testing';
import { ExportResultCode } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { afterEach, expect, test, vi } from 'vitest';
import { OpenTelemetryExporter } from '../src/index.js';
import { MAX_ERROR_MESSAGE_LENGTH } from '../src/limits.js';

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

/** `play` exports an incident that is created after one second and resolved after two. */
function started(result = { code: ExportResultCode.SUCCESS }) {
  const send = vi.spyOn(OTLPTraceExporter.prototype, 'export').mockImplementation((_, done) => done(result));
  const args = {
    url: 'https://collector.test/t',
    protocol: 'http/protobuf',
    includeErrorMessages: true,
    delayMs: 7,
  };
  const context = {
    configuration: new ExporterConfiguration('traces', args),
    logger: { warn: vi.fn() },
    setFilter: vi.fn(),
    setBatchLimits: vi.fn(),
  };
  const [exporter, stop] = [new OpenTelemetryExporter(), new AbortController()];
  exporter.configure(context);
  function play(errorMessage = '') {
    const value = { errorType: 'UNKNOWN', errorMessage };
    const records = ['CREATED', 'RESOLVED'].map((intent, index) => ({
      record: exampleRecord('INCIDENT', { key: 9, intent, timestamp: 1000 * (index + 1), value }),
    }));
    return exporter.exportBatch({ records, signal: stop.signal });
  }
  return { exporter, context, send, stop, play };
}

test('asks only for the events that make spans, in bounded batches', () => {
  const { setFilter, setBatchLimits } = started().context;
  const [{ acceptType, acceptValue }] = setFilter.mock.lastCall;

  expect([...['EVENT', 'COMMAND'].filter(acceptType), ...['JOB', 'VARIABLE'].filter(acceptValue)]).toEqual([
    'EVENT',
    'JOB',
  ]);
  expect(setBatchLimits).toHaveBeenCalledWith({ records: 2_000, waitingRecords: 10_000, delayMs: 7 });
});

test.each([
  ['an empty', '', 'UNKNOWN'],
  ['a long', 'x'.repeat(MAX_ERROR_MESSAGE_LENGTH + 1), 'x'.repeat(MAX_ERROR_MESSAGE_LENGTH)],
])(
  'an incident with %s message shows at once, and its resolution starts with it',
  async (_, given, message) => {
    const { play, send, stop } = started();

    await play(given);

    const [[created, resolved]] = send.mock.lastCall;
    expect(created).toMatchObject({
      ended: true,
      status: { message },
      attributes: { 'error.type': 'UNKNOWN' },
      parentSpanContext: { traceId: created.spanContext().traceId },
    });
    expect(created.attributes).not.toHaveProperty(['grevy.start_unknown']);
    expect(resolved).toMatchObject({ startTime: [1, 0], endTime: [2, 0] });
    expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
  },
);

test.each([
  [{ code: 500 }, 'status 500'],
  [{ code: 'ECONNRESET', message: 'Reset' }, 'Reset'],
  [{ code: 'ECONNREFUSED', message: '' }, 'ECONNREFUSED'],
  [undefined, 'no reason'],
])('explains the failure %j', async (error, reason) => {
  await expect(started({ code: ExportResultCode.FAILED, error }).play()).rejects.toMatchObject({
    message: `https://collector.test has not accepted the spans: ${reason}`,
  });
});

test('stops without waiting for the endpoint, and sends nothing more', async () => {
  const { exporter, play, send, stop } = started();
  const shutdown = vi.spyOn(OTLPTraceExporter.prototype, 'shutdown');
  send.mockImplementationOnce(() => stop.abort(new Error('Stopped')));

  await expect(play()).rejects.toThrow('The exporter stops');
  await expect(play()).rejects.toThrow('Stopped');
  exporter.close();

  expect(shutdown).toHaveBeenCalledOnce();
});

test.each(['TRACES_CERTIFICATE', 'CLIENT_KEY'])(
  'warns of a missing %s behind a proxy, and sends',
  async (name) => {
    for (const list of ['no_proxy', 'NO_PROXY']) vi.stubEnv(list, '');
    vi.stubEnv('https_proxy', 'proxy.test:3128').stubEnv(`OTEL_EXPORTER_OTLP_${name}`, 'missing.pem');

    const { context, send, play } = started();
    await play();

    expect(context.logger.warn.mock.calls).toEqual([[expect.stringContaining('missing.pem')]]);
    expect(send).toHaveBeenCalledOnce();
  },
);

test('keeps the password of a malformed address out of the error', () => {
  const configuration = new ExporterConfiguration('traces', { url: 'ana:hush@collector.test' });

  expect(() => new OpenTelemetryExporter().configure({ configuration })).toThrow(/^(?!.*hush).*'url'/);
});
