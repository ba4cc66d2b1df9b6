/**
 * The interface through which the explorer drives a whole Grevy installation: API calls, injected faults, and the state that
 * oracles check.
 */
import type { ReplayedBatch } from '@grevy/broker';
import type { EngineEnvironment, EngineState } from '@grevy/engine';
import type { AnyRecord } from '@grevy/protocol';

/** JSON as a client reads it. Keys are strings. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** The user who may do everything in every tenant. The explorer never changes this user's rights. */
export const ADMINISTRATOR = 'administrator';

export interface Installation {
  /** A single broker, or a cluster in which each partition has three replicas. */
  readonly brokers: 1 | 3;
  readonly partitions: number;
  /** Whether callers sign in, and need authorizations. */
  readonly hasAuthorizations: boolean;
  readonly hasTenants: boolean;
  /** The maximum message size, which is 4 MB by default. */
  readonly maxMessageBytes?: number;
  readonly maxLoopSteps?: number;
  /** Further settings, as environment variables. */
  readonly environment?: Readonly<Record<string, string>> | undefined;
}

interface RequestHeaders {
  readonly idempotencyKey?: string;
}

export interface RestRequest extends RequestHeaders {
  readonly api: 'rest';
  /** The method and path template of the operation, such as `POST /jobs/{jobKey}/completion`. */
  readonly operation: string;
  /** The values of the parameters in the path. */
  readonly path?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: Json;
  /** The parts of a multipart body. A part with a file name is a file. */
  readonly parts?: readonly { readonly name: string; readonly fileName?: string; readonly text: string }[];
}

export interface GrpcRequest extends RequestHeaders {
  readonly api: 'grpc';
  /** The name of the RPC, such as `CompleteJob`. */
  readonly operation: string;
  /** The request message. 64-bit numbers are given as strings, and bytes fields as plain text. */
  readonly body: Json;
}

export type Request = RestRequest | GrpcRequest;

export interface Response {
  /** The HTTP status, or the name of the gRPC status. */
  readonly status: number | string;
  readonly isSuccess: boolean;
  /** The parsed JSON body or gRPC message, the text of any other body, or the error. A streaming RPC gives a list of messages. */
  readonly body: Json;
}

export type Disturbance =
  | { readonly kind: 'restart'; readonly isKilled: boolean }
  | { readonly kind: 'failover'; readonly partitionId: number }
  | { readonly kind: 'add-partition' };

/**
 * Thrown when a model loops endlessly without a wait state. The engine's own loop limit would stop it too, but only after far
 * more records than the test oracles can check.
 */
export class EndlessScenario extends Error {
  constructor() {
    super('The scenario writes records without end.');
  }
}

export interface LoggedError {
  readonly message: string;
  readonly detail: string;
}

/**
 * A simulated installation. Every asynchronous method returns at a resting point, where no command is in flight, nothing is due,
 * and the read model has every record. The wall clock moves only in `advance`, so no timer fires between two calls.
 */
export interface Product {
  readonly installation: Installation;
  /** The IDs of all partitions, including those that were added during the scenario. */
  readonly partitionIds: readonly number[];
  /** The committed records of all partitions, in log order within each partition. The list only grows. */
  readonly records: readonly AnyRecord[];
  readonly nowMs: number;
  /** The errors that brokers, gateways and the read model have logged. The list only grows. */
  readonly loggedErrors: readonly LoggedError[];
  /**
   * Sends a request. A stream that does not end by itself is cancelled once the product is idle.
   * @param caller a username, which is also the password; ignored without authorizations
   */
  call(caller: string, request: Request): Promise<Response>;
  advance(durationMs: number): Promise<void>;
  disturb(disturbance: Disturbance): Promise<void>;
  /** The state of the partition's leader, for reading only. */
  stateOf(partitionId: number): EngineState;
  /**
   * Returns a separate, read-only state that is built by replaying the log. The generators of scenario steps must use it, because
   * reading the leader's state fills a cache and causes checkpoints. A rerun of the scenario generates no steps, so it would lack
   * those side effects and behave differently.
   */
  replayedStateOf(partitionId: number): EngineState;
  environmentOf(partitionId: number): EngineEnvironment;
  /** The whole log of a partition, including what has been compacted. */
  batchesOf(partitionId: number): readonly ReplayedBatch[];
  close(): Promise<void>;
}
