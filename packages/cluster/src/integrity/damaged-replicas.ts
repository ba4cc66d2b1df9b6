/**
 * Tracks which replicas of this broker are damaged. `nats-server` truncates a block at a bad record, which hides the damage from
 * later checks. Each finding is therefore stored in the folder `damaged`:
 * - `<name>.pending`: the replica waits for its repair
 * - `<name>.irreparable`: no broker had an intact replica, so this one stays in use; an operator removes the file
 * - `<name>.replaced/`: the replica's files before the latest repair
 * - `<name>.<time>/`: the replica's files when it was found irreparable
 */
import { existsSync } from 'node:fs';
import { copyFile, link, mkdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import { createDirectory, moveDurably } from '@grevy/log';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { directoriesOf, filesOf, ignoreMissing, namesIn, type ReplicaFiles } from './replica-files.js';

const FOLDER = 'damaged';

export interface StoreReport {
  readonly store: 'log' | 'documents' | 'snapshots' | 'configuration';
  /** Whether the replica is damaged. This stays true until the replica has been rebuilt. */
  readonly isDamaged: boolean;
  readonly repairedAtMs?: number | undefined;
}

export function markerOf(directory: string, name: string, state: 'pending' | 'irreparable'): string {
  return join(directory, FOLDER, `${name}.${state}`);
}

export class DamagedReplicas {
  readonly #pending = new Set<string>();
  /** The replicas that were found irreparable. An operator may have removed some of their marker files since. */
  readonly #irreparable = new Set<string>();
  readonly #rebuilding = new Set<string>();
  readonly #repairedAtMs = new Map<StoreReport['store'], number>();

  constructor(
    private readonly directory: string,
    private readonly waiting: WaitingOptions,
  ) {}

  get pending(): readonly string[] {
    return [...this.#pending];
  }

  has(name: string): boolean {
    return this.#pending.has(name) || this.isIrreparable(name);
  }

  isIrreparable(name: string): boolean {
    return existsSync(markerOf(this.directory, name, 'irreparable'));
  }

  async load(): Promise<void> {
    for (const name of await this.#marked('pending')) this.#pending.add(name);
    for (const name of await this.#marked('irreparable')) this.#irreparable.add(name);
  }

  /** Forgets all findings, after the server's data was removed. */
  async clear(): Promise<void> {
    this.#pending.clear();
    for (const state of ['pending', 'irreparable'] as const) {
      for (const name of await this.#marked(state)) await rm(markerOf(this.directory, name, state));
    }
  }

  async add(name: string, evidence: string): Promise<void> {
    if (this.has(name)) return;
    this.#pending.add(name);
    this.waiting.onWaiting(
      `This broker's replica of ${name} is damaged: ${evidence}. Do not stop or replace another broker.`,
    );
    await createDirectory(join(this.directory, FOLDER));
    await writeFileAtomically(markerOf(this.directory, name, 'pending'), `${evidence}\n`);
  }

  /**
   * Moves a replica's files aside. The server must not have them open. It then starts with an empty replica, which the leader
   * fills.
   */
  async setAside(replica: ReplicaFiles): Promise<void> {
    const { name } = replica;
    const aside = join(this.directory, FOLDER, `${name}.replaced`);
    const paths = directoriesOf(replica).map((path) => join(this.directory, path));
    for (const path of paths.filter((each) => existsSync(each))) {
      await rm(join(aside, basename(path)), { recursive: true, force: true });
      await moveDurably(path, join(aside, basename(path)));
    }
    this.#rebuilding.add(name);
    await this.#resolve(name);
    this.waiting.onWaiting(
      `The replica of ${name} is rebuilt from the other brokers. Its old files are in ${aside}.`,
    );
  }

  /** Leaves a damaged replica in use because it cannot be repaired, and saves its current files for an operator. */
  async keep(replica: ReplicaFiles, damagedFiles: readonly string[]): Promise<void> {
    const { name } = replica;
    const preserved = join(this.directory, FOLDER, `${name}.${this.waiting.runtime.now()}`);
    for (const file of await filesOf(this.directory, replica)) {
      const [from, to] = [join(this.directory, file), join(preserved, file)];
      await mkdir(dirname(to), { recursive: true });
      // Intact files are hard-linked, which needs no space. Damaged files are copied, because `nats-server` will truncate them,
      // which would change a hard link's content too.
      const [save, saveOtherwise] = damagedFiles.includes(file) ? [copyFile, link] : [link, copyFile];
      await save(from, to)
        .catch(() => saveOtherwise(from, to))
        .catch(ignoreMissing);
    }
    const marker = markerOf(this.directory, name, 'irreparable');
    await writeFileAtomically(marker, `${preserved}\n`);
    this.#irreparable.add(name);
    await this.#resolve(name);
    this.waiting.onWaiting(
      `The damaged replica of ${name} cannot be rebuilt from another broker, so data may be lost. It stays in use, and its ` +
        `files are preserved in ${preserved}. Restore a backup, or delete ${marker} to accept the loss.`,
    );
  }

  /** Called when all replicas have caught up and agree with the replicas on the other brokers. */
  completeRepairs(): void {
    for (const name of this.#rebuilding) {
      this.#repairedAtMs.set(storeOf(name), this.waiting.runtime.now());
      this.waiting.onWaiting(`The replica of ${name} is repaired.`);
    }
    this.#rebuilding.clear();
  }

  report(): readonly StoreReport[] {
    const irreparable = [...this.#irreparable].filter((name) => this.isIrreparable(name));
    const damaged = [...this.#pending, ...this.#rebuilding, ...irreparable].map(storeOf);
    return (['log', 'documents', 'snapshots', 'configuration'] as const).map((store) => ({
      store,
      isDamaged: damaged.includes(store),
      repairedAtMs: this.#repairedAtMs.get(store),
    }));
  }

  async #resolve(name: string): Promise<void> {
    await rm(markerOf(this.directory, name, 'pending'), { force: true });
    this.#pending.delete(name);
  }

  async #marked(state: 'pending' | 'irreparable'): Promise<readonly string[]> {
    const markers = (await namesIn(this.directory, FOLDER)).filter((file) => file.endsWith(`.${state}`));
    return markers.map((file) => basename(file, `.${state}`));
  }
}

function storeOf(name: string): StoreReport['store'] {
  const kind = /_([a-z]+)_\d+$/.exec(name)?.[1];
  if (kind === 'log' || kind === 'documents') return kind;
  return kind === 'snapshot' ? 'snapshots' : 'configuration';
}
