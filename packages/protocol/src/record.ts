/** The record: one entry of a partition's log, with the envelope around its value (spec 03 §1). */
import type { Key } from './key.js';
import type { RejectionType } from './rejections.js';
import type { GrantedPermissions } from './required-permissions.js';
import type { IntentOf, ValueOf, ValueType } from './value-types.js';

/** Record types; the index is the stored id. */
export const RECORD_TYPES = ['EVENT', 'COMMAND', 'COMMAND_REJECTION'] as const;
export type RecordType = (typeof RECORD_TYPES)[number];

/** The authenticated user or client that sent a command. */
export interface Sender {
  /** A `client` is a program that has its own credentials. */
  readonly kind: 'user' | 'client';
  readonly name: string;
  /**
   * The permissions that the partition must check against the command's target; undefined if the sender is unrestricted (ADR
   * 149).
   */
  readonly permissions?: GrantedPermissions;
}

/** A record of one value type. */
export interface RecordOf<V extends ValueType> {
  /**
   * The position in the partition's log. Positions start at 1 and are consecutive, but may jump ahead after a restore (ADR 76).
   */
  readonly position: number;
  /** Position of the log command whose processing wrote this record; -1 if none did. */
  readonly sourceRecordPosition: number;
  readonly key: Key;
  /** The record's time, in epoch milliseconds. */
  readonly timestamp: number;
  readonly recordType: RecordType;
  readonly valueType: V;
  readonly intent: IntentOf<V>;
  /** Why a command was rejected; `NULL_VAL` if the record is a command or an event. */
  readonly rejectionType: RejectionType;
  readonly rejectionReason: string;
  /** `major.minor.patch` of the software that wrote the record. */
  readonly brokerVersion: string;
  readonly partitionId: number;
  readonly authorizedTenants: readonly string[];
  /** The version of the event's semantics, which selects the event applier on replay. */
  readonly recordVersion: number;
  readonly value: ValueOf<V>;
  /**
   * Whether the record is a command that was processed in the batch that wrote it. The field is internal and not shown in JSON.
   */
  readonly processedInBatch: boolean;
  /**
   * The signed 64-bit integer with which the client labelled the request that caused the record; undefined if the client set none
   * (spec 01 §1.4).
   */
  readonly operationReference: bigint | undefined;
  /** The authenticated sender. It is only set on commands, and only if authentication is enabled. */
  readonly sender?: Sender | undefined;
}

/** A record of any value type; `valueType` tells which. */
export type AnyRecord = { [V in ValueType]: RecordOf<V> }[ValueType];

/** All fields of a record except its value. */
export type RecordEnvelope = Omit<AnyRecord, 'value'>;

/** The parts of a record that are sent to the client as the response to a command. */
export type ResponseRecord = {
  [V in ValueType]: {
    readonly valueType: V;
    readonly intent: IntentOf<V>;
    readonly key: Key;
    readonly value: ValueOf<V>;
  };
}[ValueType];
