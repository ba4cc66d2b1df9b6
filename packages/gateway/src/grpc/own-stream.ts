/** Adapts the streams and connections of `@grevy/http2` to the interfaces that gRPC calls use. */
import type { Socket } from 'node:net';
import type { ServerConnection, ServerStream } from '@grevy/http2';
import { OWN_CALL_OVERHEAD_BYTES } from '../limits.js';
import {
  type CallConnection,
  type CallListener,
  type CallStream,
  type Fields,
  UNLIMITED_WINDOW_BYTES,
} from './call-stream.js';
import { headerMemoryBytes } from './request-headers.js';

export class OwnConnection implements CallConnection {
  readonly peer: string | undefined;

  constructor(
    private readonly socket: Socket,
    private readonly connection: ServerConnection,
  ) {
    this.peer = socket.remoteAddress;
  }

  get isOver(): boolean {
    return this.socket.destroyed;
  }

  get hasFlowControl(): boolean {
    return this.connection.peerWindowBytes < UNLIMITED_WINDOW_BYTES;
  }

  ping(onAnswer: (isAnswered: boolean) => void): void {
    this.connection.ping(
      () => onAnswer(true),
      () => onAnswer(false),
    );
  }

  leave(code: number, reason = ''): void {
    this.connection.leave(code, reason);
  }
}

export class OwnStream implements CallStream {
  constructor(
    private readonly stream: ServerStream,
    readonly connection: CallConnection,
  ) {}

  get isWritable(): boolean {
    return !this.stream.isOver && this.stream.ending === 'open';
  }

  get headersSent(): boolean {
    return this.stream.headersSent;
  }

  get memoryBytes(): number {
    return OWN_CALL_OVERHEAD_BYTES + headerMemoryBytes(this.stream.requestHeaderBytes);
  }

  listen(listener: CallListener): void {
    this.stream.receiver = listener;
  }

  pause(onGrowth: (bytes: number) => void): void {
    this.stream.pause(onGrowth);
  }

  resume(): void {
    this.stream.resume();
  }

  respond(headers: Fields): void {
    this.stream.respond(headers);
  }

  write(bytes: Buffer, left: (isTaken: boolean) => void): void {
    this.stream.write(bytes, left);
  }

  end(trailers: Fields): void {
    this.stream.finish(trailers);
  }

  endAtOnce(headers: Fields): void {
    this.stream.finish(headers);
  }

  reset(code: number): void {
    this.stream.reset(code);
  }
}
