/** The gateway's protobuf contract at run time: how the messages of each call are written and read. */
import { GATEWAY_CONTRACT } from '@grevy/protocol/gateway-messages/contract';
import protobuf from 'protobufjs';
import { answerForm } from './answer-form.js';
import { wireMessage } from './request-form.js';
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';

/** How the messages of one call are written and read. */
export interface CallCodec<Request, Response> {
  /** HTTP/2 path: `/gateway_protocol.Gateway/<call>`. */
  readonly path: string;
  /**
   * Encodes a request as protobuf.
   * @throws TypeError or RangeError for a request that the contract does not allow.
   */
  encodeRequest(request: Request): Buffer;
  decodeResponse(bytes: Uint8Array): Response;
}

const SERVICE = 'gateway_protocol.Gateway';
const service = loadContract().lookupService(SERVICE);

function loadContract(): protobuf.Root {
  const contract = protobuf.Root.fromJSON(GATEWAY_CONTRACT);
  contract.resolveAll();
  return contract;
}

const codecs = new Map<string, CallCodec<object, object>>();

export function unaryCodec<N extends keyof UnaryCalls>(
  name: N,
): CallCodec<UnaryCalls[N]['request'], UnaryCalls[N]['response']> {
  return codecOf(name);
}

export function streamingCodec<N extends keyof ServerStreamingCalls>(
  name: N,
): CallCodec<ServerStreamingCalls[N]['request'], ServerStreamingCalls[N]['response']> {
  return codecOf(name);
}

/** The types of a call's messages. */
export interface CallTypes {
  readonly request: protobuf.Type;
  readonly response: protobuf.Type;
}

const typesOfCalls = new Map<string, CallTypes>();

/**
 * Returns the protobuf types of a call's request and response.
 * @throws TypeError for a call that the contract does not have
 */
export function callTypes(name: string): CallTypes {
  let types = typesOfCalls.get(name);
  if (types === undefined) typesOfCalls.set(name, (types = lookedUpTypes(name)));
  return types;
}

function lookedUpTypes(name: string): CallTypes {
  const method = service.methods[name];
  if (method === undefined) throw new TypeError(`The gateway has no call ${name}`);
  return {
    request: service.lookupType(method.requestType),
    response: service.lookupType(method.responseType),
  };
}

function codecOf<Request extends object, Response extends object>(
  name: string,
): CallCodec<Request, Response> {
  let codec = codecs.get(name);
  if (codec === undefined) codecs.set(name, (codec = newCodec(name)));
  return codec as CallCodec<Request, Response>;
}

function newCodec(name: string): CallCodec<object, object> {
  const { request: requestType, response: responseType } = callTypes(name);
  return {
    path: `/${SERVICE}/${name}`,
    encodeRequest: (request) => {
      const bytes = requestType.encode(wireMessage(requestType, request, name)).finish();
      return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    },
    decodeResponse: (bytes) => answerForm(responseType, responseType.decode(bytes)),
  };
}
