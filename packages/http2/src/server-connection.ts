/** The server side of an HTTP/2 connection, over an already connected socket. */
import type { Socket } from 'node:net';
import { broken, Connection } from './connection.js';
import { CLIENT_PREFACE, ConnectionError, ErrorCode, FrameType, Setting, StreamError } from './frames.js';
import type { HeaderList } from './hpack/header-list.js';
import {
  CONNECTION_WINDOW_BYTES,
  DEFAULT_WINDOW_BYTES,
  MAX_HEADER_LIST_BYTES,
  MAX_UNSENT_BYTES,
  REQUEST_WINDOW_BYTES,
} from './limits.js';
import { ServerStream } from './server-stream.js';
import type { Stream } from './stream.js';

export interface ServerConnectionOptions {
  /** Streams that the client may have open at the same time. */
  readonly maxStreams: number;
  /** Largest header fields of a request, in bytes as HTTP/2 counts them. */
  readonly maxHeaderListBytes?: number;
  /** Is called when a request begins. The handler must set the stream's receiver synchronously. */
  readonly onStream: (stream: ServerStream) => void;
  /** Is called when the client has acknowledged the server's settings. */
  readonly onAgreed?: () => void;
  readonly onPing?: () => void;
  readonly onSettings?: () => void;
  /** Is called when the client has reset an open stream, or has caused the server to reset it. */
  readonly onReset?: () => void;
}

const PREFACE = Buffer.from(CLIENT_PREFACE, 'latin1');

export class ServerConnection extends Connection<ServerStream> {
  readonly receiveWindow = REQUEST_WINDOW_BYTES;
  protected readonly mayPeerTakePushes = true;
  #lastStreamId = 0;
  /** The part of the client's preface received so far, or undefined once the preface is complete. */
  #preface: Buffer | undefined = Buffer.alloc(0);

  constructor(
    socket: Socket,
    private readonly options: ServerConnectionOptions,
  ) {
    super(socket);
    this.writer.settings([
      [Setting.MAX_CONCURRENT_STREAMS, options.maxStreams],
      [Setting.INITIAL_WINDOW_SIZE, REQUEST_WINDOW_BYTES],
      [Setting.MAX_HEADER_LIST_SIZE, options.maxHeaderListBytes ?? MAX_HEADER_LIST_BYTES],
    ]);
    this.writer.windowUpdate(0, CONNECTION_WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
    this.out.flushLater();
  }

  /** The window that the client gives each new stream. */
  get peerWindowBytes(): number {
    return this.streamWindow;
  }

  /** Closes gracefully, but sends GOAWAY immediately, so that the client sends new requests elsewhere. */
  override close(): void {
    this.sayGoodbye(ErrorCode.NO_ERROR);
    super.close();
  }

  protected override read(chunk: Buffer): void {
    if (this.#preface === undefined) {
      super.read(chunk);
      if (this.socket.writableLength + this.writer.length <= MAX_UNSENT_BYTES) return;
      this.fail(new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, 'It does not read what is sent to it'));
      return;
    }
    const begun = Buffer.concat([this.#preface, chunk]);
    const length = Math.min(begun.length, PREFACE.length);
    if (!begun.subarray(0, length).equals(PREFACE.subarray(0, length))) {
      this.fail(new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'This is not HTTP/2'));
      return;
    }
    this.#preface = length < PREFACE.length ? begun : undefined;
    if (begun.length > PREFACE.length) super.read(begun.subarray(PREFACE.length));
  }

  protected fieldsArrived(streamId: number, list: HeaderList, isEnd: boolean): void {
    if (streamId > this.#lastStreamId) this.#begin(streamId, list, isEnd);
    else this.#trailers(this.streamFor(FrameType.HEADERS, streamId), list, isEnd);
  }

  #begin(streamId: number, list: HeaderList, isEnd: boolean): void {
    if (streamId % 2 === 0) throw broken('A client opens streams with odd numbers');
    this.#lastStreamId = streamId;
    if (!list.isRequest) throw new StreamError(ErrorCode.PROTOCOL_ERROR, 'This is no request');
    if (list.bytes > (this.options.maxHeaderListBytes ?? MAX_HEADER_LIST_BYTES)) {
      throw new StreamError(ErrorCode.ENHANCE_YOUR_CALM, 'The header fields are too large');
    }
    if (!this.isOpen || this.streams.size >= this.options.maxStreams) {
      throw new StreamError(ErrorCode.REFUSED_STREAM, 'There are too many streams');
    }
    const stream = new ServerStream(list.byName, list.bytes, this);
    stream.id = streamId;
    stream.sendWindow = this.streamWindow;
    stream.isRemoteEnded = isEnd;
    this.streams.set(streamId, stream);
    this.options.onStream(stream);
    if (isEnd && !stream.isOver) this.remoteEnded(stream);
  }

  #trailers(stream: ServerStream | undefined, list: HeaderList, isEnd: boolean): void {
    if (stream === undefined) return;
    if (!isEnd || !list.isTrailers) throw new StreamError(ErrorCode.PROTOCOL_ERROR, 'These are no trailers');
    this.remoteEnded(stream);
  }

  protected streamFor(type: number, streamId: number): ServerStream | undefined {
    const stream = this.streams.get(streamId);
    if (streamId > this.#lastStreamId || streamId % 2 === 0) throw broken(`There is no stream ${streamId}`);
    if (type !== FrameType.DATA && type !== FrameType.HEADERS) return stream;
    if (stream === undefined && this.wasLeft(streamId)) return undefined;
    if (stream === undefined && type === FrameType.HEADERS) {
      throw new ConnectionError(ErrorCode.STREAM_CLOSED, 'Header fields of a stream that is over');
    }
    if (stream?.isRemoteEnded !== false) {
      throw new StreamError(ErrorCode.STREAM_CLOSED, 'The stream has ended already');
    }
    return stream;
  }

  protected remoteEnded(stream: ServerStream): void {
    stream.isRemoteEnded = true;
    if (!stream.arrivedEnd()) {
      throw new StreamError(ErrorCode.PROTOCOL_ERROR, 'The request is not as long as it says');
    }
    if (!stream.isLocalEnded) return;
    this.forget(stream);
    stream.end({ errorCode: ErrorCode.NO_ERROR, isConnectionLost: false });
  }

  protected override localEnded(stream: Stream): void {
    // The response is complete, so an unfinished request is reset instead of being read to its end (RFC 9113, section 8.1).
    if (stream.isRemoteEnded) super.localEnded(stream);
    else this.reset(stream, ErrorCode.NO_ERROR);
  }

  protected left(): void {
    // A client's GOAWAY needs no action, because the open streams still get their responses.
  }

  protected get lastPeerStreamId(): number {
    return this.#lastStreamId;
  }

  protected settingsArrived(): void {
    this.options.onSettings?.();
  }

  protected override settingsAcknowledged(): void {
    this.options.onAgreed?.();
  }

  protected override pinged(): void {
    this.options.onPing?.();
  }

  protected override wasReset(): void {
    this.options.onReset?.();
  }
}
