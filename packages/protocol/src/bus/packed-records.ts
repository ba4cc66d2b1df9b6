/** Represents commands and responses as records, so that the log's codec can encode them too. */
import { BatchReader } from '../codec/batch-reader.js';
import { BatchWriter } from '../codec/batch-writer.js';
import { DEFAULT_TENANT_ID } from '../enums.js';
import type { AnyRecord, RecordType, ResponseRecord } from '../record.js';
import { decodeRecord, encodeRecord } from '../record-codec.js';
import type { CommandRequest } from './bus.js';
import { decodeDelivery, encodeDelivery } from './delivery.js';

/** A command of any value type, whose intent and value are not narrowed to that type. */
export type AnyCommand = Omit<CommandRequest, 'intent' | 'value'> & {
  readonly intent: string;
  readonly value: object;
};

/** The default list of tenants, which the codec does not need to write. */
const DEFAULT_TENANTS: readonly string[] = [DEFAULT_TENANT_ID];
const USUAL_RESPONSE_BYTES = 512;

/**
 * Encodes a command as a record.
 * @param index the command's index in the packet. It serves as the record's position, so that the codec can omit the metadata
 * that consecutive records share, as it does in the log.
 */
export function writeCommand(writer: BatchWriter, command: AnyCommand, index: number): void {
  const attachment = command.delivery && encodeDelivery(command.delivery);
  encodeRecord(writer, recordOf('COMMAND', command, index, command), attachment);
}

export function readCommand(reader: BatchReader): CommandRequest {
  const { partitionId, valueType, intent, key, value, authorizedTenants, operationReference, sender } =
    decodeRecord(reader);
  const { attachment } = reader.previous;
  // The cast is safe because the value type, intent and value come from the same record.
  return {
    partitionId,
    valueType,
    intent,
    key,
    value,
    authorizedTenants,
    operationReference,
    sender,
    delivery: attachment && decodeDelivery(attachment),
  } as CommandRequest;
}

export function writeResponse(writer: BatchWriter, response: ResponseRecord, index: number): void {
  encodeRecord(writer, recordOf('EVENT', response, index));
}

/** Encodes a response by itself, as the log stores one that equals none of its records. */
export function encodeResponse(response: ResponseRecord): Uint8Array {
  const writer = new BatchWriter(USUAL_RESPONSE_BYTES);
  writeResponse(writer, response, 0);
  return writer.bytes();
}

export function decodeResponse(bytes: Uint8Array): ResponseRecord {
  return responseOf(decodeRecord(new BatchReader(bytes)));
}

export function responseOf({ valueType, intent, key, value }: AnyRecord): ResponseRecord {
  return { valueType, intent, key, value } as ResponseRecord;
}

function recordOf(
  recordType: RecordType,
  { valueType, intent, key, value }: ResponseRecord | AnyCommand,
  position: number,
  command?: AnyCommand,
): AnyRecord {
  return {
    position,
    sourceRecordPosition: -1,
    key,
    timestamp: 0,
    recordType,
    valueType,
    intent,
    rejectionType: 'NULL_VAL',
    rejectionReason: '',
    brokerVersion: '',
    partitionId: command?.partitionId ?? 0,
    authorizedTenants: command?.authorizedTenants ?? DEFAULT_TENANTS,
    recordVersion: 1,
    value,
    processedInBatch: false,
    operationReference: command?.operationReference,
    sender: command?.sender,
  } as AnyRecord;
}
