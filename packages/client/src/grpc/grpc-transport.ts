/** Carries calls over gRPC (gRPC over HTTP/2). Calls that are made in one turn of the event loop leave in one write. */
import type { LookupFunction } from 'node:net';
import { ClientConnection } from '@grevy/http2';
import { GREVY_VERSION_TRAILER } from '@grevy/protocol/grevy-version';
import { MASKS_TRAILER } from '@grevy/protocol/masked-placeholder';
import { DOWN_BROKERS_TRAILER } from '@grevy/protocol/outage';
import {
  IDEMPOTENCY_TRAILER,
  markAcceptsIdempotencyKeys,
  markRepetition,
  REPETITION_TRAILER,
} from '@grevy/protocol/idempotency-header';
import { COPY_TRAILER, INSTALLATION_HEADER } from '@grevy/protocol/restored-copy';
import { warningsOfTrailers } from '@grevy/protocol/model-warnings';
import { WHOLE_DESCRIPTION_FIELD } from '@grevy/protocol/whole-description';
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';
import type { ClientSettings, Http2Implementation } from '../client-settings.js';
import { streamingCodec, unaryCodec, type CallCodec } from '../contract.js';
import { GatewayError } from '../gateway-error.js';
import type { Attempt, Transport } from '../transport.js';
import { AnswerQueue } from './answer-queue.js';
import { CallHeaders } from './call-headers.js';
import { dial, tlsOptions, type Destination } from './dialling.js';
import { GatewayConnection } from './gateway-connection.js';
import { GrpcCall, type GrpcRequest } from './grpc-call.js';
import type { Http2Framing, RequestHeaders, ResponseHeaders } from './http2-connection.js';
import { framed, MessageTooLargeError } from './message-frame.js';
import { platformHttp2 } from './platform-http2.js';

const FRAMINGS: Readonly<Record<Http2Implementation, Http2Framing>> = {
  own: (socket) => ClientConnection.open(socket),
  platform: platformHttp2,
};

/**
 * Matches the calls whose error messages are often too long for gRPC trailers. Only these calls send the request header that
 * enables long errors, because that header costs time in both client and server.
 */
const CALLS_WITH_LONG_ERRORS = /^(Deploy|Migrate|Modify|EvaluateDecision)/;

export interface GrpcTransportOptions {
  readonly framing?: Http2Framing;
  readonly lookup?: LookupFunction;
}

export class GrpcTransport implements Transport {
  readonly #connection: GatewayConnection;
  readonly #headers: RequestHeaders;
  /** The headers of each RPC, including its path, keyed by the RPC's name. */
  readonly #headersOfCalls = new Map<string, CallHeaders>();

  /**
   * Creates the transport.
   * @throws Error if the certificates cannot be read
   */
  constructor(
    private readonly settings: ClientSettings,
    { framing = FRAMINGS[settings.http2], lookup }: GrpcTransportOptions = {},
  ) {
    const { address, tls, proxy, keepAliveMs, userAgent, onError } = settings;
    const destination: Destination = {
      address,
      tls: tls === undefined ? undefined : tlsOptions(tls),
      proxy,
      lookup,
    };
    this.#connection = new GatewayConnection({
      keepAliveMs,
      connect: () => dial(destination, framing),
      onNoAnswer: (cause) =>
        onError(
          new Error(
            `No gateway is reachable at ${address} (${cause}). Calls are retried until they time out.`,
          ),
        ),
    });
    this.#headers = {
      ':method': 'POST',
      ':scheme': tls === undefined ? 'http' : 'https',
      ':authority': tls?.authority ?? address,
      te: 'trailers',
      'content-type': 'application/grpc',
      'user-agent': `${userAgent} node/${process.versions.node}`,
    };
  }

  unary<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
  ): (attempt: Attempt) => Promise<UnaryCalls[N]['response']> {
    const codec = unaryCodec(name);
    const prepared = this.#prepared(name, codec, request, true);
    return (attempt) =>
      new Promise((resolve, reject) => {
        let answer: Buffer | undefined;
        let trailers: ResponseHeaders = {};
        const call = new GrpcCall(prepared(), attempt, this.#connection, {
          message: (bytes) => (answer = bytes),
          trailers: (received) => (trailers = received),
          end: (error) => {
            if (error !== undefined) reject(withWholeDescription(error, answer, trailers));
            else if (answer === undefined)
              reject(new GatewayError(name, 'INTERNAL', 'The response is empty'));
            else {
              try {
                resolve(withTrailers(codec.decodeResponse(answer), trailers));
              } catch (cause) {
                reject(
                  new GatewayError(name, 'INTERNAL', 'The response cannot be decoded', [], false, { cause }),
                );
              }
            }
          },
        });
        call.begin();
      });
  }

  stream<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
  ): (attempt: Attempt) => AsyncGenerator<ServerStreamingCalls[N]['response'], void, undefined> {
    const codec = streamingCodec(name);
    const prepared = this.#prepared(name, codec, request, false);
    const connection = this.#connection;
    return async function* (attempt) {
      const answers = new AnswerQueue();
      const call = new GrpcCall(prepared(), attempt, connection, answers);
      try {
        call.begin();
        for await (const bytes of answers.read(call)) yield codec.decodeResponse(bytes);
      } finally {
        call.cancel();
      }
    };
  }

  close(): void {
    this.#connection.close();
  }

  /**
   * Encodes a request once, and returns a function that gives it for each attempt. That function throws a GatewayError if the
   * request is too large to be sent.
   */
  #prepared<Request>(
    name: string,
    codec: CallCodec<Request, unknown>,
    request: Request,
    isUnary: boolean,
  ): () => GrpcRequest {
    const { maxMessageSizeBytes } = this.settings;
    const message = codec.encodeRequest(request);
    try {
      const body = framed(message, maxMessageSizeBytes);
      const headers = this.#headersOf(name, codec.path);
      const prepared: GrpcRequest = { name, headers, body, isUnary, maxMessageSizeBytes };
      return () => prepared;
    } catch (error) {
      if (!(error instanceof MessageTooLargeError)) throw error;
      return () => {
        throw new GatewayError(name, 'RESOURCE_EXHAUSTED', error.message);
      };
    }
  }

  #headersOf(name: string, path: string): CallHeaders {
    let headers = this.#headersOfCalls.get(name);
    if (headers === undefined) {
      const asked = CALLS_WITH_LONG_ERRORS.test(name) ? { [WHOLE_DESCRIPTION_FIELD]: 'accepted' } : {};
      headers = new CallHeaders({ ...this.#headers, ':path': path, ...asked });
      this.#headersOfCalls.set(name, headers);
    }
    return headers;
  }
}

function withWholeDescription(error: Error, message: Buffer | undefined, trailers: ResponseHeaders): Error {
  const isSent = message !== undefined && trailers[WHOLE_DESCRIPTION_FIELD] !== undefined;
  return isSent && error instanceof GatewayError
    ? new GatewayError(error.call, error.code, message.toString())
    : error;
}

/**
 * Copies the values of Grevy's gRPC trailers into the response. `grevyVersion`, `installationId` and `hasMasks` are added as
 * non-enumerable properties, so a Topology response still prints and compares like the plain protobuf message.
 */
function withTrailers<Response extends object>(response: Response, trailers: ResponseHeaders): Response {
  const value = trailers[GREVY_VERSION_TRAILER];
  if (value !== undefined) Object.defineProperty(response, 'grevyVersion', { value });
  const installationId = trailers[INSTALLATION_HEADER];
  if (installationId !== undefined)
    Object.defineProperty(response, 'installationId', { value: installationId });
  const masks = trailers[MASKS_TRAILER];
  if (masks !== undefined) Object.defineProperty(response, 'hasMasks', { value: masks === 'true' });
  if (trailers[IDEMPOTENCY_TRAILER] !== undefined) markAcceptsIdempotencyKeys(response);
  const down = trailers[DOWN_BROKERS_TRAILER];
  if (down !== undefined) Object.assign(response, { downBrokerIds: down.split(',').map(Number) });
  if (trailers[REPETITION_TRAILER] !== undefined) markRepetition(response);
  if (trailers[COPY_TRAILER] !== undefined) Object.assign(response, { isCopy: true });
  return Object.assign(response, warningsOfTrailers(trailers));
}
