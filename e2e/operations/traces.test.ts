// The traces of a real server, and the trace context that its workers get.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient, traceContextOf } from '@grevy/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startOtlpReceiver } from '@grevy/test-support/mocks/otlp-receiver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startServer } from '@grevy/test-support/server/running-server';

const task = (id) =>
  `<serviceTask id="${id}"><extensionElements><zeebe:taskDefinition type="${id}"/></extensionElements></serviceTask>`;

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
  <process id="order" isExecutable="true">
    <startEvent id="ordered"/><sequenceFlow id="a" sourceRef="ordered" targetRef="charge"/>
    ${task('charge')}<sequenceFlow id="b" sourceRef="charge" targetRef="deliver"/>
    <callActivity id="deliver"><extensionElements><zeebe:calledElement processId="delivery"/></extensionElements></callActivity>
  </process>
  <process id="delivery" isExecutable="true">
    <startEvent id="packed"/><sequenceFlow id="c" sourceRef="packed" targetRef="ship"/>${task('ship')}
  </process>
</definitions>`;

test('an instance with an incident and a call is one trace across a crash, and its workers can continue it', async () => {
  const receiver = await startOtlpReceiver();
  const directory = mkdtempSync(join(tmpdir(), 'grevy-traces-'));
  const [records, data] = [join(directory, 'records.jsonl'), join(directory, 'data')];
  const start = () =>
    startServer(['--data', data], {
      ZEEBE_BROKER_EXPORTERS_TRACES_CLASSNAME: 'io.grevy.exporter.OpenTelemetryExporter',
      OTEL_EXPORTER_OTLP_ENDPOINT: receiver.origin,
      OTEL_BSP_SCHEDULE_DELAY: '0',
      GREVY_RECORDS_FILE: records,
    });
  let server = await start();
  let client = new GrevyClient({ address: server.address });
  onTestFinished(async () => {
    await client.close();
    await server.stop();
    receiver.close();
    rmSync(directory, { recursive: true });
  });
  const span = (name) => vi.waitUntil(() => receiver.spans.find((each) => each.name === name), 30_000);
  const post = (path, body) =>
    fetch(`http://${server.restAddress}/v2/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  const work = (type, stream, end) =>
    new Promise((resolve) => {
      client.openWorker({
        type,
        stream,
        async handler(job, context) {
          await end(context);
          resolve(traceContextOf(job));
        },
      });
    });

  await client.deployResource({ resources: [{ name: 'order.bpmn', content: Buffer.from(MODEL) }] });
  await client.createProcessInstance({ bpmnProcessId: 'order', variables: { card: 'secret-4711' } });
  const polled = await work('charge', false, (context) =>
    context.fail({ errorMessage: 'secret-4711', retries: 0 }),
  );
  const incident = await span('incident JOB_NO_RETRIES');
  await client.close();
  await server.stop('SIGKILL');

  server = await start();
  client = new GrevyClient({ address: server.address });
  const streaming = work('ship', true, (context) => context.complete());
  const jobKey = incident.attributes['bpmn.job.key'];
  await client.updateJobRetries({ jobKey, retries: 1 });
  await client.resolveIncident({ incidentKey: incident.attributes['bpmn.incident.key'] });
  const { jobs } = await (
    await post('jobs/activation', { type: 'charge', timeout: 60_000, maxJobsToActivate: 1 })
  ).json();
  await client.completeJob({ jobKey });
  const streamed = await streaming;
  const order = await span('order');

  const spans = [...new Map(receiver.spans.map((each) => [each.spanId, each])).values()];
  const tree = (parent) => [
    parent.name,
    ...spans
      .filter((each) => each.traceId === parent.traceId && each.parentSpanId === parent.spanId)
      .map(tree),
  ];
  const delivery = await span('delivery');
  expect(tree(order)).toEqual([
    'order',
    ['ordered'],
    [
      'charge',
      ['incident JOB_NO_RETRIES'],
      ['resolve JOB_NO_RETRIES'],
      ['job charge', ['failed attempt charge']],
    ],
    ['deliver', ['call delivery']],
  ]);
  expect(tree(delivery)).toEqual(['delivery', ['packed'], ['ship', ['job ship']]]);
  expect(order.startMs).toBe((await span('ordered')).startMs);
  expect((await span('resolve JOB_NO_RETRIES')).startMs).toBe(incident.endMs);

  const idsOf = ({ traceId, spanId }) => ({ traceId, spanId });
  expect((await span('call delivery')).links).toEqual([idsOf(delivery)]);
  expect(delivery.links).toEqual([idsOf(await span('deliver'))]);

  const traceparentOf = ({ traceId, spanId }) => `00-${traceId}-${spanId}-01`;
  expect(polled.traceparent).toBe(traceparentOf(await span('job charge')));
  expect(jobs[0].customHeaders).toEqual({ traceparent: polled.traceparent });
  expect(streamed.traceparent).toBe(traceparentOf(await span('job ship')));

  expect(receiver.requests.filter(({ body }) => body.includes('secret-4711'))).toEqual([]);
  await vi.waitUntil(() => readFileSync(records, 'utf8').includes('"ship"'), 30_000);
  expect(readFileSync(records, 'utf8')).not.toContain('traceparent');
});

test("a start or a message links its instance's trace to the caller's span, over gRPC and REST", async () => {
  const receiver = await startOtlpReceiver();
  const server = await startServer(['--ephemeral'], {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2',
    ZEEBE_BROKER_EXPORTERS_TRACES_CLASSNAME: 'io.grevy.exporter.OpenTelemetryExporter',
    OTEL_EXPORTER_OTLP_ENDPOINT: receiver.origin,
    OTEL_BSP_SCHEDULE_DELAY: '0',
  });
  const traceId = 'ab'.repeat(16);
  let spanId = 'invalid';
  const client = new GrevyClient({
    address: server.address,
    restAddress: server.restAddress,
    tracing: {
      aroundCall: ({ headers }, run) => (headers.set('traceparent', `00-${traceId}-${spanId}-01`), run()),
    },
  });
  onTestFinished(async () => {
    await client.close();
    await server.stop();
    receiver.close();
  });
  const model = `process order
    start: startEvent
    ordered: startEvent onMessage=ordered
    pay: receiveTask message=paid correlationKey="=id"
    f1: start -> pay`;
  await client.deployResource({
    resources: [{ name: 'order.bpmn', content: Buffer.from(modelToXml(model)) }],
  });
  const calls = [
    ['message paid', () => client.publishMessage({ name: 'paid', correlationKey: 'a', timeToLive: 600_000 })],
    [
      'start order',
      () => client.createProcessInstanceWithResult({ bpmnProcessId: 'order', variables: { id: 'a' } }),
    ],
    ['message ordered', () => client.correlateMessage({ name: 'ordered' })],
  ];

  await client.correlateMessage({ name: 'ordered' });
  for (const [index, [, call]] of calls.entries()) {
    spanId = String(index + 1).repeat(16);
    await call();
  }

  const named = (name) => receiver.spans.filter((span) => span.name === name);
  await expect
    .poll(() => [...calls.map(([name]) => name), 'order'].map((name) => named(name).length))
    .toEqual([1, 1, 1, 3]);
  for (const [index, [name]] of calls.entries()) {
    const [span] = named(name);
    expect(span.links).toEqual([{ traceId, spanId: String(index + 1).repeat(16) }]);
    expect(receiver.spans).toContainEqual(
      expect.objectContaining({ traceId: span.traceId, spanId: span.parentSpanId }),
    );
  }
});
