/** The client requests that still wait for a response, by their request ID in the engine. */
import { PassingValues, type CommandOutcome } from '@grevy/protocol';
import type { EngineResponse, RequestId } from '@grevy/engine';

export type Respond = (outcome: CommandOutcome) => void;

export class WaitingRequests {
  readonly #waiting = new PassingValues<Respond>();

  add(id: RequestId, respond: Respond): void {
    this.#waiting.add(id, respond);
  }

  /** Drops the response to a request whose client has given up. */
  forget(id: RequestId): void {
    this.#waiting.take(id);
  }

  /**
   * Sends the engine's response to the waiting request.
   * @param position the position of the last record that became durable together with the command's records
   */
  answer(response: EngineResponse, position: number): void {
    this.settle(response.requestId, outcomeOf(response, position));
  }

  settle(id: RequestId, outcome: CommandOutcome): void {
    this.#waiting.take(id)?.(outcome);
  }

  /** Fails all waiting requests, because the partition has ended. */
  failAll(outcomeOf: (id: RequestId) => CommandOutcome): void {
    for (const id of this.#waiting.ids()) this.#waiting.take(id)?.(outcomeOf(id));
  }
}

export function outcomeOf(response: EngineResponse, position: number): CommandOutcome {
  if (response.kind === 'accepted') return { kind: 'accepted', record: response.record, position };
  const { rejectionType, reason, intent } = response;
  return { kind: 'rejected', rejectionType, reason, intent };
}
