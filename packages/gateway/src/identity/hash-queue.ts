/**
 * Limits how many password hashes run at once. Client addresses are served round-robin, so that a flood from one barely delays
 * the others.
 */
import { GrpcError, StatusCode } from '../grpc/status.js';
import { MAX_RUNNING_PASSWORD_HASHES, MAX_WAITING_PASSWORD_HASHES } from '../limits.js';

export class HashQueue {
  /** The waiting hashes of each address, with the addresses in round-robin order. No list is empty. */
  readonly #waitingByAddress = new Map<string, (() => void)[]>();
  #waiting = 0;
  #inFlight = 0;

  /** Runs a hash when it is the address's turn. Rejects with RESOURCE_EXHAUSTED if too many hashes are waiting. */
  async run<Result>(address: string, hash: () => Promise<Result>): Promise<Result> {
    if (this.#inFlight < MAX_RUNNING_PASSWORD_HASHES) this.#inFlight += 1;
    else await this.#turnOf(address);
    try {
      return await hash();
    } finally {
      this.#startNext();
    }
  }

  #turnOf(address: string): Promise<void> {
    if (this.#waiting >= MAX_WAITING_PASSWORD_HASHES) {
      const message = 'Too many passwords are being checked at the same time. Please try again later.';
      throw new GrpcError(StatusCode.RESOURCE_EXHAUSTED, message);
    }
    this.#waiting += 1;
    return new Promise((start) => {
      this.#waitingByAddress.set(address, [...(this.#waitingByAddress.get(address) ?? []), start]);
    });
  }

  #startNext(): void {
    const [next] = this.#waitingByAddress;
    if (next === undefined) {
      this.#inFlight -= 1;
      return;
    }
    const [address, [start, ...others]] = next;
    this.#waitingByAddress.delete(address);
    if (others.length > 0) this.#waitingByAddress.set(address, others);
    this.#waiting -= 1;
    start?.();
  }
}
