/**
 * Records in `owner.json` which cluster and broker own a partition's directory. The directory is deleted only if the owning
 * cluster has removed the replica. A wrong setting or a volume on the wrong broker therefore causes no data loss.
 */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { systemErrorCode } from '@grevy/log';
import { replicaOf, type ClusterConfiguration } from '@grevy/scaling';
import { REFUSED_RECORDS_DIRECTORY } from '../exporting/refused-records.js';
import { writeFileAtomically } from './atomic-file.js';
import type { DataDirectory } from './data-directory.js';

const FILE = 'owner.json';

interface Owner {
  readonly clusterId: string;
  readonly brokerId: number;
  /** The version of a cluster configuration in which this replica was assigned to this broker. */
  readonly version: number;
}

export class ReplicaOwnership {
  constructor(
    private readonly directory: DataDirectory,
    private readonly brokerId: number,
  ) {}

  /** Writes `owner.json` to record that this cluster and broker own a partition's directory. */
  async claim(partitionId: number, { clusterId, version }: ClusterConfiguration): Promise<void> {
    if (this.#isOwn(await this.#ownerOf(partitionId), clusterId)) return;
    const owner: Owner = { clusterId, brokerId: this.brokerId, version };
    await writeFileAtomically(this.#fileOf(partitionId), `${JSON.stringify(owner)}\n`);
  }

  /**
   * Claims a replica that is assigned to a running broker, like `claim`.
   * @throws Error if the partition's directory has another owner
   */
  async claimUnlessForeign(partitionId: number, configuration: ClusterConfiguration): Promise<void> {
    const owner = await this.#ownerOf(partitionId);
    if (owner === undefined || this.#isOwn(owner, configuration.clusterId))
      return this.claim(partitionId, configuration);
    throw new Error(
      `${this.directory.rootOf(partitionId)} has the data of another cluster or broker: move it away.`,
    );
  }

  /** Returns the IDs of the partitions whose directory has an owner, whether this broker or another. */
  async claimed(): Promise<readonly number[]> {
    const partitionIds = await this.directory.partitionIds();
    const owners = await Promise.all(partitionIds.map((partitionId) => this.#ownerOf(partitionId)));
    return partitionIds.filter((_, index) => owners[index] !== undefined);
  }

  /**
   * Whether the replica has been removed from this broker. That requires a configuration of the same cluster that is newer than
   * the version in `owner.json` and no longer lists the replica.
   */
  async isReleased(partitionId: number, configuration: ClusterConfiguration): Promise<boolean> {
    const owner = await this.#ownerOf(partitionId);
    return (
      this.#isOwn(owner, configuration.clusterId) &&
      configuration.version > (owner?.version ?? Infinity) &&
      replicaOf(configuration, partitionId, this.brokerId) === undefined
    );
  }

  /**
   * Deletes the replica's data except for refused records, which no other replica has. `owner.json` is deleted last, so that a
   * restart finishes an interrupted deletion.
   */
  async delete(partitionId: number): Promise<void> {
    const root = this.directory.rootOf(partitionId);
    const names = await readdir(root);
    for (const name of names.filter((each) => each !== FILE && each !== REFUSED_RECORDS_DIRECTORY)) {
      await rm(join(root, name), { recursive: true, force: true });
    }
    await rm(names.includes(REFUSED_RECORDS_DIRECTORY) ? this.#fileOf(partitionId) : root, {
      recursive: true,
    });
  }

  #isOwn(owner: Partial<Owner> | undefined, clusterId: string): boolean {
    return owner?.clusterId === clusterId && owner.brokerId === this.brokerId;
  }

  /** Reads the owner file. Returns undefined if the file is missing, and an empty object if it is damaged. */
  async #ownerOf(partitionId: number): Promise<Partial<Owner> | undefined> {
    try {
      const content: unknown = JSON.parse(await readFile(this.#fileOf(partitionId), 'utf8'));
      return typeof content === 'object' && content !== null ? content : {};
    } catch (error) {
      if (error instanceof SyntaxError) return {};
      if (systemErrorCode(error) === 'ENOENT') return undefined;
      throw error;
    }
  }

  #fileOf(partitionId: number): string {
    return join(this.directory.rootOf(partitionId), FILE);
  }
}
