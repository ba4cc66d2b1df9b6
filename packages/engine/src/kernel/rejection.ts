/** Why a command is rejected, as a value that a lookup or a rule can return. */
import type { RejectionType } from '@grevy/protocol';

export class Rejection {
  /** Keeps the compiler from taking an object of the same shape for a rejection, which `instanceof` would miss. */
  declare private readonly brand: never;

  constructor(
    readonly type: RejectionType,
    readonly reason: string,
  ) {}
}

export function notFound(reason: string): Rejection {
  return new Rejection('NOT_FOUND', reason);
}
