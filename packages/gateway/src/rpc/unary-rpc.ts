/** Defines a unary RPC of the gateway as one function from request to response. */
import type { DeploymentWarnings } from '@grevy/protocol';
import type { RequiredAccess } from '../auth/role-permissions.js';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import type { UnaryCalls } from '../grpc/messages.js';

/** The response of a unary call. A deployment's response may also have warnings, which are not part of its protobuf message. */
export type UnaryAnswer<N extends keyof UnaryCalls> = UnaryCalls[N]['response'] & DeploymentWarnings;

export interface UnaryRpc<N extends keyof UnaryCalls> extends RequiredAccess {
  readonly name: N;
  /** Answers a request; rejects with a `GrpcError`. */
  readonly handle: (
    request: UnaryCalls[N]['request'],
    caller: Caller,
    services: CommandServices,
  ) => Promise<UnaryAnswer<N>>;
}

interface Translation<N extends keyof UnaryCalls, Request, Result> {
  readonly request: (message: UnaryCalls[N]['request']) => Request;
  readonly response: (result: Result) => UnaryAnswer<N>;
}

/** Builds an RPC from a gateway command and the functions that translate its request and result. */
export function commandRpc<N extends keyof UnaryCalls, Request, Result>(
  name: N,
  { execute, ...access }: UnaryCommand<Request, Result>,
  { request, response }: Translation<N, NoInfer<Request>, Result>,
): UnaryRpc<N> {
  return {
    name,
    ...access,
    handle: async (message, caller, services) => response(await execute(request(message), caller, services)),
  };
}
