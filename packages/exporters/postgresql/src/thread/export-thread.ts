/** Runs on the export thread. It keeps the read model's files open, and assigns each partition to an export loop. */
import { ChangeFeed, type Database, openFeedFile } from '@grevy/read-model/change-feed';
import { SYSTEM_RUNTIME, withTimeout } from '@grevy/runtime';
import { DRAIN_TIMEOUT_MS, MAX_CONNECTIONS } from '../limits.js';
import { PartitionExport } from '../partition/partition-export.js';
import type { ExportSettings } from '../settings.js';
import { ExportLoop } from './export-loop.js';
import type { AttachedFile, FromThread, HostedPartition, ToThread } from './messages.js';

export class ExportThread {
  readonly #files = new Map<string, AttachedFile & { readonly database: Database }>();
  readonly #loops = new Map<number, ExportLoop>();
  #partitions: readonly HostedPartition[] = [];
  #installation: string | undefined;

  constructor(
    private readonly settings: ExportSettings,
    private readonly send: (message: FromThread) => void,
  ) {}

  receive(message: ToThread): void {
    switch (message.kind) {
      case 'attach':
        this.#files.set(message.file, { ...message, database: openFeedFile(message.file) });
        return this.#assignPartitions();
      case 'detach':
        this.#detach(message.file);
        return this.send({ kind: 'detached', file: message.file });
      case 'partitions':
        this.#partitions = message.partitions;
        return this.#assignPartitions();
      case 'installation':
        this.#installation = message.installation;
        return;
      case 'close':
        void this.#close();
    }
  }

  async #close(): Promise<void> {
    const drained = Promise.all([...this.#loops.values()].map((loop) => loop.drain()));
    await withTimeout(drained, SYSTEM_RUNTIME, DRAIN_TIMEOUT_MS);
    for (const file of this.#files.keys()) this.#detach(file);
    this.send({ kind: 'closed' });
  }

  #detach(file: string): void {
    for (const { turns } of this.#loops.values())
      for (const turn of turns.values()) if (turn.file === file) turns.delete(turn.partitionId);
    this.#files.get(file)?.database.close();
    this.#files.delete(file);
  }

  #assignPartitions(): void {
    for (const role of this.#partitions) {
      const { partitionId } = role;
      const attached = [...this.#files.values()].find(
        (each) => (each.partitionId ?? partitionId) === partitionId,
      );
      if (attached === undefined) continue;
      const { turns } = this.#loopOf(partitionId);
      const turn = turns.get(partitionId);
      if (turn !== undefined) turn.role = role;
      else
        turns.set(partitionId, {
          partitionId,
          file: attached.file,
          role,
          exporter: this.#exporterOf(attached.database, partitionId),
        });
    }
  }

  #loopOf(partitionId: number): ExportLoop {
    const index = partitionId % MAX_CONNECTIONS;
    return this.#loops.getOrInsertComputed(index, () => new ExportLoop(this.settings, this.send));
  }

  #exporterOf(database: Database, partitionId: number): PartitionExport {
    return new PartitionExport(new ChangeFeed(database, partitionId), {
      settings: this.settings,
      log: (level, message) => this.send({ kind: 'log', level, partitionId, message }),
      installationOfFirstPartition: () => {
        // This asks for the current installation ID, but the reply arrives asynchronously. So this call returns the last known
        // ID, and the next export attempt gets the new one.
        this.send({ kind: 'needsInstallation' });
        return this.#installation;
      },
    });
  }
}
