/**
 * Removes the process definitions that were deleted while instances were running, once their last instance has ended (ADR 119).
 * The check runs only if the partition's state has changed.
 */
import { drainedDefinitions, type EngineState } from '@grevy/engine';
import type { CheckOutlet } from './check-outlet.js';
import { DRAINING_CHECK_MS } from '../limits.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

export class DrainingCheck {
  readonly #pause: Period;
  #hasStateChanged = true;

  constructor(
    private readonly state: EngineState,
    private readonly outlet: CheckOutlet,
    at: Moment,
  ) {
    this.#pause = new Period(DRAINING_CHECK_MS, at);
  }

  restMs(at: Moment): number {
    return this.#isNeeded ? this.#pause.restMs(at) : Infinity;
  }

  check(at: Moment): void {
    if (!this.#isNeeded || !this.#pause.isOver(at)) return;
    this.#hasStateChanged = false;
    const commands = drainedDefinitions(this.state);
    if (commands.length > 0) this.outlet.write(commands);
  }

  stateChanged(): void {
    this.#hasStateChanged = true;
  }

  get #isNeeded(): boolean {
    return this.#hasStateChanged && !this.state.drainingDefinitions.isEmpty;
  }
}
