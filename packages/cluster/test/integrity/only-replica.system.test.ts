// The files of a real `nats-server` whose streams have one replica.
import { randomBytes } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { FAULTS, fileOfReplica, STREAM_BLOCK } from '@grevy/test-support/nats/damaged-files';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { listReplicas } from '../../src/integrity/replica-files.js';
import { readManifest, writeManifest } from '../../src/integrity/shutdown-manifest.js';
import { VerifiedBlocks } from '../../src/integrity/verified-blocks.js';
import { verifyReplica } from '../../src/integrity/verify-replica.js';

const STREAM = 'grevy_test_documents_1';

describe.skipIf(NATS_SERVER === undefined)('the only replica of a stream', () => {
  let cluster: TestCluster;
  let directory: string;
  let block: string;
  let intact: Buffer;

  function verify(replicas) {
    const options = {
      directory,
      isRecovered: false,
      isOverBudget: () => false,
      verifiedBlocks: new VerifiedBlocks(SYSTEM_RUNTIME),
      pace: () => Promise.resolve(),
    };
    return verifyReplica(
      replicas.find(({ name }) => name === STREAM),
      options,
    );
  }

  beforeAll(async () => {
    cluster = await TestCluster.create(1);
    ({ directory } = cluster.settings(0));
    const broker = await cluster.start(0);
    await broker.ensureDocuments();
    // The hash treats each remainder of 32 bytes in its own way.
    for (let size = 100; size < 132; size++)
      await broker.documents.create('chunks', String(size), randomBytes(size));
    await broker.documents.remove('chunks', '105');
    await broker.close();
    block = await fileOfReplica(directory, STREAM, STREAM_BLOCK);
    intact = readFileSync(block);
  });
  beforeEach(async () => {
    writeFileSync(block, intact);
    await writeManifest(directory);
  });
  afterAll(() => cluster?.destroy());

  test('is verified up to its last message', async () => {
    expect(await verify(await readManifest(directory))).toMatchObject({ damagedFiles: [], lastSequence: 32 });
  });

  test.each([
    ['a flipped bit', FAULTS.flip, 1, 1],
    ['a cut', FAULTS.cut, 1, 0],
    ['a missing block', FAULTS.remove, 1, 0],
    ['a torn write', (path) => appendFileSync(path, intact.subarray(0, 50)), 0, 0],
    ['a tail of zeros', (path) => appendFileSync(path, Buffer.alloc(4096)), 0, 0],
  ])('given %s, then a shutdown and a crash are told apart', async (_, fault, afterShutdown, afterCrash) => {
    fault(block);

    expect((await verify(await readManifest(directory))).damagedFiles).toHaveLength(afterShutdown);
    expect((await verify(await listReplicas(directory))).damagedFiles).toHaveLength(afterCrash);
  });

  test('a flip in any field of a record is noticed', async () => {
    const replicas = await listReplicas(directory);
    for (let offset = 0; offset < 100; offset++) {
      writeFileSync(block, intact.with(offset, intact[offset] ^ 1));
      expect((await verify(replicas)).damagedFiles, `byte ${offset}`).toHaveLength(1);
    }
  });

  test('a manifest is void once another release has started the server', async () => {
    utimesSync(join(directory, 'server.pid'), 1, 1);
    expect(await readManifest(directory)).toBeUndefined();
  });

  test('with an untested nats-server, files that Grevy cannot read are neither damaged nor intact', async ({
    onTestFinished,
  }) => {
    const program = join(directory, '..', 'newer-nats-server');
    const script = `#!/bin/sh\n[ "$1" = --version ] && echo nats-server: v2.16.0 || exec '${NATS_SERVER}' "$@"\n`;
    writeFileSync(program, script, { mode: 0o755 });
    const unknown = join(block, '../../snap.1.1');
    writeFileSync(unknown, 'a snapshot in another format');
    onTestFinished(() => rmSync(unknown));

    const broker = await cluster.start(0, program);
    onTestFinished(() => broker.close());

    expect(await broker.documents.read('chunks', '131')).toHaveLength(131);
    expect(existsSync(join(directory, 'damaged'))).toBe(false);
    expect(broker.storeReports()).toEqual([]);
    expect(cluster.lines.join()).toContain('not tested with nats-server 2.16');
  });

  test('when it is damaged, then it is preserved, stays in use, and is reported until the loss is accepted', async () => {
    FAULTS.cut(block);
    const damaged = readFileSync(block);
    await (await cluster.start(0)).close();
    const broker = await cluster.start(0);

    expect(await broker.documents.read('chunks', '100')).toHaveLength(100);
    expect(broker.storeReports()).toContainEqual({ store: 'documents', isDamaged: true });
    const marker = join(directory, 'damaged', `${STREAM}.irreparable`);
    expect(cluster.lines.join()).toContain(`Restore a backup, or delete ${marker}`);
    expect(readFileSync(join(readFileSync(marker, 'utf8').trim(), relative(directory, block)))).toEqual(
      damaged,
    );
    rmSync(marker);
    expect(broker.storeReports()).toContainEqual({ store: 'documents', isDamaged: false });
  });
});
