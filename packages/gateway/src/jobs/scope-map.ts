/**
 * A map whose keys are job polls. Polls that can get the same jobs share one entry. It can also list all values for a job type.
 */
import { type PollRequest, scopeIdOf } from './poll.js';

export class ScopeMap<Value> {
  readonly #byType = new Map<string, Map<string, Value>>();

  get isEmpty(): boolean {
    return this.#byType.size === 0;
  }

  get jobTypes(): Iterable<string> {
    return this.#byType.keys();
  }

  get(request: PollRequest): Value | undefined {
    return this.#byType.get(request.jobType)?.get(scopeIdOf(request));
  }

  set(request: PollRequest, value: Value): void {
    const ofType = this.#byType.get(request.jobType) ?? new Map<string, Value>();
    this.#byType.set(request.jobType, ofType.set(scopeIdOf(request), value));
  }

  delete(request: PollRequest): void {
    const ofType = this.#byType.get(request.jobType);
    ofType?.delete(scopeIdOf(request));
    if (ofType?.size === 0) this.#byType.delete(request.jobType);
  }

  ofType(jobType: string): Iterable<Value> {
    return this.#byType.get(jobType)?.values() ?? [];
  }

  *values(): Generator<Value> {
    for (const ofType of this.#byType.values()) yield* ofType.values();
  }
}
