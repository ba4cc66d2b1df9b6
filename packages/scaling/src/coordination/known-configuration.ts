/** Keeps the newest configuration that a process or a thread has received. */
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';
import type { ConfigurationSource } from './configuration-store.js';

export class KnownConfiguration implements ConfigurationSource {
  readonly #listeners = new Set<() => void>();
  #current: ClusterConfiguration;

  constructor(first: ClusterConfiguration) {
    this.#current = first;
  }

  get current(): ClusterConfiguration {
    return this.#current;
  }

  /** Adopts the configuration and notifies the listeners, unless its version is not newer than the current one. */
  update(next: ClusterConfiguration): void {
    if (next.version <= this.#current.version) return;
    this.#current = next;
    for (const listener of this.#listeners) listener();
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
