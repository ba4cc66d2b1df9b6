// Moving the objects of a stream neither loses one nor brings a removed one back (ADR 278).
import { expect, onTestFinished, test, vi } from 'vitest';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

const WAIT = { timeout: 60_000, interval: 1 };

test.skipIf(NATS_SERVER === undefined)('objects are removed while two brokers move them', async () => {
  const cluster = await TestCluster.create(3);
  onTestFinished(() => cluster.destroy());
  const brokers = await cluster.startAll();
  await Promise.all(brokers.map((broker) => broker.ensureDocuments()));
  const [{ documents }, ...movers] = brokers;
  const { erasure } = documents;
  const names = Array.from({ length: 90 }, (_, index) => `n${100 + index}`);
  const kept = names.filter((_, index) => index % 3 === 0);
  for (const name of names) await documents.create('entries', name, Buffer.from(name));
  expect(await erasure.isClean()).toBe(true);
  await erasure.seal();

  for (const [index, name] of names.entries()) {
    await Promise.all([
      ...movers.map((mover) => vi.waitFor(() => mover.documents.erasure.moveBehind(index + 2), WAIT)),
      kept.includes(name) ||
        documents.remove('entries', name, index % 3 === 1 ? Buffer.from(name) : undefined),
    ]);
  }
  await erasure.moveBehind(await erasure.seal());

  expect([...(await documents.list('entries'))].sort()).toEqual(kept);
  for (const name of kept) expect(String(await documents.read('entries', name))).toBe(name);
  expect(await erasure.isClean()).toBe(true);
  await documents.remove('entries', kept[0]);
  expect(await erasure.isClean()).toBe(false);
});
