/**
 * Encodes the responses of a server-streaming call for its transport. It is a class instead of closures to save memory, because
 * thousands of calls wait at once.
 */
import type { Peer } from '../caller.js';
import type { GrpcError } from '../grpc/status.js';
import type { ResponseStream } from '../grpc/transport.js';
import type { Deliveries } from './server-streaming-rpc.js';

export class StreamResponses<Response, Message = Uint8Array> implements Deliveries<Response> {
  constructor(
    private readonly stream: ResponseStream<Message>,
    private readonly encode: (response: Response) => Message,
    private readonly onEnd?: () => void,
  ) {}

  get peer(): Peer | undefined {
    return this.stream.peer;
  }

  get gone(): boolean {
    return this.stream.cancelled;
  }

  get unreadBytes(): number {
    return this.stream.unreadBytes;
  }

  get isProxied(): boolean {
    return this.stream.isProxied === true;
  }

  send(response: Response): void {
    this.stream.send(this.encode(response));
  }

  deliver(response: Response): Promise<boolean> {
    return this.stream.deliver(this.encode(response));
  }

  complete(): void {
    this.onEnd?.();
    this.stream.end();
  }

  fail(error: GrpcError): void {
    this.onEnd?.();
    this.stream.fail(error);
  }

  onGone(listener: () => void): void {
    this.stream.onCancelled(listener);
  }
}
