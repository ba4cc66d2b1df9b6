/** Streams of pushed jobs. */
import { connect, constants } from 'node:http2';
import { VALUE_TYPES, makeKey } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { status } from '@grpc/grpc-js';
import { describe, expect, onTestFinished, test } from 'vitest';
import { document } from './answers.js';
import { frame, GatewayClient, givenGateway, requestBytes } from '@grevy/test-support/gateway/gateway-client';
import { until } from '@grevy/test-support/waiting/until';
import { SilentLine } from '@grevy/test-support/network/silent-line';

const STREAM = { type: 'work', worker: 'w', timeout: '60000', fetchVariable: ['a'] };

function pushed(counter: number, variables = '{"a":1}') {
  return {
    key: makeKey(1, counter),
    job: VALUE_TYPES.JOB.value.create({ type: 'work', retries: 3, variables: document(variables) }),
  };
}

async function given() {
  const started = await givenGateway();
  const { bus } = started;
  return { ...started, push: async (counter: number) => [...bus.jobStreams][0]?.push(pushed(counter)) };
}

async function givenOneJobOverLine() {
  const { address, gateway, push } = await given();
  const line = await SilentLine.to(address);
  const client = new GatewayClient(line.address);
  const stream = client.open('StreamActivatedJobs', STREAM);
  await until(() => gateway.load.openJobStreams === 1);
  expect(await push(1)).toBe(true);
  await stream.received(1);
  return { line, client, stream, push };
}

describe('StreamActivatedJobs', () => {
  test('registers the stream with the brokers, and passes jobs on', async () => {
    const { bus, client, push } = await given();
    const stream = client.open('StreamActivatedJobs', STREAM);
    await until(() => bus.jobStreams.size === 1);

    const taken = [await push(1), await push(2)];

    expect(taken).toEqual([true, true]);
    expect(await stream.received(2)).toMatchObject([
      { key: '2251799813685249', type: 'work', variables: '{"a":1}' },
      { key: '2251799813685250' },
    ]);
    expect([...bus.jobStreams][0]?.spec).toEqual({
      withLease: false,
      jobType: 'work',
      fetchesBusinessIds: true,
      worker: 'w',
      timeoutMs: 60_000,
      fetchVariables: ['a'],
      tenantIds: ['<default>'],
    });
  });

  test('equal streams share one registration; each job goes to one of them', async () => {
    const { bus, client, gateway, push } = await given();
    const streams = [1, 2, 3].map(() => client.open('StreamActivatedJobs', STREAM));
    client.open('StreamActivatedJobs', { ...STREAM, worker: 'other' });
    await until(() => gateway.load.openJobStreams === 4);
    expect(bus.jobStreams.size).toBe(2);

    for (let job = 1; job <= 60; job++) expect(await push(job)).toBe(true);
    await until(() => streams.reduce((sum, { messages }) => sum + messages.length, 0) === 60);

    expect(streams.every(({ messages }) => messages.length > 0)).toBe(true);
  });

  test.each([
    ['type', { type: 'other' }],
    ['worker', { worker: 'other' }],
    ['timeout', { timeout: '1' }],
    ['variables', { fetchVariable: ['b'] }],
  ])('streams that differ in their %s do not share', async (_name, difference) => {
    const { bus, client, gateway } = await given();
    client.open('StreamActivatedJobs', STREAM);
    client.open('StreamActivatedJobs', { ...STREAM, ...difference });

    await until(() => gateway.load.openJobStreams === 2);

    expect(bus.jobStreams.size).toBe(2);
  });

  test('a client that leaves gets no more jobs; the last one ends the registration', async () => {
    const { bus, client, gateway, push } = await given();
    const leaving = client.open('StreamActivatedJobs', STREAM);
    const staying = client.open('StreamActivatedJobs', STREAM);
    await until(() => gateway.load.openJobStreams === 2);

    leaving.cancel();
    await until(() => gateway.load.openJobStreams === 1);
    for (let job = 1; job <= 10; job++) await push(job);
    await staying.received(10);
    const [registered] = bus.jobStreams;
    staying.cancel();
    await until(() => bus.jobStreams.size === 0);

    expect(leaving.messages).toEqual([]);
    expect(await registered?.push(pushed(11))).toBe(false);
  });

  test('a client that reads takes a whole burst, although its buffer holds only a part', async () => {
    const { bus, client } = await givenGateway({ runtime: new VirtualRuntime() });
    const stream = client.open('StreamActivatedJobs', STREAM);
    await until(() => bus.jobStreams.size === 1);
    const [registered] = bus.jobStreams;
    const burst = Array.from({ length: 100 }, (_, index) =>
      pushed(index + 1, `{"a":"${'x'.repeat(5_000)}"}`),
    );

    const taken = await Promise.all(burst.map((job) => registered.push(job)));

    expect(taken).toEqual(burst.map(() => true));
    const keys = (await stream.received(burst.length)).map(({ key }) => BigInt(key) - 2n ** 51n);
    expect(keys).toEqual(burst.map((_, index) => BigInt(index + 1)));
  });

  test('a client that does not read takes no more jobs, until it reads again', { tags: 'long' }, async () => {
    const { bus, client, push } = await given();
    const stream = client.open('StreamActivatedJobs', STREAM);
    await until(() => bus.jobStreams.size === 1);
    await push(1);
    await stream.received(1);
    const large = pushed(2, `{"a":"${'x'.repeat(200_000)}"}`);
    const [registered] = bus.jobStreams;

    stream.stream.pause();
    const pushes: (Promise<boolean> | undefined)[] = [];
    let isRefused = false;
    while (!isRefused) {
      const push = registered?.push(large);
      pushes.push(push);
      void push?.then((isTaken) => (isRefused ||= !isTaken));
      await client.call('Topology', {});
    }
    stream.stream.resume();
    const taken = (await Promise.all(pushes)).filter((isTaken) => isTaken);
    await stream.received(1 + taken.length);

    expect(await push(3)).toBe(true);
  });

  test('a client that stands still gets no further job, so that others have them, until it goes on', async () => {
    const runtime = new VirtualRuntime();
    const { address, bus, gateway } = await givenGateway({ runtime });
    const line = await SilentLine.to(address);
    const client = new GatewayClient(line.address);
    const stream = client.open('StreamActivatedJobs', STREAM);
    await until(() => gateway.load.openJobStreams === 1);
    const [registered] = bus.jobStreams;

    line.standStill();
    const unread = registered?.push(pushed(1));
    runtime.advance(5_001);
    expect(await registered?.push(pushed(2))).toBe(false);

    line.goOn();
    expect(await unread).toBe(true);
    expect(await registered?.push(pushed(3))).toBe(true);
    expect(await stream.received(2)).toMatchObject([
      { key: '2251799813685249' },
      { key: '2251799813685251' },
    ]);
    client.raw.close();
    line.close();
  });

  test('a job that its client has not received is yielded, also at the end of its lease', async () => {
    const runtime = new VirtualRuntime();
    const { address, bus, gateway } = await givenGateway({ runtime });
    const client = new GatewayClient(address);
    const stream = client.open('StreamActivatedJobs', { ...STREAM, timeout: '300000' });
    await until(() => gateway.load.openJobStreams === 1);
    stream.stream.pause();
    const held = [...bus.jobStreams][0]?.push(pushed(1, `{"a":"${'x'.repeat(1_000_000)}"}`));
    runtime.advance(299_000);

    stream.stream.cancel();

    expect(await held).toBe(false);
    client.raw.close();
  });

  test('jobs that cross the cancellation of their stream were not taken', { tags: 'long' }, async () => {
    const { line, client, stream, push } = await givenOneJobOverLine();

    line.standStill();
    const crossing = [push(2), push(3)];
    stream.cancel();
    await until(() => line.heldFromClient > 0);
    line.goOn();

    expect(await Promise.all(crossing)).toEqual([false, false]);
    expect(stream.messages).toHaveLength(1);
    client.raw.close();
    line.close();
  });

  test('jobs that a client has read before it cancels their stream were taken', async () => {
    const { client, gateway, push } = await given();
    const stream = client.open('StreamActivatedJobs', STREAM);
    await until(() => gateway.load.openJobStreams === 1);
    stream.stream.on('data', () => stream.messages.length === 3 && stream.cancel());

    const pushes = [push(1), push(2), push(3)];

    expect(await Promise.all(pushes)).toEqual([true, true, true]);
    await until(() => gateway.load.openJobStreams === 0);
  });

  test('a job on its way to a client whose machine is gone was not taken', async () => {
    const { line, client, stream, push } = await givenOneJobOverLine();

    line.goSilent();
    const onItsWay = push(2);
    line.close();

    expect(await onItsWay).toBe(false);
    expect(stream.messages).toHaveLength(1);
    client.raw.close();
  });

  test('a job that a client leaves unread on its way was not taken', async () => {
    const { address, bus, client, gateway } = await given();
    // A client of grpc-js reads ahead even while it is paused.
    const session = connect(`http://${address}`);
    onTestFinished(() => session.close());
    const path = '/gateway_protocol.Gateway/StreamActivatedJobs';
    const leaving = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
    leaving.end(frame(requestBytes('StreamActivatedJobs', STREAM)));
    await until(() => gateway.load.openJobStreams === 1);
    const [registered] = bus.jobStreams;

    const onItsWay = registered?.push(pushed(1, `{"a":"${'x'.repeat(3_000_000)}"}`));
    await until(() => leaving.readableLength > 0);
    await client.call('Topology', {});
    leaving.close(constants.NGHTTP2_CANCEL);

    expect(await onItsWay).toBe(false);
  });

  test.each([
    [{ ...STREAM, type: '' }, 'Expected to stream activated jobs with type to be present, but it was blank'],
    [
      { ...STREAM, type: ' \t' },
      'Expected to stream activated jobs with type to be present, but it was blank',
    ],
    [
      { ...STREAM, timeout: '0' },
      'Expected to stream activated jobs with timeout to be greater than zero, but it was 0',
    ],
    [
      { ...STREAM, timeout: '-9223372036854775808' },
      'Expected to stream activated jobs with timeout to be greater than zero, but it was -9223372036854775808',
    ],
  ])('%o is refused', async (request, description) => {
    const { client } = await given();

    const { code, details, metadata } = await client.open('StreamActivatedJobs', request).ended;

    expect(code).toBe(status.INVALID_ARGUMENT);
    expect(details).toBe(description);
    expect(metadata.get('grpc-status-details-bin')).toEqual([]);
  });

  test('tells when brokers cannot be asked', async () => {
    const { bus, client } = await given();
    bus.openJobStream = () => {
      throw new Error('no route');
    };

    const { code, details } = await client.open('StreamActivatedJobs', STREAM).ended;

    expect(code).toBe(status.UNAVAILABLE);
    expect(details).toBe('Failed to register new job stream\nCause: no route');
  });
});
