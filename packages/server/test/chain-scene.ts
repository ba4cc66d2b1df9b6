// An installation of two partitions with logs in memory, whose continuous backups a test drives round by round.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { decodeLog, encodeLog } from '@grevy/broker';
import { MemoryStorage } from '@grevy/rest';
import { initialConfiguration } from '@grevy/scaling';
import { createHash } from 'node:crypto';
import { vi } from 'vitest';
import { encodeEntry, keyOf, newUploadName } from '../../rest/src/documents/document-entry.js';
import { copyDocuments, readRecords, wholeBackup } from '../src/backup/backup-contents.js';
import { writeObject } from '../src/backup/backup-objects.js';
import { BrokerPoints } from '../src/backup/chain/broker-points.js';
import { continuedTo } from '../src/backup/chain/chain-contents.js';
import { startDocumentList } from '../src/backup/chain/chain-documents.js';
import { ContinuousBackups } from '../src/backup/chain/continuous-backups.js';
import { KeptLog } from '../src/backup/chain/kept-log.js';
import { digestOfBatch } from '../src/backup/chain/pieces.js';
import { pointBrokers } from '../src/backup/chain/point-brokers.js';
import { findRestorePoint, restorableSpans } from '../src/backup/chain/restore-point.js';
import { archiveOf } from '../src/backup/documents-archive.js';
import { readManifests, writeManifest } from '../src/backup/manifest.js';
import { storedBackups } from '../src/backup/stored-backups.js';

export const INTERVAL_MS = 5_000;

class MemoryStore {
  readonly objects = new Map<string, Buffer>();

  async write(name: string, bytes): Promise<void> {
    this.objects.set(name, Buffer.concat(await Array.fromAsync(bytes)));
  }

  async *read(name: string) {
    if (!this.objects.has(name)) throw Object.assign(new Error('missing'), { code: 'NoSuchKey' });
    yield this.objects.get(name);
  }

  async list(prefix: string): Promise<string[]> {
    return [...this.objects.keys()].filter((name) => name.startsWith(prefix)).sort();
  }

  async size(name: string): Promise<number | undefined> {
    return this.objects.get(name)?.length;
  }

  async abortWrite(): Promise<void> {}

  async remove(name: string): Promise<void> {
    this.objects.delete(name);
  }

  async removeFolder(folder: string): Promise<void> {
    for (const name of await this.list(folder)) this.objects.delete(name);
  }
}

function partitionWithLog(partitionId: number) {
  return {
    partitionId,
    batches: [],
    /** The first position that the log still has. */
    start: 1,
    kept: Infinity,
    get status() {
      return {
        confirmedPosition: this.batches.length,
        exporting: { exporters: [{ id: 'audit', storedPosition: this.batches.length - 1 }] },
      };
    },
    operate: vi.fn(async function ({ kind, position }) {
      if (kind === 'keep-log') this.kept = position;
    }),
    checkpoint: vi.fn(),
    async *readLog(last: number, first = 1) {
      yield* this.batches.slice(Math.max(first, this.start) - 1, last);
    },
  };
}

export class ChainScene {
  readonly store = new MemoryStore();
  readonly partitions = [1, 2].map(partitionWithLog);
  readonly broker = { partitions: this.partitions, freeDiskBytes: Infinity };
  readonly documents = new MemoryStorage();
  readonly warnings: string[] = [];
  configuration = initialConfiguration('c', { clusterSize: 1, partitionsCount: 2, replicationFactor: 1 });
  nowMs = 1_000_000;
  intervalMs: number | undefined = INTERVAL_MS;
  isLeader = true;
  /** Whether the broker has learnt its rules. */
  isKnown = true;
  continuous: ContinuousBackups;
  backups = [];
  #timer: { atMs: number; run: () => void } | undefined;
  #round: PromiseWithResolvers<void> | undefined;
  #documentChanges = 0;

  constructor() {
    this.append('a', 1);
    this.append('b', 2);
  }

  /** Starts the broker, or another one in its place. */
  start(): void {
    const runtime = {
      now: () => this.nowMs,
      monotonicMs: () => this.nowMs,
      after: (delayMs, run) => {
        const timer = (this.#timer = { atMs: this.nowMs + delayMs, run });
        return { cancel: () => this.#timer === timer && this.#round?.resolve() };
      },
    };
    const common = {
      store: this.store,
      broker: this.broker,
      runtime,
      intervalMs: () => this.intervalMs,
      logger: { warn: (_, text) => this.warnings.push(text) },
    };
    const keptLog = new KeptLog({
      ...common,
      minFreeBytes: 100,
      isOff: () => this.intervalMs === undefined && this.isKnown,
    });
    const steps = new BrokerPoints({ ...common, keptLog, space: { locateStore() {}, requireInStore() {} } });
    const scheduler = {
      status: {},
      invalidate() {},
      checkNow() {},
      refresh: async () => {
        this.#round = Promise.withResolvers();
        const manifests = await readManifests(this.store, 2).catch(() => undefined);
        if (manifests) this.backups = storedBackups(manifests, () => true);
        scheduler.status = { backups: this.backups, isStoreUp: manifests !== undefined };
      },
    };
    this.continuous = new ContinuousBackups({
      ...common,
      scheduler,
      keptLog,
      brokers: { ...pointBrokers(steps, undefined), withReplicas: () => [0, 1] },
      documents: this.documents,
      documentsVersion: async () => String(this.#documentChanges),
      leadsFirstPartition: () => this.isLeader,
      configuration: () => this.configuration,
    });
    this.#timer = { atMs: this.nowMs, run: () => this.continuous.start() };
  }

  /** Lets time pass. A round takes none, and has ended when it replaces the timer. */
  async pass(ms = INTERVAL_MS): Promise<void> {
    const endMs = this.nowMs + ms;
    while (this.#timer.atMs <= endMs) {
      this.nowMs = Math.max(this.nowMs, this.#timer.atMs);
      this.#timer.run();
      // A round that follows a failure starts the next one at once.
      for (let round; round !== this.#round;) await (round = this.#round).promise;
    }
    this.nowMs = endMs;
  }

  append(text: string, partitionId = 1): void {
    const { batches } = this.partitions[partitionId - 1];
    const position = batches.length + 1;
    batches.push({ firstPosition: position, lastPosition: position, payload: Buffer.from(text) });
  }

  /** Stores, replaces or deletes a document. */
  async setDocument(documentId: string, content: string | undefined): Promise<void> {
    this.#documentChanges += 1;
    for (const folder of ['entries', 'chunks', 'expiries'])
      for (const name of await this.documents.list(folder))
        if (name.startsWith(keyOf(documentId))) await this.documents.remove(folder, name);
    if (content === undefined) return;
    const uploadName = newUploadName(documentId, this.nowMs);
    const contentHash = createHash('sha256').update(content).digest('hex');
    const metadata = { expiresAt: new Date(this.nowMs + 1e9).toISOString(), processInstanceKey: null };
    await this.documents.create('chunks', `${uploadName}-0`, Buffer.from(content));
    await this.documents.create(
      'entries',
      keyOf(documentId),
      encodeEntry({ documentId, uploadName, contentHash, size: content.length, chunkCount: 1, metadata }),
    );
  }

  /** Cuts a full backup now, and returns the function that completes it. */
  async beginBackup(backupId: number, changes = {}): Promise<() => Promise<void>> {
    const manifests = [];
    for (const { partitionId, batches } of this.partitions) {
      const cut = {
        atMs: this.nowMs,
        restoreId: this.configuration.restore?.id,
        lastBatch: digestOfBatch(batches.at(-1)),
      };
      const createdAt = new Date(this.nowMs).toISOString();
      let manifest = {
        partitionId,
        backupId,
        brokerId: 0,
        partitionsCount: 2,
        snapshotFiles: [],
        createdAt,
        checkpointPosition: batches.length,
        cut,
        ...changes,
      };
      manifest = await writeObject(this.store, manifest, 'log', encodeLog(batches));
      const keys = await this.documents.list('entries');
      if (partitionId === 1 && keys.length > 0) {
        const uploads = new Set();
        manifest = {
          ...(await writeObject(this.store, manifest, 'documents', archiveOf(this.documents, keys, uploads))),
          hasDocuments: true,
        };
        cut.documentList = await startDocumentList(this.store, manifest, uploads);
      }
      await writeManifest(this.store, { ...manifest, state: 'IN_PROGRESS' });
      manifests.push(manifest);
    }
    this.nowMs += 1;
    return async () => {
      for (const manifest of manifests) await writeManifest(this.store, { ...manifest, state: 'COMPLETED' });
    };
  }

  async backUp(backupId: number, changes = {}): Promise<void> {
    await (
      await this.beginBackup(backupId, changes)
    )();
  }

  async spans() {
    return restorableSpans(this.store, await readManifests(this.store, 2));
  }

  get fullBackupDueMs(): number {
    return this.continuous.fullBackupDueMs(this.backups);
  }

  /** Returns the logs as texts, and the contents of the documents, as a restore would read them. */
  async restored(search = {}) {
    const point = await findRestorePoint(this.store, { partitionCount: 2, ...search });
    const partitions = await continuedTo(this.store, await wholeBackup(this.store, point.backupId, 2), point);
    const logs = [];
    const storage = new MemoryStorage();
    for (const partition of partitions) {
      const batches = await Array.fromAsync(decodeLog(readRecords(this.store, partition)));
      logs.push(String(await buffer(Readable.from(batches.map(({ payload }) => payload)))));
      await copyDocuments(this.store, partition, storage, (text) => this.warnings.push(text));
    }
    const chunks = await Promise.all(
      (await storage.list('chunks')).map((name) => storage.read('chunks', name)),
    );
    const documents = chunks.map((bytes) => Buffer.from(bytes).toString()).sort();
    const objectCounts = [(await storage.list('entries')).length, (await storage.list('expiries')).length];
    return { ...point, logs, documents, objectCounts, partitions };
  }
}
