/** The events that the gateway reports for metrics (spec 15 §12.4). Every method is called on the hot path. */
import type { CommandFailureCode, RejectionType, ValueType } from '@grevy/protocol';
import type { StatusCode } from './grpc/status.js';

/** Identifies an RPC, for example the service `gateway_protocol.Gateway` and the method `Topology`. */
export interface ObservedCall {
  readonly service: string;
  readonly method: string;
  readonly type: 'UNARY' | 'SERVER_STREAMING';
}

export interface GatewayObserver {
  /** A call has begun: its one request was received. */
  callStarted(call: ObservedCall): void;
  /** A response was sent. */
  messageSent(call: ObservedCall): void;
  callEnded(call: ObservedCall, code: StatusCode, durationMs: number): void;
  /**
   * Reports the outcome of a command that was sent to a broker. `requestType` is the value type and intent, such as
   * `JOB#COMPLETE`. `failure` says why the command was not accepted.
   */
  commandEnded(
    partitionId: number,
    requestType: string,
    durationMs: number,
    failure: CommandFailureCode | RejectionType | undefined,
  ): void;
  /** Reports a command that could not be sent to any broker. `partitionId` is 0 if no partition had been chosen yet. */
  commandNotSent(partitionId: number, requestType: string, reason: UnsentReason): void;
  /** A change was refused for lack of a permission, a role or a tenant. `isAudited` is false beyond the rate limit. */
  changeRefused(isAudited: boolean): void;
  /** A job was pushed to the gateway; `taken` tells whether a client took it. */
  jobPushed(taken: boolean): void;
  /** Reports that a client has joined or left a job stream, with the stream's new number of clients. */
  jobStreamChanged(clients: number): void;
}

/** Why a command was not sent. TIMEOUT means that the partition did not get a leader in time. */
export type UnsentReason = 'PARTITION_NOT_FOUND' | 'NO_TOPOLOGY' | 'TIMEOUT';

/** Caches the request type strings, because a newly concatenated string would have to be hashed again at every map lookup. */
const REQUEST_TYPES: { [V in ValueType]?: Map<string, string> } = {};

/** Returns the name of a command in metrics, such as `JOB#COMPLETE`. */
export function requestTypeOf(valueType: ValueType, intent: string): string {
  const byIntent = (REQUEST_TYPES[valueType] ??= new Map<string, string>());
  let requestType = byIntent.get(intent);
  if (requestType === undefined) byIntent.set(intent, (requestType = `${valueType}#${intent}`));
  return requestType;
}
