/**
 * Remembers the log positions that each client's commands have reached, so that its next read sees their effects. Clients use
 * several connections, so they are identified by address. Clients that share an address merely wait a little longer.
 */
import { BoundedMap } from '@grevy/runtime';
import { MAX_FOLLOWED_CLIENTS } from '../limits.js';
import { Positions } from '../positions.js';

export class RecentCommands {
  /** The positions by client address, ordered by the time of each client's last command. */
  readonly #byAddress = new BoundedMap<string, Positions>(MAX_FOLLOWED_CLIENTS);
  #newest: string | undefined;

  of(address: string): Positions {
    return this.#byAddress.get(address) ?? new Positions();
  }

  add(address: string, reached: Positions): void {
    const positions = this.of(address);
    positions.include(reached);
    if (address === this.#newest) return;
    this.#newest = address;
    this.#byAddress.set(address, positions);
  }
}
