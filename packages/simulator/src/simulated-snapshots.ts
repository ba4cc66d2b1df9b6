/**
 * A simulated store for a partition's snapshots, which survives the brokers. Some requests fail, as if the store had no leader.
 */
import type { SnapshotStore, StoredSnapshot } from '@grevy/cluster';
import type { SimulatedProcess } from './simulated-process.js';

const LONGEST_ANSWER_MS = 5;
const WITHOUT_LEADER = 0.1;

export class SimulatedSnapshots {
  #newest: StoredSnapshot | undefined;
  #deletedBefore = 0;

  /** Returns a process's connection to the snapshot store. */
  connect(process: SimulatedProcess): SnapshotStore {
    return {
      isOnBrokerDisks: false,
      deleteBefore: async (position) => {
        this.#deletedBefore = Math.max(this.#deletedBefore, position);
      },
      newest: async () => {
        await answered(process);
        return this.#newest;
      },
      write: async (cursor, bytes) => {
        const pieces: Uint8Array[] = [];
        for await (const piece of bytes) pieces.push(piece);
        await answered(process);
        if (this.#newest !== undefined && this.#newest.cursor.position >= cursor.position) return;
        const byteLength = pieces.reduce((sum, { length }) => sum + length, 0);
        const snapshot = {
          id: String(cursor.position),
          cursor,
          byteLength,
          read: () => this.#read(snapshot, pieces),
        };
        this.#newest = snapshot;
      },
    };
  }

  async *#read(snapshot: StoredSnapshot, pieces: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
    for (const piece of pieces) {
      if (snapshot.cursor.position < this.#deletedBefore) throw new Error('The snapshot has been deleted.');
      yield piece;
    }
  }
}

function answered(process: SimulatedProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    process.after(process.random() * LONGEST_ANSWER_MS, () => {
      if (process.random() < WITHOUT_LEADER) reject(new Error('The snapshots have no leader.'));
      else resolve();
    });
  });
}
