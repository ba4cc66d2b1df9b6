/**
 * Tracks the requests that a bus forwards to partitions or other buses. It assigns its own ids, because the ids of different
 * targets may collide.
 */
import type { ValueType } from '../value-types.js';
import type { CommandRequest, CommandTarget, Respond } from './bus.js';
import { nextId } from './ids.js';
import { PassingValues } from './passing-values.js';

export class PassedRequests {
  /**
   * A function for each open request, by local request ID. The function tells the request's target that the response is no longer
   * wanted.
   */
  readonly #forgetting = new PassingValues<() => void>();
  #lastId = 0;

  /**
   * Forwards a request and returns its local id. Returns undefined if the request was refused and `respond` has already been
   * called.
   */
  pass<V extends ValueType>(
    target: CommandTarget,
    request: CommandRequest<V>,
    respond: Respond,
  ): number | undefined {
    const id = nextId(this.#lastId, this.#forgetting);
    const idThere = target.submit(request, (outcome) => {
      this.#forgetting.take(id);
      respond(outcome);
    });
    if (idThere === undefined) return undefined;
    this.#lastId = id;
    this.#forgetting.add(id, () => target.forget(idThere));
    return id;
  }

  forget(id: number): void {
    this.#forgetting.take(id)?.();
  }
}
