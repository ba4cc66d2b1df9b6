/** The stream that stores a cluster's configuration. Requests take time, some fail, and brokers hear of new versions late. */
import { KnownConfiguration, type ClusterConfiguration, type ConfigurationStore } from '@grevy/scaling';
import type { SimulatedProcess } from '../simulated-process.js';

const LONGEST_REQUEST_MS = 20;
const LATEST_NOTIFICATION_MS = 300;
const FAILED_REQUESTS = 0.02;

export class SimulatedConfiguration {
  /** For each node ID, the configuration version that the broker has on its disk, and the broker's current process. */
  readonly #brokers = new Map<number, { known: KnownConfiguration; process: SimulatedProcess }>();
  readonly #stored: KnownConfiguration;

  constructor(private readonly first: ClusterConfiguration) {
    this.#stored = new KnownConfiguration(first);
  }

  get newest(): ClusterConfiguration {
    return this.#stored.current;
  }

  /** Registers a listener that is called with each version at the moment when it is stored. */
  onStored(listener: (configuration: ClusterConfiguration) => void): void {
    this.#stored.onChange(() => listener(this.newest));
  }

  knownTo(nodeId: number): ClusterConfiguration {
    return this.#brokers.get(nodeId)?.known.current ?? this.first;
  }

  /** Returns a broker's connection to the store. It starts with the version that this broker knew last. */
  connect(nodeId: number, process: SimulatedProcess): ConfigurationStore {
    const known = new KnownConfiguration(this.knownTo(nodeId));
    this.#brokers.set(nodeId, { known, process });
    if (known.current !== this.newest) this.#notify(known, process);
    const travel = async () => {
      await process.sleep(process.random() * LONGEST_REQUEST_MS);
      if (process.random() < FAILED_REQUESTS) throw new Error('The request has timed out.');
    };
    const request = async <T>(execute: () => T): Promise<T> => {
      await travel();
      const result = execute();
      const { newest } = this;
      await travel();
      known.update(newest);
      return result;
    };
    return {
      get current() {
        return known.current;
      },
      onChange: (listener) => known.onChange(listener),
      read: () => request(() => this.newest),
      write: (next) => request(() => this.#compareAndSet(next)),
    };
  }

  #compareAndSet(next: ClusterConfiguration): boolean {
    if (next.version !== this.newest.version + 1) return false;
    this.#stored.update(next);
    for (const { known, process } of this.#brokers.values()) this.#notify(known, process);
    return true;
  }

  #notify(known: KnownConfiguration, process: SimulatedProcess): void {
    process.after(process.random() * LATEST_NOTIFICATION_MS, () => known.update(this.newest));
  }
}
