/** Where the configuration is kept: in a file of a single broker, or in a stream of a cluster. */
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';

/** What a broker follows. */
export interface ConfigurationSource {
  /** The newest version that this broker knows; it never goes back. */
  readonly current: ClusterConfiguration;
  /** Calls after `current` has changed. Versions may be skipped. @returns a function that stops the calls */
  onChange(listener: () => void): () => void;
}

export interface ConfigurationStore extends ConfigurationSource {
  /** The newest version that anybody has stored. @throws when the store cannot be reached */
  read(): Promise<ClusterConfiguration>;
  /**
   * Compare-and-set: stores it only if the newest version is the one before it.
   * @returns whether it was stored
   * @throws when the outcome is unknown
   */
  write(next: ClusterConfiguration): Promise<boolean>;
}
