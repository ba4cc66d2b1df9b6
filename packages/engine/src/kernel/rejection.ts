/** Why a command is rejected, as a value that a lookup or a rule can return. */
import type { RejectionType } from '@grevy/protocol';

export class Rejection {
  /** A private member keeps the compiler from taking an object of the same shape for a rejection, which `instanceof` would miss. */
  readonly #reason: string;

  constructor(
    readonly type: RejectionType,
    reason: string,
  ) {
    this.#reason = reason;
  }

  get reason(): string {
    return this.#reason;
  }
}

export function notFound(reason: string): Rejection {
  return new Rejection('NOT_FOUND', reason);
}
