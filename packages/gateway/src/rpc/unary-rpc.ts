/** What every unary call of the gateway is made of: one function from request to response. */
import type { Bus, DeploymentWarnings, Runtime } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { UnaryCalls } from '../grpc/messages.js';
import type { Logger } from '../logger.js';
import type { CommandSender } from '../routing/command-sender.js';
import type { Partitions } from '../routing/partitions.js';
import type { GatewaySettings } from '../settings.js';
import type { Tenants } from '../tenants.js';

/** What calls work with. */
export interface RpcServices {
  readonly bus: Bus;
  readonly partitions: Partitions;
  readonly commands: CommandSender;
  readonly tenants: Tenants;
  readonly settings: GatewaySettings;
  readonly runtime: Runtime;
  readonly logger: Logger;
}

/** The response of a call. That of a deployment may have warnings, which are no part of its protobuf message. */
export type UnaryAnswer<N extends keyof UnaryCalls> = UnaryCalls[N]['response'] & DeploymentWarnings;

export interface UnaryRpc<N extends keyof UnaryCalls> {
  readonly name: N;
  /** Answers a request; rejects with a `GrpcError`. */
  readonly handle: (
    request: UnaryCalls[N]['request'],
    caller: Caller,
    services: RpcServices,
  ) => Promise<UnaryAnswer<N>>;
}
