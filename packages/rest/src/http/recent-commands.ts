/**
 * How far the commands of each client have come, so that its next read sees what they did. Clients spread their requests
 * over several connections, so the address stands for the client. Whoever shares it waits a moment longer, no more.
 */
import { MAX_FOLLOWED_CLIENTS } from '../limits.js';
import { Positions } from '../positions.js';

export class RecentCommands {
  /** In the order of the last command. */
  readonly #byAddress = new Map<string, Positions>();
  #newest: string | undefined;

  of(address: string): Positions {
    return this.#byAddress.get(address) ?? new Positions();
  }

  add(address: string, reached: Positions): void {
    const positions = this.of(address);
    positions.include(reached);
    if (address === this.#newest) return;
    this.#newest = address;
    this.#byAddress.delete(address);
    this.#byAddress.set(address, positions);
    const [oldest] = this.#byAddress.keys();
    if (oldest !== undefined && this.#byAddress.size > MAX_FOLLOWED_CLIENTS) this.#byAddress.delete(oldest);
  }
}
