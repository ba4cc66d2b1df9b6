/** The storage of the configuration: a file on a single broker, or a stream in a cluster. */
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';

/** A broker's read-only view of the configuration. */
export interface ConfigurationSource {
  /** The newest version that this broker knows. It never reverts to an older version. */
  readonly current: ClusterConfiguration;
  /**
   * Calls the listener after `current` has changed. Versions may be skipped.
   * @returns a function that unsubscribes
   */
  onChange(listener: () => void): () => void;
}

export interface ConfigurationStore extends ConfigurationSource {
  /** The newest version that anybody has stored. @throws when the store cannot be reached */
  read(): Promise<ClusterConfiguration>;
  /**
   * Stores `next` with compare-and-set, that is, only if the stored version directly precedes it.
   * @returns whether it was stored
   * @throws when the outcome is unknown
   */
  write(next: ClusterConfiguration): Promise<boolean>;
}
