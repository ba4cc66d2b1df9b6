/**
 * Manages the requests that wait for an instance's next step or for a reply, over REST and in-process: it limits their number, and ends them
 * early when necessary.
 */
import type { NextStepRequest } from '@grevy/api';
import { type Access, ownerOf, type Runtime } from '@grevy/protocol';
import { onAccessEnd } from './auth/open-calls.js';
import type { Caller } from './caller.js';
import { invalidArgument, noReadModel, shuttingDown } from './errors.js';
import { GrpcError, StatusCode } from './grpc/status.js';
import { jsonWithVariables, type NamedValues } from './json-with-variables.js';
import { MAX_OPEN_STEP_WAITS, MAX_STEP_WAIT_MS } from './limits.js';

export interface FoundStep {
  /** The response without its variables. */
  readonly step: object;
  readonly variables: NamedValues;
}

/**
 * Waits for the next step of a process instance. The gateway stores no instances, so the server supplies this function. It
 * rejects with a `GrpcError` or with the abort signal's reason.
 */
export type AwaitStep = (request: NextStepRequest, access: Access, signal: AbortSignal) => Promise<FoundStep>;

export class StepWaits {
  /** For each user or client, the open requests that wait for a process instance's next step. The oldest request is first. */
  readonly #open = new Map<string, Set<AbortController>>();
  #count = 0;
  #isClosed = false;

  constructor(
    private readonly awaitStep: AwaitStep | undefined,
    private readonly runtime: Runtime,
  ) {}

  /** Waits for an instance's next step, and returns the response as JSON text, so that numbers in variables stay exact. */
  async serve(
    request: NextStepRequest,
    caller: Caller,
    onGone: (listener: () => void) => void,
  ): Promise<string> {
    const { awaitStep } = this;
    if (awaitStep === undefined) throw noReadModel();
    const { step, variables } = await this.hold(request, caller, onGone, (signal) =>
      awaitStep(request, caller.access, signal),
    );
    return jsonWithVariables(step, variables);
  }

  /** Counts a request as waiting while `run` lasts. The signal is aborted if the request has to end early. */
  async hold<Result>(
    { requestTimeout }: { readonly requestTimeout: number },
    caller: Caller,
    onGone: (listener: () => void) => void,
    run: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    if (this.#isClosed) throw shuttingDown();
    if (requestTimeout > MAX_STEP_WAIT_MS)
      throw invalidArgument(
        `The value for requestTimeout is '${requestTimeout}' but must be at most ${MAX_STEP_WAIT_MS}.`,
      );
    const [, owner] = ownerOf(caller.access);
    if (this.#count >= MAX_OPEN_STEP_WAITS) this.#evictFor(owner);
    const wait = new AbortController();
    const leave = () => wait.abort(new GrpcError(StatusCode.CANCELLED, 'The client has gone.'));
    if (caller.gone) leave();
    else onGone(leave);
    const stopWatching = onAccessEnd(caller, this.runtime, (reason) => wait.abort(reason));
    this.#open.set(owner, (this.#open.get(owner) ?? new Set<AbortController>()).add(wait));
    this.#count += 1;
    try {
      const result = await run(wait.signal);
      wait.signal.throwIfAborted();
      return result;
    } finally {
      this.#remove(owner, wait);
      stopWatching();
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const waits of this.#open.values()) for (const wait of waits) wait.abort(shuttingDown());
  }

  /**
   * Makes room for a new waiting request when the gateway has reached its limit of such requests. It aborts the oldest request of
   * the caller that has the most. Below the limit, a single caller may have any number.
   * @throws GrpcError (RESOURCE_EXHAUSTED) if the new caller already has its fair share
   */
  #evictFor(newcomer: string): void {
    const message = `This gateway has ${MAX_OPEN_STEP_WAITS} open waits (MAX_OPEN_STEP_WAITS). Please try again later, or at another gateway.`;
    const exhausted = new GrpcError(StatusCode.RESOURCE_EXHAUSTED, message);
    const [owner, waits] = [...this.#open].reduce((most, each) =>
      each[1].size > most[1].size ? each : most,
    );
    const [oldest] = waits;
    if (oldest === undefined || waits.size <= (this.#open.get(newcomer)?.size ?? 0) + 1) throw exhausted;
    this.#remove(owner, oldest);
    oldest.abort(exhausted);
  }

  #remove(owner: string, wait: AbortController): void {
    const waits = this.#open.get(owner);
    if (waits?.delete(wait) === true) this.#count -= 1;
    if (waits?.size === 0) this.#open.delete(owner);
  }
}
