/** Client requests whose answer is still to come, by the id under which the engine knows them. */
import { PassingValues, type CommandOutcome } from '@grevy/protocol';
import type { EngineResponse, RequestId } from '@grevy/engine';

export type Respond = (outcome: CommandOutcome) => void;

export class WaitingRequests {
  readonly #waiting = new PassingValues<Respond>();

  add(id: RequestId, respond: Respond): void {
    this.#waiting.add(id, respond);
  }

  /** The client has given up; its answer will be dropped. */
  forget(id: RequestId): void {
    this.#waiting.take(id);
  }

  /** `position`: of the last record that is durable together with the command's. */
  answer(response: EngineResponse, position: number): void {
    this.settle(response.requestId, outcomeOf(response, position));
  }

  settle(id: RequestId, outcome: CommandOutcome): void {
    this.#waiting.take(id)?.(outcome);
  }

  /** Answers everybody: the partition can do nothing more for them. */
  failAll(outcomeOf: (id: RequestId) => CommandOutcome): void {
    for (const id of this.#waiting.ids()) this.#waiting.take(id)?.(outcomeOf(id));
  }
}

export function outcomeOf(response: EngineResponse, position: number): CommandOutcome {
  if (response.kind === 'accepted') return { kind: 'accepted', record: response.record, position };
  const { rejectionType, reason, intent } = response;
  return { kind: 'rejected', rejectionType, reason, intent };
}
