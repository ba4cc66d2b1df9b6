// The settings of document stores, and what a broker does with its own storage.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { DocumentStore, MemoryStorage } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { garbled } from '@grevy/test-support/network/garbled-bytes';
import { archiveOf, restoreDocuments } from '../src/backup/documents-archive.js';
import { loadConfiguration } from '../src/configuration/load-configuration.js';
import { brokerStorage } from '../src/documents/broker-storage.js';
import { ClusterStorage } from '../src/documents/cluster-storage.js';
import { scrubbedDocuments } from '../src/scrub/scrubbed-documents.js';
import { FileStorage } from '../src/documents/file-storage.js';
import { ServerDocuments } from '../src/documents/server-documents.js';
import { expectObjectStorage } from '@grevy/test-support/mocks/object-storage-contract';
import { answerStorageRequest } from '../src/documents/storage-requests.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-documents-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe('the settings', () => {
  const load = (environment) => loadConfiguration({ environment });
  const CLASS = 'io.camunda.document.store';
  const S3 = {
    DOCUMENT_STORE_AWS_CLASS: `${CLASS}.aws.AwsDocumentStoreProvider`,
    DOCUMENT_STORE_AWS_BUCKET: 'files',
    AWS_ACCESS_KEY_ID: 'id',
    AWS_SECRET_ACCESS_KEY: 'hidden',
  };

  it('take the in-memory store of the published chart to mean the built-in one', () => {
    const { server, notices } = load({
      DOCUMENT_DEFAULT_STORE_ID: 'inmemory',
      DOCUMENT_STORE_INMEMORY_CLASS: `${CLASS}.inmemory.InMemoryDocumentStoreProvider`,
      SPRING_SERVLET_MULTIPART_MAXFILESIZE: '1MB',
      SPRING_SERVLET_MULTIPART_MAX_REQUEST_SIZE: '-1',
    });
    expect(notices).toEqual([]);
    expect(server.documents).toMatchObject({
      defaultStoreId: 'inmemory',
      stores: { inmemory: { kind: 'built-in' } },
      maxFileBytes: 1024 * 1024,
      maxRequestBytes: Infinity,
    });
  });

  it('name a bucket, show no key, and warn of an unknown variable', () => {
    const { server, notices, effective } = load({
      ...S3,
      AWS_REGION: 'eu-west-1',
      AWS_SESSION_TOKEN: 'hidden too',
      DOCUMENT_STORE_AWS_BUCKET_PATH: 'prod',
      DOCUMENT_STORE_AWS_BUCKET_TTL: '2',
      DOCUMENT_STORE_AWS_COLOUR: 'red',
    });
    expect(server.documents).toMatchObject({
      defaultStoreId: 'aws',
      stores: {
        local: { kind: 'built-in' },
        aws: {
          defaultLifetimeMs: 172_800_000,
          s3: { bucketName: 'files', basePath: 'prod', region: 'eu-west-1', sessionToken: 'hidden too' },
        },
      },
    });
    expect(notices).toEqual(['Unknown setting document.store.aws.colour is ignored.']);
    expect(JSON.stringify(effective)).not.toContain('hidden');
  });

  it.each([
    [
      { DOCUMENT_STORE_GCP_CLASS: `${CLASS}.gcp.GcpDocumentStoreProvider` },
      'DOCUMENT_STORE_GCP_CLASS names a store',
    ],
    [{ DOCUMENT_DEFAULT_STORE_ID: 'azure' }, 'DOCUMENT_DEFAULT_STORE_ID must name one'],
    [{ DOCUMENT_STORE_LOCAL_PATH: '/files' }, 'DOCUMENT_STORE_LOCAL_CLASS is missing'],
    [{ ...S3, DOCUMENT_STORE_AWS_BUCKET: '' }, 'DOCUMENT_STORE_AWS_BUCKET is missing'],
    [{ ...S3, AWS_ACCESS_KEY_ID: '' }, 'needs AWS_ACCESS_KEY_ID'],
  ])('stop the start with %j', (environment, message) => {
    expect(() => load(environment)).toThrow(message);
  });
});

it('keeps objects in memory and in files alike', async () => {
  await expectObjectStorage(new MemoryStorage());
  await expectObjectStorage(new FileStorage(join(directory, 'contract')));
});

it('stops storing before the log lacks space, but still reads and deletes', async () => {
  const broker = { freeDiskBytes: 20 };
  const storage = brokerStorage({
    broker,
    replicated: undefined,
    dataDirectory: directory,
    neededDiskBytes: 10,
  });
  await storage.create('chunks', 'a', Buffer.from('a'));
  broker.freeDiskBytes = 19;
  const beside = new FileStorage(join(directory, 'beside'), { ...storage, directory });
  await expect(beside.create('chunks', 'b', Buffer.from('b'))).rejects.toMatchObject({ reason: 'full' });
  await expect(storage.create('chunks', 'b', Buffer.from('b'))).rejects.toMatchObject({ reason: 'full' });
  expect(await storage.read('chunks', 'a')).toEqual(Buffer.from('a'));
  await storage.remove('chunks', 'a');
  expect(await storage.list('chunks')).toEqual([]);
});

it('stores nothing in a cluster while any broker that holds documents lacks space', async () => {
  const replicated = new MemoryStorage();
  const holders = [20, 19].map((freeDiskBytes) =>
    brokerStorage({ broker: { freeDiskBytes }, replicated, dataDirectory: directory, neededDiskBytes: 10 }),
  );
  const ask = async (nodeId, { request }) => ({
    kind: 'answer',
    answer: await answerStorageRequest(holders[nodeId], request),
  });
  const requests = { nodeId: 0, partitions: [{ nodeIds: [0, 1] }], ask };
  const storage = new ClusterStorage(requests, SYSTEM_RUNTIME, new AbortController().signal);

  await expect(storage.create('chunks', 'a', Buffer.from('a'))).rejects.toThrow(
    'Broker 1: The disk has less',
  );
  expect(await replicated.list('chunks')).toEqual([]);
});

it('removes at the start what a crash has left of an upload', async () => {
  const root = join(directory, 'crashed');
  const own = new FileStorage(root);
  const name = `abc-${Date.now() - 10}-def-0`;
  await own.create('chunks', name, Buffer.from('half'));
  writeFileSync(join(root, 'unfinished', `${Date.now() - 10}-abc`), 'ha');
  const documents = new ServerDocuments({
    isCopy: () => false,
    builtIn: { own },
    clock: SYSTEM_RUNTIME,
    logger: console,
  });
  const files = () => ['chunks', 'unfinished'].flatMap((folder) => readdirSync(join(root, folder)));
  await expect.poll(files, { timeout: 20_000 }).toEqual([]);
  documents.close();
});

it('restores an archive of documents whole, and rejects one that is cut off', async () => {
  const [source, target] = [new MemoryStorage(), new MemoryStorage()];
  const store = new DocumentStore('local', source, SYSTEM_RUNTIME, 86_400_000);
  // There are more documents than a backup reads at once, and one is larger than a slice.
  for (const [index, size] of [2_200_000, 600_000, ...Array(70).fill(10)].entries()) {
    const upload = store.beginUpload(`contract-${index}`);
    await upload.write(randomBytes(size));
    await upload.flush();
    await store.create(upload, { fileName: 'a', expiresAt: null });
  }
  const pieces = [];
  for await (const piece of archiveOf(source, ['0', ...(await source.list('entries'))])) pieces.push(piece);
  const archive = Buffer.concat(pieces);

  await restoreDocuments(
    [archive.subarray(0, 9), archive.subarray(9, 70_000), archive.subarray(70_000)],
    target,
  );
  for (const folder of ['entries', 'chunks', 'expiries']) {
    expect(await target.list(folder)).toEqual(await source.list(folder));
    for (const name of await source.list(folder)) {
      expect(Buffer.compare(await target.read(folder, name), await source.read(folder, name))).toBe(0);
    }
  }
  await expect(restoreDocuments([archive.subarray(0, -4)], new MemoryStorage())).rejects.toThrow(
    'incomplete',
  );
});

it('restores a garbled archive or calls it damaged, and writes nothing outside its folders', async () => {
  const source = new MemoryStorage();
  const store = new DocumentStore('local', source, SYSTEM_RUNTIME);
  const upload = store.beginUpload('note');
  await upload.write(Buffer.from('content'));
  await upload.flush();
  await store.create(upload, { fileName: 'a.txt' });
  const valid = await buffer(archiveOf(source, await source.list('entries')));
  const target = { create: (_folder, name) => expect(name).not.toMatch(/[/\\]/) };

  for (const copy of await garbled(valid))
    await restoreDocuments([copy], target).catch((error: unknown) =>
      expect(error.message).toContain('damaged'),
    );
  expect(await restoreDocuments([valid], target)).toEqual([]);
});

it.each([
  ['chunks', (path) => writeFileSync(path, 'Content')],
  ['chunks', (path) => rmSync(path)],
  ['entries', (path) => writeFileSync(path, '')],
  ['entries', (path) => writeFileSync(path, readFileSync(path, 'utf8').replace('a.txt', 'c.txt'))],
])('damage to the %s in a directory is reported until the file is restored (%#)', async (folder, damage) => {
  const own = mkdtempSync(join(directory, 'scrubbed-'));
  const store = new DocumentStore('local', new FileStorage(own), SYSTEM_RUNTIME);
  const upload = store.beginUpload('scan');
  await upload.write(Buffer.from('content'));
  await upload.flush();
  await store.create(upload, { fileName: 'a.txt' });
  const path = join(own, folder, readdirSync(join(own, folder))[0]);
  const intact = readFileSync(path);
  damage(path);
  // Each reading of this clock makes the scrub store its position, if it may.
  let monotonicMs = 0;
  const clock = { now: () => 1, monotonicMs: () => (monotonicMs += 60_000) };
  const start = () => scrubbedDocuments([own], { dataDirectory: own, clock });
  await expect(start().verify(async () => undefined)).rejects.toThrow('is damaged');
  const scrubbed = start();

  await expect(scrubbed.verify(async () => undefined)).rejects.toThrow(/is damaged.*Restore a backup/);
  expect(scrubbed.isDamaged()).toBe(true);
  writeFileSync(path, intact);
  await scrubbed.verify(async () => undefined);
  expect(scrubbed.isDamaged()).toBe(false);
});

it.each([
  ['has been deleted', undefined, undefined, false],
  ['is deleted while it is read', new Error('No such document'), undefined, false],
  [
    'is on a bad sector',
    Object.assign(new Error('I/O'), { code: 'EIO' }),
    'The disk cannot read a document.',
    true,
  ],
  ['may not be read', Object.assign(new Error('Denied'), { code: 'EACCES' }), 'Denied', false],
])('the scrub judges a document that %s', async (_, error, failure, isDamaged) => {
  const own = mkdtempSync(join(directory, 'scrubbed-'));
  const spies = [
    vi.spyOn(FileStorage.prototype, 'list').mockResolvedValue(['scan']),
    vi.spyOn(FileStorage.prototype, 'read').mockImplementation(async () => error && Promise.reject(error)),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const scrubbed = scrubbedDocuments([own], { dataDirectory: own, clock: SYSTEM_RUNTIME });
  const message = await scrubbed.verify(async () => undefined).catch((thrown) => thrown.message);
  expect([message, scrubbed.isDamaged()]).toEqual([failure && expect.stringContaining(failure), isDamaged]);
});

it('continues the scrub of documents behind the last one that it has read', { tags: 'long' }, async () => {
  const own = mkdtempSync(join(directory, 'scrubbed-'));
  const store = new DocumentStore('local', new FileStorage(own), SYSTEM_RUNTIME);
  for (const id of ['a', 'b', 'c']) {
    const upload = store.beginUpload(id);
    await upload.write(Buffer.from('content'));
    await upload.flush();
    await store.create(upload, { fileName: 'a.txt' });
  }
  let monotonicMs = 0;
  const clock = { now: () => 1, monotonicMs: () => (monotonicMs += 60_000) };
  const start = () => scrubbedDocuments([own], { dataDirectory: own, clock });
  const stopAfterOne = async ({ copiedBytes }) => copiedBytes ?? Promise.reject(new Error('stopped'));
  await expect(start().verify(stopAfterOne)).rejects.toThrow('stopped');

  const work = [];
  await start().verify(async (done) => work.push(done));

  const ofDocument = [{ requests: 1, copiedBytes: 7 }, { requests: 1 }];
  expect(work).toEqual([...ofDocument, ...ofDocument]);
  expect(start().schedule.isDue()).toBe(false);
});

it('archives no document that is listed and cannot be read', async () => {
  const storage = { list: async () => ['lost'], read: async () => undefined };
  await expect(archiveOf(storage, ['lost']).next()).rejects.toThrow('entries/lost');
});
