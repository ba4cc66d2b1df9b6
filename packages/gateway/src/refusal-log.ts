/** A rate-limited warning about refusals, so that a flood of bad input cannot fill the log. */
import type { Runtime } from '@grevy/protocol';
import { LogWindow } from '@grevy/runtime/log-rate';
import { REFUSAL_LOG_INTERVAL_MS } from './limits.js';
import type { Logger } from './logger.js';

export class RefusalLog {
  readonly #window = new LogWindow(1, REFUSAL_LOG_INTERVAL_MS);

  constructor(
    private readonly logger: Logger,
    private readonly message: string,
    private readonly runtime: Runtime,
  ) {}

  refused(fields: object): void {
    if (!this.#window.admits(this.runtime.monotonicMs())) return;
    this.logger.warn({ ...fields, othersSinceLastLine: this.#window.takeOmitted() }, this.message);
  }
}
