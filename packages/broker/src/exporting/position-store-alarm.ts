/**
 * Logs when the positions of a partition's exporters cannot be stored, and when storing works again. A slow store fails and
 * recovers repeatedly, so a failure is logged at most once a minute, and a recovery only after a logged failure.
 */
import type { Runtime } from '@grevy/protocol';
import { LogWindow } from '@grevy/runtime/log-rate';
import type { BrokerLogger } from '../broker-logger.js';

export class PositionStoreAlarm {
  readonly #window = new LogWindow(1);
  #isFailing = false;
  #isLogged = false;
  #unloggedFailures = 0;

  constructor(
    private readonly partitionId: number,
    private readonly logger: BrokerLogger,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Logs the outcome of an attempt to store the positions, if a log line is due.
   * @param storeFailure why the attempt has failed; undefined if it has succeeded
   */
  report(storeFailure: string | undefined): void {
    const { partitionId, logger } = this;
    const hasRecovered = this.#isFailing && storeFailure === undefined;
    this.#isFailing = storeFailure !== undefined;
    if (hasRecovered) {
      if (this.#isLogged) logger.info({ partitionId }, 'The positions of the exporters are stored again');
      else this.#unloggedFailures += 1;
      this.#isLogged = false;
    }
    const hasNews = this.#isFailing ? !this.#isLogged : this.#unloggedFailures > 0;
    if (!hasNews || !this.#window.admits(this.runtime.monotonicMs())) return;
    const fields = { partitionId, storeFailure, othersSinceLastLine: this.#unloggedFailures };
    this.#unloggedFailures = 0;
    this.#isLogged = this.#isFailing;
    if (this.#isFailing) {
      logger.error(
        fields,
        'The positions of the exporters cannot be stored; until they can be, the log keeps everything and grows',
      );
    } else logger.warn(fields, 'Storing the positions of the exporters has failed again and has recovered');
  }
}
