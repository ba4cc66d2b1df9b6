/** Wraps gRPC methods so that they report the start, the messages and the end of each call to an observer. */
import type { Runtime } from '@grevy/protocol';
import type { GatewayObserver, ObservedCall } from '../observer.js';
import { GrpcError, StatusCode } from './status.js';
import type { MethodHandler, ResponseStream, ServerStreamingMethod, UnaryMethod } from './transport.js';

export function observedMethod(
  method: MethodHandler,
  observer: GatewayObserver,
  runtime: Runtime,
): MethodHandler {
  const calls = new ObservedCalls(method, observer, runtime);
  if (method.kind === 'unary') {
    const handle: UnaryMethod['handle'] = async (request, call) => {
      const begunMs = calls.begun();
      try {
        const response = await method.handle(request, call);
        calls.answered(begunMs);
        return response;
      } catch (error) {
        calls.failed(begunMs, error);
        throw error;
      }
    };
    return { ...method, handle };
  }
  const handle: ServerStreamingMethod['handle'] = (request, stream) =>
    method.handle(request, calls.streaming(stream));
  return { ...method, handle };
}

/** Reports the calls of one method to the observer, if there is one. */
export class ObservedCalls {
  readonly #call: ObservedCall;

  constructor(
    { path, kind }: Pick<MethodHandler, 'path' | 'kind'>,
    private readonly observer: GatewayObserver | undefined,
    private readonly runtime: Runtime,
  ) {
    const [, service = '', method = ''] = path.split('/');
    this.#call = { service, method, type: kind === 'unary' ? 'UNARY' : 'SERVER_STREAMING' };
  }

  /** Reports the start of a unary call, and returns the start time to pass to `answered` or `failed`. */
  begun(): number {
    if (this.observer === undefined) return 0;
    this.observer.callStarted(this.#call);
    return this.runtime.monotonicMs();
  }

  answered(begunMs: number): void {
    this.observer?.messageSent(this.#call);
    this.observer?.callEnded(this.#call, StatusCode.OK, this.runtime.monotonicMs() - begunMs);
  }

  failed(begunMs: number, error: unknown): void {
    const code = error instanceof GrpcError ? error.code : StatusCode.INTERNAL;
    this.observer?.callEnded(this.#call, code, this.runtime.monotonicMs() - begunMs);
  }

  streaming<Message>(stream: ResponseStream<Message>): ResponseStream<Message> {
    const { observer, runtime } = this;
    const call = this.#call;
    return observer === undefined ? stream : new ObservedStream(stream, call, observer, runtime);
  }
}

class ObservedStream<Message> implements ResponseStream<Message> {
  readonly #startMs: number;
  #ended = false;

  constructor(
    private readonly stream: ResponseStream<Message>,
    private readonly call: ObservedCall,
    private readonly observer: GatewayObserver,
    private readonly runtime: Runtime,
  ) {
    this.#startMs = runtime.monotonicMs();
    observer.callStarted(call);
    stream.onCancelled(() => this.#ends(StatusCode.CANCELLED));
  }

  get cancelled(): boolean {
    return this.stream.cancelled;
  }

  get unreadBytes(): number {
    return this.stream.unreadBytes;
  }

  get isProxied(): boolean {
    return this.stream.isProxied === true;
  }

  header(name: string): string | undefined {
    return this.stream.header(name);
  }

  onCancelled(listener: () => void): void {
    this.stream.onCancelled(listener);
  }

  send(message: Message): void {
    this.observer.messageSent(this.call);
    this.stream.send(message);
  }

  deliver(message: Message): Promise<boolean> {
    this.observer.messageSent(this.call);
    return this.stream.deliver(message);
  }

  end(): void {
    this.#ends(StatusCode.OK);
    this.stream.end();
  }

  fail(error: GrpcError): void {
    this.#ends(error.code);
    this.stream.fail(error);
  }

  #ends(code: StatusCode): void {
    if (this.#ended) return;
    this.#ended = true;
    this.observer.callEnded(this.call, code, this.runtime.monotonicMs() - this.#startMs);
  }
}
