/** Requests that a bus passes on to partitions or other buses, whose own ids may be equal. */
import type { ValueType } from '../value-types.js';
import type { CommandRequest, CommandTarget, Respond } from './bus.js';
import { nextId } from './ids.js';
import { PassingValues } from './passing-values.js';

export class PassedRequests {
  /** How each open request is forgotten, by its id here. */
  readonly #forgetting = new PassingValues<() => void>();
  #lastId = 0;

  /** The id of the request here; undefined when it was refused and has been answered. */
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
