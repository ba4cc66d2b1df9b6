/** Logs why tokens are rejected, which their senders are not told. The token itself never reaches the log. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_LOGGED_CLAIM_LENGTH } from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';

export class WrongClaimError extends Error {
  /** @param claim the name of the claim, which must come from the server's code or settings, never from the token */
  constructor(
    readonly claim: string,
    expected: string,
    actual: unknown,
    advice?: string,
  ) {
    const shown = actual === undefined ? 'missing' : JSON.stringify(actual).slice(0, MAX_LOGGED_CLAIM_LENGTH);
    super(
      `Expected '${claim}' to be ${expected}, but it is ${shown}${advice === undefined ? '' : `. ${advice}`}`,
    );
  }
}

export class RejectedTokens {
  /**
   * One rate-limited log for each claim that can be wrong. Thus a flood of expired tokens does not suppress the warning about a
   * token with a wrong issuer.
   */
  readonly #logs = new Map<string | undefined, RefusalLog>();

  constructor(
    private readonly logger: Logger,
    private readonly runtime: Runtime,
  ) {}

  report(error: unknown): void {
    const claim = error instanceof WrongClaimError ? error.claim : undefined;
    const log =
      this.#logs.get(claim) ?? new RefusalLog(this.logger, 'A bearer token was refused', this.runtime);
    this.#logs.set(claim, log);
    log.refused({ cause: messageOf(error) });
  }
}
