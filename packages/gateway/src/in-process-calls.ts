/**
 * The gateway's calls for clients in the same process. They are authenticated, counted and refused like gRPC calls, but their
 * messages are not serialized.
 */
import type { GatewayCalls, LocalCall, LocalStream } from '@grevy/protocol';
import { markAcceptsIdempotencyKeys } from '@grevy/protocol/idempotency-header';
import { withTimeout } from '@grevy/runtime';
import { handleStreaming, handleUnary } from './audit/audited-rpcs.js';
import type { Caller } from './caller.js';
import { callerOf, grpcErrorOf, type GatewayServices } from './gateway-service.js';
import { GATEWAY_SERVICE } from './grpc/contract.js';
import type { ServerStreamingCalls, UnaryCalls } from './grpc/messages.js';
import { ObservedCalls } from './grpc/observed-method.js';
import { GrpcError, StatusCode } from './grpc/status.js';
import type { MethodHandler, ResponseStream } from './grpc/transport.js';
import { handleRestCall, isRestCall, type RestCallSources } from './rest-calls.js';
import { isStreaming, isUnary, STREAMING_RPCS, UNARY_RPCS } from './rpc/rpc-tables.js';
import { StreamResponses } from './rpc/stream-responses.js';

export class InProcessCalls implements GatewayCalls {
  readonly #observed = new Map<string, ObservedCalls>();
  #openCalls = 0;
  #onIdle: (() => void) | undefined;

  constructor(
    private readonly services: GatewayServices,
    private readonly sources: RestCallSources,
  ) {}

  async unary(name: string, request: object, call: LocalCall): Promise<object> {
    const { services, sources } = this;
    if (isRestCall(name))
      return this.#withoutRpc(name, () => handleRestCall(name, request, { call, services, sources }));
    if (!isUnary(name)) throw unknownCall(name);
    this.#openCalls += 1;
    const calls = this.#observedCalls(name, 'unary');
    let begunMs: number | undefined;
    try {
      const found = callerOf(UNARY_RPCS[name], call, this.services);
      const caller = found instanceof Promise ? await found : found;
      begunMs = calls.begun();
      const response = await this.#handle(name, request, caller);
      calls.answered(begunMs);
      if (name === 'Topology') markAcceptsIdempotencyKeys(response);
      return response;
    } catch (error) {
      if (begunMs !== undefined) calls.failed(begunMs, error);
      throw grpcErrorOf(error, name, this.services.logger);
    } finally {
      this.#callEnded();
    }
  }

  stream(name: string, request: object, stream: LocalStream): void {
    if (isStreaming(name))
      void this.#serve(name, request as ServerStreamingCalls[typeof name]['request'], stream);
    else stream.fail(unknownCall(name));
  }

  /** Resolves when all unary calls have been answered, or after `graceMs`. */
  async idle(graceMs: number): Promise<void> {
    if (this.#openCalls === 0) return;
    const idle = new Promise<void>((resolve) => (this.#onIdle = resolve));
    await withTimeout(idle, this.services.runtime, graceMs);
  }

  /** Runs a call that exists only in the REST API and has no RPC. */
  async #withoutRpc(name: string, handle: () => Promise<object>): Promise<object> {
    this.#openCalls += 1;
    try {
      return await handle();
    } catch (error) {
      throw grpcErrorOf(error, name, this.services.logger);
    } finally {
      this.#callEnded();
    }
  }

  #callEnded(): void {
    this.#openCalls -= 1;
    if (this.#openCalls === 0) this.#onIdle?.();
  }

  #handle<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
    caller: Caller,
  ): Promise<UnaryCalls[N]['response']> {
    return handleUnary<N>(UNARY_RPCS[name], request, caller, this.services);
  }

  async #serve<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
    stream: LocalStream,
  ): Promise<void> {
    let responses: ResponseStream<object> = new LocalResponses(stream);
    try {
      const found = callerOf(STREAMING_RPCS[name], stream, this.services);
      const caller = found instanceof Promise ? await found : found;
      responses = this.#observedCalls(name, 'server-streaming').streaming(responses);
      const answers = new StreamResponses<ServerStreamingCalls[N]['response'], object>(
        responses,
        (response) => response,
      );
      handleStreaming<N>(STREAMING_RPCS[name], request, answers, caller, this.services);
    } catch (error) {
      responses.fail(grpcErrorOf(error, name, this.services.logger));
    }
  }

  #observedCalls(name: string, kind: MethodHandler['kind']): ObservedCalls {
    let calls = this.#observed.get(name);
    if (calls === undefined) {
      const { observer, runtime } = this.services;
      calls = new ObservedCalls({ kind, path: `/${GATEWAY_SERVICE}/${name}` }, observer, runtime);
      this.#observed.set(name, calls);
    }
    return calls;
  }
}

class LocalResponses implements ResponseStream<object> {
  constructor(private readonly stream: LocalStream) {}

  get cancelled(): boolean {
    return this.stream.cancelled;
  }

  /**
   * Messages within one process are not serialized, so they have no size. This reports infinity while the client accepts no more
   * messages, and 0 otherwise.
   */
  get unreadBytes(): number {
    return this.stream.isFull ? Number.POSITIVE_INFINITY : 0;
  }

  header(name: string): string | undefined {
    return this.stream.header(name);
  }

  onCancelled(listener: () => void): void {
    this.stream.onCancelled(listener);
  }

  send(answer: object): void {
    this.stream.send(answer);
  }

  /** Sends a message. Within one process it always arrives, unless the call is cancelled. */
  deliver(answer: object): Promise<boolean> {
    this.stream.send(answer);
    return Promise.resolve(!this.stream.cancelled);
  }

  end(): void {
    this.stream.end();
  }

  fail(error: GrpcError): void {
    this.stream.fail(error);
  }
}

function unknownCall(name: string): GrpcError {
  return new GrpcError(StatusCode.UNIMPLEMENTED, `The gateway has no call ${name}`);
}
