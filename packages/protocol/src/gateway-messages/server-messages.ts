/**
 * The messages and calls of the gateway as the server sees them. The compiler derives them from the contract, which is also what
 * encodes and decodes them. gateway.proto documents the fields.
 *
 * A request has every field (proto3 defaults are filled in); 64-bit integers are exact.
 */
import { GATEWAY_CONTRACT } from './contract.js';
import type { Int64 } from './int64.js';

export type { Int64 };

const DEFINITIONS = GATEWAY_CONTRACT.nested.gateway_protocol.nested;

export const TenantFilter = DEFINITIONS.TenantFilter.values;
export const JobKind = DEFINITIONS.ActivatedJob.nested.JobKind.values;
export const ListenerEventType = DEFINITIONS.ActivatedJob.nested.ListenerEventType.values;
export const PartitionBrokerRole = DEFINITIONS.Partition.nested.PartitionBrokerRole.values;
export const PartitionBrokerHealth = DEFINITIONS.Partition.nested.PartitionBrokerHealth.values;
export const BatchOperationTypeEnum =
  DEFINITIONS.BatchOperationCreatedResult.nested.BatchOperationTypeEnum.values;

type Definitions = typeof DEFINITIONS;

/** The contract's top level, and each set of definitions that a message has inside. No name occurs in two of them. */
type Scope = Definitions | Extract<Definitions[keyof Definitions], { readonly nested: object }>['nested'];

type DefinitionOf<Name extends string, In = Scope> =
  In extends Readonly<Record<Name, infer Found>> ? Found : never;

interface Scalars<Long> {
  readonly string: string;
  readonly bool: boolean;
  readonly bytes: Uint8Array;
  readonly int32: number;
  readonly int64: Long;
  readonly uint64: Long;
}

/** The type that has this name in gateway.proto. `Long` is the type of its 64-bit integers. */
type Named<Name extends string, Long> = Name extends keyof Scalars<Long>
  ? Scalars<Long>[Name]
  : Defined<DefinitionOf<Name>, Long>;

type Defined<Definition, Long> = Definition extends { readonly fields: infer Fields }
  ? Message<Fields, AlternativesOf<Definition>, Long>
  : Definition extends { readonly values: infer Values }
    ? Values[keyof Values]
    : never;

/** The fields of which only the one that was sent is there. An optional field is an alternative to nothing. */
type AlternativesOf<Definition> = Definition extends {
  readonly oneofs: Readonly<Record<string, { readonly oneof: readonly (infer Name)[] }>>;
}
  ? Name
  : never;

type Message<Fields, Alternatives, Long> = {
  readonly [Name in Exclude<keyof Fields, Alternatives>]: ValueOf<Fields[Name], Long> | Missing<Fields[Name]>;
} & { readonly [Name in Extract<keyof Fields, Alternatives>]?: ValueOf<Fields[Name], Long> };

type ValueOf<Field, Long> = Field extends { readonly type: infer Name extends string }
  ? Field extends { readonly rule: 'repeated' }
    ? readonly Named<Name, Long>[]
    : Named<Name, Long>
  : never;

/** A single message has no default, so it is null if it was not sent. */
type Missing<Field> = Field extends { readonly type: infer Name extends string; readonly rule?: never }
  ? [Extract<DefinitionOf<Name>, { readonly fields: object }>] extends [never]
    ? never
    : null
  : never;

/** A request, or a part of one. */
type Received<Name extends string> = Named<Name, Int64>;

/** A response, or a part of one. */
type Sent<Name extends string> = Named<Name, Int64 | number>;

type Methods = Definitions['Gateway']['methods'];

type Calls<Names extends keyof Methods> = {
  readonly [Name in Names]: {
    readonly request: Received<Methods[Name]['requestType']>;
    readonly response: Sent<Methods[Name]['responseType']>;
  };
};

type StreamingCall = {
  [Name in keyof Methods]: Methods[Name] extends { readonly responseStream: true } ? Name : never;
}[keyof Methods];

/** Request and response of each unary call. */
export type UnaryCalls = Calls<Exclude<keyof Methods, StreamingCall>>;

/** Request and response of each server-streaming call. */
export type ServerStreamingCalls = Calls<StreamingCall>;

export type CreateProcessInstanceRequest = Received<'CreateProcessInstanceRequest'>;
export type JobResultCorrections = Received<'JobResultCorrections'>;
export type ActivatedJob = Sent<'ActivatedJob'>;
export type ActivateJobsResponse = Sent<'ActivateJobsResponse'>;
export type CreateProcessInstanceResponse = Sent<'CreateProcessInstanceResponse'>;
export type DecisionMetadata = Sent<'DecisionMetadata'>;
export type DecisionRequirementsMetadata = Sent<'DecisionRequirementsMetadata'>;
export type Deployment = Sent<'Deployment'>;
export type EvaluatedDecision = Sent<'EvaluatedDecision'>;
export type FormMetadata = Sent<'FormMetadata'>;
export type Partition = Sent<'Partition'>;
export type ProcessMetadata = Sent<'ProcessMetadata'>;
export type UserTaskProperties = Sent<'UserTaskProperties'>;
