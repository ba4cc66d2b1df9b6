/**
 * The service `gateway_protocol.Gateway`: every call as a method of the transport. What all calls share happens here:
 * authentication, roles, decoding, the answer while the gateway closes, and errors that nobody foresaw.
 */
import type { Runtime } from '@grevy/protocol';
import type { AuthenticationSettings } from './auth/authentication-settings.js';
import { bearerTokenOf, claimsOf } from './auth/claims.js';
import { refusalOfRole } from './auth/roles.js';
import type { Authenticate, Caller, Identified } from './caller.js';
import { malformedRequest, roleNotAuthorized, shuttingDown, unexpected } from './errors.js';
import { callCodec } from './grpc/contract.js';
import type { ServerStreamingCalls, UnaryCalls } from './grpc/messages.js';
import { ObservedCalls } from './grpc/observed-method.js';
import { GrpcError, StatusCode, statusName } from './grpc/status.js';
import type { MethodHandler, ResponseStream, ServerCall } from './grpc/transport.js';
import type { Logger } from './logger.js';
import type { GatewayObserver } from './observer.js';
import { type CallName, NEEDED_ROLES } from './rpc/needed-roles.js';
import { STREAMING_RPCS, UNARY_RPCS } from './rpc/rpc-tables.js';
import type { StreamingServices } from './rpc/server-streaming-rpc.js';
import { StreamResponses } from './rpc/stream-responses.js';
import type { RpcServices, UnaryRpc } from './rpc/unary-rpc.js';

export interface GatewayServices extends RpcServices, StreamingServices {
  readonly authenticate: Authenticate;
  readonly logger: Logger;
  /** Is told about the calls of callers that are known. */
  readonly observer: GatewayObserver | undefined;
  readonly runtime: Runtime;
  /** Whether the gateway takes no more calls. */
  readonly closing: boolean;
}

/** All calls. */
export function gatewayMethods(services: GatewayServices): readonly MethodHandler[] {
  const unary = <N extends keyof UnaryCalls>(name: N): MethodHandler =>
    unaryMethod<N>(UNARY_RPCS[name], services);
  const streaming = <N extends keyof ServerStreamingCalls>(name: N): MethodHandler =>
    serverStreamingMethod<N>(STREAMING_RPCS[name], services);
  return [
    ...(Object.keys(UNARY_RPCS) as (keyof UnaryCalls)[]).map((name) => unary(name)),
    ...(Object.keys(STREAMING_RPCS) as (keyof ServerStreamingCalls)[]).map((name) => streaming(name)),
  ];
}

function unaryMethod<N extends keyof UnaryCalls>(rpc: UnaryRpc<N>, services: GatewayServices): MethodHandler {
  const codec = callCodec(rpc.name);
  const calls = new ObservedCalls({ kind: 'unary', path: codec.path }, services.observer, services.runtime);
  const handle = async (bytes: Uint8Array, call: ServerCall): Promise<Uint8Array> => {
    let begunMs: number | undefined;
    try {
      const found = callerOf(rpc.name, call, services);
      const caller = found instanceof Promise ? await found : found;
      begunMs = calls.begun();
      const request = decoded(rpc.name, bytes, codec.decodeRequest);
      const response = codec.encodeResponse(await rpc.handle(request, caller, services));
      calls.answered(begunMs);
      return response;
    } catch (error) {
      const failure = grpcErrorOf(error, rpc.name, services.logger);
      if (begunMs !== undefined) calls.failed(begunMs, failure);
      throw failure;
    }
  };
  return { kind: 'unary', path: codec.path, handle };
}

function serverStreamingMethod<N extends keyof ServerStreamingCalls>(
  rpc: (typeof STREAMING_RPCS)[N],
  services: GatewayServices,
): MethodHandler {
  const codec = callCodec(rpc.name);
  const calls = new ObservedCalls(
    { kind: 'server-streaming', path: codec.path },
    services.observer,
    services.runtime,
  );
  const serve = async (bytes: Uint8Array, unobserved: ResponseStream): Promise<void> => {
    let stream = unobserved;
    try {
      const found = callerOf(rpc.name, stream, services);
      const caller = found instanceof Promise ? await found : found;
      stream = calls.streaming(stream);
      const request = decoded(rpc.name, bytes, codec.decodeRequest);
      rpc.handle(request, new StreamResponses(stream, codec.encodeResponse), caller, services);
    } catch (error) {
      stream.fail(grpcErrorOf(error, rpc.name, services.logger));
    }
  };
  return {
    kind: 'server-streaming',
    path: codec.path,
    handle: (bytes, stream) => void serve(bytes, stream),
  };
}

/**
 * Comes before everything else: the metrics do not count calls that are denied here (spec 01 §7.5). A promise only where
 * there is something to wait for.
 */
export function callerOf(
  rpc: CallName,
  call: ServerCall,
  services: GatewayServices,
): Caller | Promise<Caller> {
  if (services.closing) throw shuttingDown();
  const authorization = call.header('authorization');
  const admit = (identified: Identified): Caller => {
    checkRole(rpc, authorization, services.settings.authentication);
    return new CallerOf(call, identified);
  };
  const identified = services.authenticate(authorization);
  // Callers know a promise by its class, which one of another context does not have.
  return 'then' in identified ? Promise.resolve(identified).then(admit) : admit(identified);
}

/** @param authorization was verified */
function checkRole(
  rpc: CallName,
  authorization: string | undefined,
  authentication: AuthenticationSettings,
): void {
  if (authentication.mode === 'none' || authentication.roles === undefined) return;
  const claims = claimsOf(bearerTokenOf(authorization ?? ''));
  const refusal = refusalOfRole(claims, authentication.roles, NEEDED_ROLES[rpc]);
  if (refusal !== undefined) throw roleNotAuthorized(refusal);
}

class CallerOf implements Caller {
  readonly tenants;
  readonly sender;

  constructor(
    private readonly call: ServerCall,
    { tenants, sender }: Identified,
  ) {
    this.tenants = tenants;
    this.sender = sender;
  }

  get gone(): boolean {
    return this.call.cancelled;
  }
}

function decoded<Request>(rpc: string, bytes: Uint8Array, decode: (bytes: Uint8Array) => Request): Request {
  try {
    return decode(bytes);
  } catch (error) {
    throw malformedRequest(rpc, error instanceof Error ? error.message : String(error));
  }
}

/** What a call fails with, whatever was thrown. */
export function grpcErrorOf(error: unknown, rpc: string, logger: Logger): GrpcError {
  if (error instanceof GrpcError) {
    const level = error.code === StatusCode.INTERNAL ? 'error' : 'trace';
    logger[level]({ rpc, code: statusName(error.code), description: error.message }, 'A call failed');
    return error;
  }
  logger.error({ rpc, error }, 'A call failed unexpectedly');
  return unexpected(error instanceof Error ? error.message : String(error));
}
