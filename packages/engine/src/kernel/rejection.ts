/** Why a command is rejected, as a value that a lookup or a rule can return. */
import type { RejectionType } from '@grevy/protocol';

export class Rejection {
  /**
   * This private field makes the type nominal, so that the compiler refuses a look-alike object, which `instanceof` would miss.
   */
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
