// Gateways' copies of the identity data, against a real broker and against one that is old or unreachable.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Broker } from '@grevy/broker';
import { IDENTITY_POLL_MS, MAX_IDENTITY_AGE_MS, openGateway } from '@grevy/gateway';
import { changeContainer } from '@grevy/gateway/commands/change-identity';
import { FULL_ACCESS, recordInFormat, VALUE_TYPES } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';

const CALLER = { access: FULL_ACCESS, gone: false };
const group = (id: string, description = '') => ({ id, name: id, description });

async function startBroker(dataDirectory?: string) {
  const broker = await Broker.start({
    ...{ dataDirectory, partitionCount: 1, threads: false, version: '8.3.13', exporters: [] },
    ...{ advertisedHost: '127.0.0.1', advertisedPort: 26501, logger: pino({ level: 'silent' }) },
  });
  return broker;
}

/** A gateway whose way to the broker, and whose clock, the test can change. */
function gatewayOf(broker: Broker, initialData?: object) {
  const link = { send: vi.fn((request, timeoutMs) => broker.bus.send(request, timeoutMs)), skippedMs: 0 };
  const bus = {
    topology: () => broker.bus.topology(),
    onTopologyChange: () => () => undefined,
    onJobsAvailable: () => () => undefined,
    send: link.send,
  };
  const runtime = {
    ...SYSTEM_RUNTIME,
    monotonicMs: () => SYSTEM_RUNTIME.monotonicMs() + link.skippedMs,
    after: (delayMs, callback) => SYSTEM_RUNTIME.after(delayMs <= IDENTITY_POLL_MS ? 5 : delayMs, callback),
  };
  const gateway = openGateway({ bus, runtime, settings: { identityData: { initialData } } });
  onTestFinished(() => gateway.close(0));
  const change = (intent: string, id: string, name = id) =>
    changeContainer.execute({ intent, containerType: 'GROUP', id, name }, CALLER, gateway.services);
  return { link, change, identity: gateway.services.identity };
}

it('costs no request while nobody needs it', async () => {
  const broker = await startBroker();
  const { link } = gatewayOf(broker);
  await broker.close();
  expect(link.send).not.toHaveBeenCalled();
});

it('follows the changes of another gateway, and is withdrawn while the partition is unreachable', async () => {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const [writer, reader] = [gatewayOf(broker), gatewayOf(broker)];
  let heard: string[] | undefined;
  reader.identity.onChange(() => (heard = reader.identity.data?.groups.map(({ id }) => id)));
  await writer.change('CREATE', 'a');
  await writer.change('CREATE', 'b');
  await expect.poll(() => heard).toEqual(['a', 'b']);
  await writer.change('DELETE', 'a');
  await expect.poll(() => heard).toEqual(['b']);

  reader.link.send.mockResolvedValue({ kind: 'failed', code: 'NOT_SENT', message: '' });
  expect((await reader.identity.current()).groups).toHaveLength(1);
  reader.link.skippedMs = MAX_IDENTITY_AGE_MS + 1;
  expect(reader.identity.data).toBeUndefined();
  await expect.poll(() => heard).toBeUndefined();
  reader.link.send.mockImplementation((request, timeoutMs) => broker.bus.send(request, timeoutMs));
  await expect.poll(() => heard).toEqual(['b']);
});

it(
  'survives a restart, which adds what is new in the initial data and changes nothing else',
  { tags: 'long' },
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-identity-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    // More than one page of a query.
    const initialData = {
      groups: Array.from({ length: 100 }, (_, index) => group(`g${index}`, 'x'.repeat(4_000))),
    };
    const first = await startBroker(directory);
    const { identity, change } = gatewayOf(first, initialData);
    expect((await identity.current()).groups).toHaveLength(100);
    await change('UPDATE', 'g0', 'Renamed');
    await change('DELETE', 'g1');
    await first.close();

    const second = await startBroker(directory);
    const { groups } = await gatewayOf(second, {
      groups: [...initialData.groups, group('new')],
    }).identity.current();
    await second.close();
    expect([groups.length, groups[0].name, groups.at(-1).id]).toEqual([100, 'Renamed', 'new']);
    expect(groups.map(({ id }) => id)).not.toContain('g1');
  },
);

it('stores the initial data, and again in an emptied cluster', async () => {
  const [broker, emptied] = [await startBroker(), await startBroker()];
  onTestFinished(() => Promise.all([broker.close(), emptied.close()]));
  const { link, identity } = gatewayOf(broker, { groups: [group('a')] });
  const stored = async (by: Broker) => (await gatewayOf(by).identity.current()).groups;
  for (const target of [broker, emptied]) {
    link.send.mockImplementation((request, timeoutMs) => target.bus.send(request, timeoutMs));
    await identity.refresh();
    expect(await stored(target)).toMatchObject([{ id: 'a' }]);
  }
});

it('gives exporters no password hash', () => {
  const user = VALUE_TYPES.USER.value.create({ username: 'ann', passwordHash: 'hash' });
  const exported = (valueType: string, intent: string, value: object) =>
    recordInFormat('8.9', { valueType, intent, value })?.value;
  expect(exported('USER', 'CREATED', user)).toEqual({ ...user, passwordHash: '' });
  expect(VALUE_TYPES.USER.value.toJson(user, '8.9')).toBe('{"username":"ann","name":"","email":""}');
  expect(exported('IDENTITY_SETUP', 'INITIALIZE', {})).toBeUndefined();
});

it('stores the initial data again if a purge deletes it before it is read back', async () => {
  const [broker, emptied] = [await startBroker(), await startBroker()];
  onTestFinished(() => Promise.all([broker.close(), emptied.close()]));
  const { link, identity } = gatewayOf(broker, { groups: [group('a')] });
  let target = broker;
  link.send.mockImplementation(async (request, timeoutMs) => {
    const outcome = await target.bus.send(request, timeoutMs);
    if (request.intent === 'APPLY') target = emptied;
    return outcome;
  });

  expect((await identity.refresh()).groups).toMatchObject([{ id: 'a' }]);
  expect(target).toBe(emptied);
});
