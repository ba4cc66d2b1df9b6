// Each kind of file of a `nats-server` is damaged, and nothing that was acknowledged is lost. Only the release tier runs this.
import { randomBytes } from 'node:crypto';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  FAULTS,
  fileOfReplica,
  RAFT_BLOCK,
  RAFT_SNAPSHOT,
  STREAM_BLOCK,
} from '@grevy/test-support/nats/damaged-files';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';
import { requestJetStream } from '../../packages/cluster/src/jetstream/jetstream-api.js';
import { streamInfo } from '../../packages/cluster/src/jetstream/stream-info.js';
import { SCRUB_PAUSE_MS } from '../../packages/cluster/src/limits.js';
import { connectTo } from '../../packages/cluster/src/nats/connection.js';

const NODE_IDS = [0, 1, 2];
const POLLING = { timeout: 150_000, interval: 200 };
const SUBJECTS = { documents_1: 'documents.1.chunks.a', log_1: 'log.1', snapshot_1: 'snapshot.1.1.a.chunk' };
const STREAMS = [...Object.keys(SUBJECTS), 'config'];
const GROUPS = [...STREAMS, '_meta_'];
const KINDS = [
  ['blocks', STREAM_BLOCK, STREAMS],
  ['metadata', /streams.*meta\.inf$/, STREAMS],
  ['metadata checksums', /streams.*meta\.sum$/, STREAMS],
  ['Raft logs', RAFT_BLOCK, GROUPS],
  ['Raft snapshots', RAFT_SNAPSHOT, GROUPS],
  ['Raft metadata', /_js_.*meta\.inf$/, GROUPS],
  ['Raft peers', /peers\.idx$/, GROUPS],
  ['Raft votes', /tav\.idx$/, GROUPS],
] as const;

describe.skipIf(NATS_SERVER === undefined || process.env['GREVY_RELEASE_TEST'] !== 'true')(
  'damaged files of NATS',
  { timeout: 400_000 },
  () => {
    let cluster: TestCluster;
    const acknowledged: { stream: string; seq: number; data: string }[] = [];
    const directoryOf = (nodeId: number) => cluster.settings(nodeId).directory;
    const connect = (nodeId: number) =>
      connectTo(cluster.brokers[nodeId].server, { isLasting: true, timeoutMs: 10_000 });
    const logged = (pattern: RegExp) => cluster.lines.filter((line) => pattern.test(line));
    const stop = (...nodeIds: number[]) =>
      Promise.all(nodeIds.map((nodeId) => cluster.brokers[nodeId].close()));

    async function start(...nodeIds: number[]): Promise<void> {
      const starts = nodeIds.map(async (nodeId) => {
        const broker = await cluster.start(nodeId);
        await (await broker.log(1)).close();
        await broker.ensureDocuments();
        await vi.waitUntil(() => broker.hasCaughtUp(), POLLING);
      });
      await Promise.all(starts);
    }

    async function write(subject: string, bytes: Buffer): Promise<void> {
      const connection = await connect(0);
      const store = async () => {
        const { stream, seq } = (
          await connection.request(`grevy.test.${subject}`, bytes, { timeout: 5000 })
        ).json();
        return seq > 0 && acknowledged.push({ stream, seq, data: bytes.toString('base64') });
      };
      await vi.waitUntil(() => store().catch(() => false), POLLING);
      await connection.close();
    }

    async function lead(nodeId: number, stream: string): Promise<void> {
      const connection = await connect(nodeId);
      const preferred = `broker-${nodeId}`;
      const leader = async () => {
        const found = (await streamInfo(connection, stream))?.leader;
        if (found !== preferred)
          await requestJetStream(connection, `STREAM.LEADER.STEPDOWN.${stream}`, {
            placement: { preferred },
          });
        return found;
      };
      await expect.poll(leader, POLLING).toBe(preferred);
      await connection.close();
    }

    /** Only the leader responds to these reads, so the broker takes the lead first. */
    async function expectEverythingOn(nodeId: number): Promise<void> {
      await Promise.all(STREAMS.map((name) => lead(nodeId, `grevy_test_${name}`)));
      const connection = await connect(nodeId);
      for (const { stream, seq, data } of acknowledged) {
        const read = () => requestJetStream(connection, `STREAM.MSG.GET.${stream}`, { seq }, 5000);
        await expect.poll(async () => (await read()).message.data === data, { timeout: 20_000 }).toBe(true);
      }
      await connection.close();
      const { configuration, storeReports } = cluster.brokers[nodeId];
      expect((await configuration.stream.readFromLeader())?.configuration).toEqual(configuration.current);
      expect(storeReports().filter(({ isDamaged }) => isDamaged)).toEqual([]);
    }

    async function damage(
      nodeId: number,
      fault: (path: string) => void,
      pattern: RegExp,
      names: readonly string[],
    ) {
      for (const name of names) fault(await fileOfReplica(directoryOf(nodeId), name, pattern));
    }

    /** The next start cannot tell this from a crash just after a Raft snapshot. */
    const forgetShutdown = (nodeId: number) => rmSync(join(directoryOf(nodeId), 'shutdown-manifest'));

    beforeAll(async () => {
      cluster = await TestCluster.create(3);
      await start(...NODE_IDS);
      await vi.waitUntil(
        () => cluster.brokers[0].configuration.stream.readFromLeader().catch(() => false),
        POLLING,
      );
      // They fill more than one block.
      for (let count = 0; count < 10; count++) await write(SUBJECTS.documents_1, randomBytes(900_000));
    });
    beforeEach(async ({ onTestFailed }) => {
      cluster.lines.length = 0;
      onTestFailed(() => console.log(cluster.lines.join('\n')));
      for (const subject of Object.values(SUBJECTS)) await write(subject, randomBytes(1000));
    });
    afterAll(() => cluster?.destroy());

    describe.each(Object.entries(FAULTS))('%s', (_, fault) => {
      test.each(KINDS)('the %s of a stopped broker are rebuilt', async (_kind, pattern, names) => {
        await stop(1);
        await damage(1, fault, pattern, names);
        await start(1);

        expect(logged(/^1: .* is repaired/)).toHaveLength(names.length);
        await expectEverythingOn(1);
      });

      test('an index needs no repair', async () => {
        await stop(1);
        await damage(1, fault, /streams.*index\.db$/, STREAMS);
        await start(1);

        expect(logged(/damaged/)).toEqual([]);
        await expectEverythingOn(1);
      });

      test('a block is rebuilt after a crash', async () => {
        await stop(1);
        forgetShutdown(1);
        await damage(1, fault, STREAM_BLOCK, ['documents_1']);
        await start(1);

        expect(logged(/^1: .* is repaired/)).toHaveLength(1);
        await expectEverythingOn(1);
      });

      test('a running leader does not pass the damage on to a replaced broker', async () => {
        await stop(0);
        await start(0);
        await lead(0, 'grevy_test_documents_1');
        await stop(2);
        rmSync(directoryOf(2), { recursive: true });
        await damage(0, fault, STREAM_BLOCK, ['documents_1']);
        await start(2);

        await expect.poll(() => logged(/^0: .* is repaired/), POLLING).toHaveLength(1);
        for (const nodeId of NODE_IDS) await expectEverythingOn(nodeId);
      });
    });

    test('writes, deletions and crashes during the checks are not damage', async () => {
      const { documents } = cluster.brokers[0];
      const endMs = performance.now() + 2 * SCRUB_PAUSE_MS;
      for (let count = 1; performance.now() < endMs; count++) {
        await documents.create('entries', String(count), randomBytes(100_000)).catch(() => undefined);
        await documents.remove('entries', String(count - 5)).catch(() => undefined);
        if (count % 150 !== 0) continue;
        await cluster.killServer(1);
        await stop(1);
        await start(1);
      }

      expect(logged(/damaged/)).toEqual([]);
    });

    test('the only replica is reported when a read has made the server drop messages', async ({
      onTestFinished,
    }) => {
      const alone = await TestCluster.create(1);
      onTestFinished(() => alone.destroy());
      let broker = await alone.start(0);
      await broker.ensureDocuments();
      for (let count = 0; count < 10; count++)
        await broker.documents.create('chunks', String(count), randomBytes(900_000));
      await broker.close();
      broker = await alone.start(0);
      broker.beginCatchingUp();
      await vi.waitUntil(() => broker.hasCaughtUp(), POLLING);

      FAULTS.cut(await fileOfReplica(alone.settings(0).directory, 'documents_1', STREAM_BLOCK));
      await broker.documents.read('chunks', '0');

      await expect.poll(() => alone.lines.join(), POLLING).toMatch(/has dropped messages.*Restore a backup/);
    });

    test('torn tails and deletions before a crash of all servers are not damage', async () => {
      const { documents } = cluster.brokers[0];
      for (const name of ['b', 'c', 'd']) await documents.create('chunks', name, randomBytes(100));
      for (const name of ['b', 'd']) await documents.remove('chunks', name);
      const pids = NODE_IDS.map((nodeId) =>
        Number(readFileSync(join(directoryOf(nodeId), 'server.pid'), 'utf8')),
      );
      for (const pid of pids) process.kill(pid, 'SIGKILL');
      await stop(...NODE_IDS);
      const tear = (path: string) => appendFileSync(path, readFileSync(path).subarray(0, 25));
      for (const nodeId of NODE_IDS) await damage(nodeId, tear, STREAM_BLOCK, ['log_1']);
      await start(...NODE_IDS);

      expect(logged(/damaged/)).toEqual([]);
      await expectEverythingOn(1);
    });

    test('two damaged brokers wait for the third, and are rebuilt from it', async () => {
      await stop(...NODE_IDS);
      for (const nodeId of [0, 1]) {
        await damage(nodeId, FAULTS.cut, STREAM_BLOCK, STREAMS);
        await damage(nodeId, FAULTS.flip, RAFT_SNAPSHOT, ['_meta_']);
      }
      const waiting = start(0, 1);
      await expect.poll(() => logged(/broker 2 does not respond/), POLLING).not.toEqual([]);
      expect(logged(/is rebuilt/)).toEqual([]);
      await Promise.all([waiting, start(2)]);

      for (const nodeId of NODE_IDS) await expectEverythingOn(nodeId);
    });

    test('if all replicas are damaged, then each is kept and reported', async () => {
      await stop(...NODE_IDS);
      for (const nodeId of NODE_IDS) await damage(nodeId, FAULTS.flip, STREAM_BLOCK, ['documents_1']);
      await start(...NODE_IDS);

      expect(logged(/is rebuilt/)).toEqual([]);
      for (const broker of cluster.brokers) {
        expect(broker.storeReports()).toContainEqual({ store: 'documents', isDamaged: true });
      }
    });
  },
);
