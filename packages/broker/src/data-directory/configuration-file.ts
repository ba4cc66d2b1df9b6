/**
 * Stores the cluster configuration in a file. For a single broker, the file is authoritative; for a broker of a cluster, it has
 * the last known version.
 */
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

  /**
   * Reads the stored configuration, or returns undefined if none has been written.
   * @throws {DataDirectoryError} CORRUPT
   */
  static async stored(directory: string): Promise<ClusterConfiguration | undefined> {
    const path = join(directory, FILE);
    try {
      const text = await readFile(path, 'utf8');
      const configuration = decodeConfiguration(text);
      if (failsChecksum(JSON.parse(text))) throw new Error('it is damaged');
      return configuration;
    } catch (error) {
      // ENOTDIR means that the data directory is a file, which is reported when the directory is opened.
      if (['ENOENT', 'ENOTDIR'].includes(systemErrorCode(error) ?? '')) return undefined;
      const reason = messageOf(error);
      throw new DataDirectoryError(
        'CORRUPT',
        `The cluster configuration ${path} cannot be read: ${reason}. Replace a damaged file with that of another broker, or restore a backup.`,
      );
    }
  }

  /**
   * Opens the configuration file in a directory.
   * @param directory if undefined, the configuration is kept in memory
   * @param initial the configuration that applies until one is written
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

  /** Stores a local copy of the cluster's configuration, unless a newer version is already known. */
  async follow(seen: ClusterConfiguration): Promise<void> {
    await this.#replaceIf(seen, () => seen.version > this.#current.version);
  }

  /**
   * Overwrites the stored configuration without comparing versions. This is for a stored configuration that belongs to another
   * cluster or was only derived from the settings, so that its version means nothing. Call this before any listener is
   * registered.
   */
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
