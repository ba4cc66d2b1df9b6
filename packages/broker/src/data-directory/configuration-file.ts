/** The cluster's configuration in a file: the store of a single broker, and the last known version of any other. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { systemErrorCode } from '@grevy/log';
import { messageOf } from '@grevy/protocol/message-of';
import {
  decodeConfiguration,
  encodeConfiguration,
  type ClusterConfiguration,
  type ConfigurationStore,
} from '@grevy/scaling';
import { writeFileAtomically } from './atomic-file.js';
import { DataDirectoryError } from './data-directory-error.js';
import { failsChecksum, withChecksum } from './json-checksum.js';

const FILE = 'cluster-configuration.json';

export class ConfigurationFile implements ConfigurationStore {
  readonly #listeners = new Set<() => void>();
  #current: ClusterConfiguration;
  #writing: Promise<unknown> = Promise.resolve();

  /** Undefined until one has been written. @throws {DataDirectoryError} CORRUPT */
  static async stored(directory: string): Promise<ClusterConfiguration | undefined> {
    const path = join(directory, FILE);
    try {
      const text = await readFile(path, 'utf8');
      const configuration = decodeConfiguration(text);
      if (failsChecksum(JSON.parse(text))) throw new Error('it is damaged');
      return configuration;
    } catch (error) {
      // If the directory is a file, opening the data directory says so.
      if (['ENOENT', 'ENOTDIR'].includes(systemErrorCode(error) ?? '')) return undefined;
      const reason = messageOf(error);
      throw new DataDirectoryError(
        'CORRUPT',
        `The cluster configuration ${path} cannot be read: ${reason}. Replace a damaged file with that of another broker, or restore a backup.`,
      );
    }
  }

  /**
   * @param directory undefined keeps it in memory
   * @param initial counts until one is written
   * @throws {DataDirectoryError} CORRUPT
   */
  static async open(
    directory: string | undefined,
    initial: ClusterConfiguration,
  ): Promise<ConfigurationFile> {
    const stored = directory === undefined ? undefined : await ConfigurationFile.stored(directory);
    return new ConfigurationFile(directory, stored ?? initial);
  }

  static remove(directory: string): Promise<void> {
    return rm(join(directory, FILE), { force: true });
  }

  private constructor(
    private readonly directory: string | undefined,
    current: ClusterConfiguration,
  ) {
    this.#current = current;
  }

  get current(): ClusterConfiguration {
    return this.#current;
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async read(): Promise<ClusterConfiguration> {
    await this.#writing;
    return this.#current;
  }

  write(next: ClusterConfiguration): Promise<boolean> {
    return this.#replaceIf(next, () => next.version === this.#current.version + 1);
  }

  /** Keeps a version that is stored elsewhere, unless a newer one is known. */
  async follow(seen: ClusterConfiguration): Promise<void> {
    await this.#replaceIf(seen, () => seen.version > this.#current.version);
  }

  /** Only before anybody follows it: what was known may be of another cluster, or a guess from the settings. */
  async replace(actual: ClusterConfiguration): Promise<void> {
    await this.#replaceIf(actual, () => true);
  }

  #replaceIf(next: ClusterConfiguration, isAllowed: () => boolean): Promise<boolean> {
    const replaced = this.#writing.then(async () => {
      if (!isAllowed()) return false;
      if (this.directory !== undefined) {
        const content = withChecksum(JSON.parse(encodeConfiguration(next)) as object);
        await writeFileAtomically(join(this.directory, FILE), `${JSON.stringify(content)}\n`);
      }
      this.#current = next;
      for (const listener of this.#listeners) listener();
      return true;
    });
    this.#writing = replaced.catch(() => undefined);
    return replaced;
  }
}
