/**
 * The client side of an HTTP/2 connection, over an already connected socket.
 *
 * Invariant: requests beyond the server's limit of concurrent streams are queued, and start in order as other streams end.
 */
import type { Socket } from 'node:net';
import { ClientStream, type ResponseReceiver } from './client-stream.js';
import { broken, Connection } from './connection.js';
import { CLIENT_PREFACE, ConnectionError, ErrorCode, FrameType, Setting } from './frames.js';
import type { HeaderFields, HeaderList } from './hpack/header-list.js';
import {
  CONNECTION_WINDOW_BYTES,
  DEFAULT_WINDOW_BYTES,
  MAX_HEADER_LIST_BYTES,
  MAX_STREAMS,
  MAX_USELESS_FRAMES,
} from './limits.js';
import type { Stream } from './stream.js';

interface WaitingRequest {
  readonly stream: ClientStream;
  readonly headers: HeaderFields;
}

export class ClientConnection extends Connection<ClientStream> {
  /**
   * The receive window of each stream. It is small, so that the server soon stops sending on an unread stream and serves other
   * streams.
   */
  readonly receiveWindow = DEFAULT_WINDOW_BYTES;
  protected readonly mayPeerTakePushes = false;
  #waiting: WaitingRequest[] = [];
  #lastStreamId = -1;
  #maxStreams = Infinity;
  /**
   * The number of frames that may need a reply and that arrived while the socket was blocked, because the server was not reading.
   */
  #unsentReplies = 0;

  private constructor(
    socket: Socket,
    private onReady: (() => void) | undefined,
  ) {
    super(socket);
    this.writer.preface(CLIENT_PREFACE);
    this.writer.settings([
      [Setting.ENABLE_PUSH, 0],
      [Setting.MAX_HEADER_LIST_SIZE, MAX_HEADER_LIST_BYTES],
    ]);
    this.writer.windowUpdate(0, CONNECTION_WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
    this.out.flush();
    socket.on('close', () => this.#refuseWaiting());
  }

  /** Opens a connection. The promise resolves when the server's first SETTINGS frame has arrived. */
  static open(socket: Socket): Promise<ClientConnection> {
    return new Promise((resolve, reject) => {
      const closed = (): void =>
        reject(
          connection.failure ??
            socket.errored ??
            new Error('The connection was closed before it spoke HTTP/2'),
        );
      const connection: ClientConnection = new ClientConnection(socket, () => {
        socket.removeListener('close', closed);
        resolve(connection);
      });
      if (socket.destroyed) closed();
      else socket.once('close', closed);
    });
  }

  /**
   * Sends a whole request.
   * @throws Error if the connection accepts no more requests
   */
  request(headers: HeaderFields, body: Buffer, receiver: ResponseReceiver): ClientStream {
    if (!this.isOpen) throw new Error('The connection takes no more requests');
    const stream = new ClientStream(body, receiver, this);
    if (this.streams.size < this.#maxStreams) this.#begin({ stream, headers });
    else this.#waiting.push({ stream, headers });
    return stream;
  }

  #begin({ stream, headers }: WaitingRequest): void {
    this.#lastStreamId += 2;
    stream.id = this.#lastStreamId;
    stream.sendWindow = this.streamWindow;
    this.streams.set(stream.id, stream);
    if (stream.id >= 2 * MAX_STREAMS) this.close();
    const hasBody = stream.unsent.length > 0;
    this.writer.headers(stream.id, this.out.encoder.encode(headers), !hasBody);
    stream.refillWindow();
    if (hasBody) this.send(stream);
    else stream.isLocalEnded = true;
    this.out.flushLater();
  }

  #beginWaiting(): void {
    while (this.streams.size < this.#maxStreams) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      this.#begin(next);
    }
  }

  #refuseWaiting(): void {
    for (const { stream } of this.#waiting.splice(0)) {
      stream.end({ errorCode: ErrorCode.REFUSED_STREAM, isConnectionLost: false });
    }
  }

  protected override forget(stream: Stream): void {
    if (stream.id === 0) this.#waiting = this.#waiting.filter((waiting) => waiting.stream !== stream);
    else if (this.#waiting.length > 0) queueMicrotask(() => this.#beginWaiting());
    super.forget(stream);
  }

  protected override endIfIdle(): void {
    if (this.#waiting.length === 0) super.endIfIdle();
  }

  protected override useless(): void {
    super.useless();
    this.#unsentReplies = this.out.isBlocked ? this.#unsentReplies + 1 : 0;
    if (this.#unsentReplies <= MAX_USELESS_FRAMES) return;
    throw new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, 'It does not read what is sent to it');
  }

  protected get lastPeerStreamId(): number {
    return 0;
  }

  protected settingsArrived(maxStreams: number | undefined): void {
    if (maxStreams !== undefined) this.#maxStreams = maxStreams;
    this.onReady?.();
    this.onReady = undefined;
    this.#beginWaiting();
  }

  /** Returns the stream that a frame belongs to, or undefined if that stream has closed. */
  protected streamFor(type: number, streamId: number): ClientStream | undefined {
    const stream = this.streams.get(streamId);
    if (stream === undefined && (streamId % 2 === 0 || streamId > this.#lastStreamId)) {
      throw broken(`There is no stream ${streamId}`);
    }
    if (type === FrameType.DATA && stream?.takesData === false)
      throw broken('Data stands before header fields');
    return stream;
  }

  protected fieldsArrived(streamId: number, list: HeaderList, isEnd: boolean): void {
    const stream = this.streamFor(FrameType.HEADERS, streamId);
    if (stream === undefined) return;
    if (!stream.arrivedFields(list, isEnd)) throw broken('Header fields stand where none may');
    if (isEnd) this.remoteEnded(stream);
  }

  protected remoteEnded(stream: ClientStream): void {
    stream.isRemoteEnded = true;
    // If the server has responded before the whole request was sent, reset the stream instead of sending the rest.
    if (!stream.isLocalEnded) this.writer.reset(stream.id, ErrorCode.NO_ERROR);
    this.forget(stream);
    stream.end({ errorCode: ErrorCode.NO_ERROR, isConnectionLost: false });
  }

  /** Handles GOAWAY. The server has not processed the streams after `lastId`, so they end as refused. */
  protected left(lastId: number): void {
    for (const stream of this.streams.values()) {
      if (stream.id <= lastId) continue;
      this.forget(stream);
      stream.end({ errorCode: ErrorCode.REFUSED_STREAM, isConnectionLost: false });
    }
    this.#refuseWaiting();
  }
}
