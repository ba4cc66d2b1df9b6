/**
 * The binary form of the records in a batch. One flag says that a record has the previous record's envelope with the next
 * position. Another says that it has the same value object as the previous record of its value type.
 * A record may have an attachment: extra bytes that only the writer of the batch interprets. Other readers ignore them.
 */
import type { BatchReader } from './codec/batch-reader.js';
import type { BatchWriter } from './codec/batch-writer.js';
import type { DecodeError } from './codec/decode-error.js';
import { DEFAULT_TENANT_ID } from './enums.js';
import type { Key } from './key.js';
import { recordKind, type RecordKind } from './record-kind.js';
import type { AnyRecord, RecordEnvelope, RecordType, Sender } from './record.js';
import { REJECTION_TYPES, rejectionTypeById } from './rejections.js';
import { jsonOfPermissions, permissionsOfJson } from './stored-permissions.js';
import { valueTypeById, valueTypeDescription } from './value-types.js';

const RECORD_TYPE_MASK = 0b11;
/** If the record type bits have this value, a second byte follows with the real record type and further flags. */
const EXTENDED = 0b11;
const PROCESSED_IN_BATCH = 1 << 2;
const REJECTION = 1 << 3;
const OTHER_TENANTS = 1 << 4;
const OTHER_RECORD_VERSION = 1 << 5;
const ENVELOPE_CONTINUES = 1 << 6;
const SAME_VALUE = 1 << 7;

/** Flags of the second byte. */
const OPERATION_REFERENCE = 1 << 2;
const SENT_BY_USER = 1 << 3;
const SENT_BY_CLIENT = 1 << 4;
/**
 * The flag for a record with an attachment, which is extra bytes that only the batch's writer interprets. It is written only from
 * feature level EXACTLY_ONCE_DELIVERY on.
 */
const ATTACHMENT = 1 << 5;
/** Says that the record has the sender's permissions. It is only written from feature level ENGINE_OF_8_9 on. */
const SENDER_PERMISSIONS = 1 << 6;
/**
 * Marks a batch whose values may refer to an earlier text in the batch instead of repeating it (ADR 244). The flag is set in the
 * batch's first record, and only from feature level ENGINE_OF_8_10 on. This is the last free bit of the second byte. For more
 * flags, write EXTENDED as that byte's record type too.
 */
const SHARES_TEXTS = 1 << 7;
const EXTENDED_DETAILS = OPERATION_REFERENCE | SENT_BY_USER | SENT_BY_CLIENT;

/** If any of these flags is set, optional details follow between the envelope and the value. */
const WITH_DETAILS = REJECTION | OTHER_TENANTS | OTHER_RECORD_VERSION;

const FIRST_RECORD_VERSION = 1;
const DEFAULT_TENANTS: readonly string[] = Object.freeze([DEFAULT_TENANT_ID]);

/** The envelope fields that have their defaults in most records. All such records share the object `NO_DETAILS`. */
export type RecordDetails = Pick<
  RecordEnvelope,
  | 'rejectionType'
  | 'rejectionReason'
  | 'authorizedTenants'
  | 'recordVersion'
  | 'operationReference'
  | 'sender'
>;

export const NO_DETAILS: RecordDetails = Object.freeze({
  rejectionType: 'NULL_VAL',
  rejectionReason: '',
  authorizedTenants: DEFAULT_TENANTS,
  recordVersion: FIRST_RECORD_VERSION,
  operationReference: undefined,
  sender: undefined,
});

/** The usual values of a record's envelope, for building a record outside the hot paths. */
export const PLAIN_ENVELOPE = { ...NO_DETAILS, sourceRecordPosition: -1, processedInBatch: false };

/** The fields of a record that precede its value, except those that the reader keeps in `reader.previous`. */
export interface RecordHeader {
  readonly kind: RecordKind;
  readonly key: Key;
  readonly processedInBatch: boolean;
  readonly details: RecordDetails;
}

/**
 * Appends a record to a batch.
 * @throws RangeError if a number is not a safe integer. The batch then contains a partial record, so `reset` the writer.
 */
export function encodeRecord(writer: BatchWriter, record: AnyRecord, attachment?: Uint8Array): void {
  const { authorizedTenants, valueType, value, operationReference, sender } = record;
  const { id: valueTypeId, value: schema, intents } = valueTypeDescription(valueType);
  const intent = intents[record.intent];
  if (intent === undefined) throw new RangeError(`${valueType} has no intent ${record.intent}`);
  const otherTenants = authorizedTenants.length !== 1 || authorizedTenants[0] !== DEFAULT_TENANT_ID;
  const envelopeContinues = continuesEnvelope(writer, record);
  const sameValue = writer.previousValues[valueTypeId] === value;

  const { sharedTexts } = writer;
  sharedTexts?.beginRecord(record.position, record.sourceRecordPosition, record.recordType === 'COMMAND');
  const beginsSharing = sharedTexts !== undefined && writer.length === 0;

  const extended =
    operationReference !== undefined || sender !== undefined || attachment !== undefined || beginsSharing;
  writer.writeByte(
    (extended ? EXTENDED : recordTypeId(record.recordType)) |
      (record.processedInBatch ? PROCESSED_IN_BATCH : 0) |
      (record.rejectionType === 'NULL_VAL' ? 0 : REJECTION) |
      (otherTenants ? OTHER_TENANTS : 0) |
      (record.recordVersion === FIRST_RECORD_VERSION ? 0 : OTHER_RECORD_VERSION) |
      (envelopeContinues ? ENVELOPE_CONTINUES : 0) |
      (sameValue ? SAME_VALUE : 0),
  );
  if (extended) {
    writer.writeByte(
      recordTypeId(record.recordType) |
        (operationReference === undefined ? 0 : OPERATION_REFERENCE) |
        (attachment === undefined ? 0 : ATTACHMENT) |
        (beginsSharing ? SHARES_TEXTS : 0) |
        (sender?.permissions === undefined ? 0 : SENDER_PERMISSIONS) |
        (sender === undefined ? 0 : sender.kind === 'user' ? SENT_BY_USER : SENT_BY_CLIENT),
    );
  }
  writer.writeByte(valueTypeId);
  writer.writeByte(intent.number);
  writer.writeKey(record.key);
  if (envelopeContinues) writer.previous.position = record.position;
  else writeEnvelope(writer, record);
  if (record.rejectionType !== 'NULL_VAL') {
    writer.writeByte(REJECTION_TYPES[record.rejectionType].id);
    writer.writeString(record.rejectionReason);
  }
  if (otherTenants) {
    writer.writeUnsigned(authorizedTenants.length);
    for (const tenant of authorizedTenants) writer.writeIdentifier(tenant);
  }
  if (record.recordVersion !== FIRST_RECORD_VERSION) writer.writeUnsigned(record.recordVersion);
  if (operationReference !== undefined) writeInt64(writer, operationReference);
  if (sender !== undefined) writeSender(writer, sender);
  if (attachment !== undefined) writer.writeBytes(attachment);
  if (!sameValue) {
    schema.encode(writer, value);
    writer.previousValues[valueTypeId] = value;
  }
}

/**
 * Reads the next record of a batch. Its attachment is in `reader.previous` afterwards.
 * @throws DecodeError if the bytes are damaged, or if a newer version wrote the record.
 */
export function decodeRecord(reader: BatchReader): AnyRecord {
  const header = readHeader(reader);
  const record = envelopeOf(header, reader) as RecordEnvelope & { value: unknown };
  record.value = readValue(reader, header.kind);
  // The cast is safe, because the intent and the value were both read according to the same value type.
  return record as AnyRecord;
}

/**
 * Reads the next record of a batch up to its value. The value comes next in the batch, unless `reader.previous.hasSameValue` is
 * set.
 * @throws DecodeError if the bytes are damaged, or if a newer version wrote the record.
 */
export function readHeader(reader: BatchReader): RecordHeader {
  const flags = reader.readByte();
  const extended = (flags & RECORD_TYPE_MASK) === EXTENDED;
  const extension = extended ? reader.readByte() : flags & RECORD_TYPE_MASK;
  const recordTypeId = extension & RECORD_TYPE_MASK;
  if (recordTypeId === EXTENDED) {
    throw reader.error('Expected a record type from 0 to 2, but was 3: a newer version wrote it');
  }
  if ((extension & SHARES_TEXTS) !== 0) reader.sharesTexts = true;
  const valueTypeId = reader.readByte();
  const intentNumber = reader.readByte();
  const key = reader.readKey();
  const { previous } = reader;
  if ((flags & ENVELOPE_CONTINUES) !== 0) {
    if (previous.position < 0) throw reader.error('Expected an envelope, but the first record has none');
    previous.position++;
  } else {
    previous.position = reader.readSigned();
    previous.sourceRecordPosition = reader.readSigned();
    previous.timestamp = reader.readSigned();
    previous.partitionId = reader.readUnsigned();
    previous.brokerVersion = reader.readIdentifier();
  }
  previous.hasSameValue = (flags & SAME_VALUE) !== 0;
  const hasDetails = (extension & EXTENDED_DETAILS) !== 0 || (flags & WITH_DETAILS) !== 0;
  const details = hasDetails ? readDetails(reader, flags, extension) : NO_DETAILS;
  previous.attachment = (extension & ATTACHMENT) === 0 ? undefined : reader.readBytes();
  const kind = recordKind(recordTypeId, valueTypeId, intentNumber);
  if (kind === undefined) throw unknownKind(reader, valueTypeId, intentNumber, details.recordVersion);
  return { kind, key, processedInBatch: (flags & PROCESSED_IN_BATCH) !== 0, details };
}

/** The envelope of the record whose header was read last. */
export function envelopeOf(
  { kind, key, processedInBatch, details }: RecordHeader,
  { previous }: BatchReader,
): RecordEnvelope {
  const envelope = {
    position: previous.position,
    sourceRecordPosition: previous.sourceRecordPosition,
    key,
    timestamp: previous.timestamp,
    recordType: kind.recordType,
    valueType: kind.valueType,
    intent: kind.intent,
    rejectionType: details.rejectionType,
    rejectionReason: details.rejectionReason,
    brokerVersion: previous.brokerVersion,
    partitionId: previous.partitionId,
    authorizedTenants: details.authorizedTenants,
    recordVersion: details.recordVersion,
    // This reserves the property, so that every record has the same hidden class in V8.
    value: undefined,
    processedInBatch,
    operationReference: details.operationReference,
    sender: details.sender,
  };
  return envelope;
}

function readDetails(reader: BatchReader, flags: number, extension: number): RecordDetails {
  const rejected = (flags & REJECTION) !== 0;
  return {
    rejectionType: rejected ? readRejectionType(reader) : 'NULL_VAL',
    rejectionReason: rejected ? reader.readString() : '',
    authorizedTenants: (flags & OTHER_TENANTS) !== 0 ? readTenants(reader) : DEFAULT_TENANTS,
    recordVersion: (flags & OTHER_RECORD_VERSION) !== 0 ? reader.readUnsigned() : FIRST_RECORD_VERSION,
    operationReference: (extension & OPERATION_REFERENCE) !== 0 ? readInt64(reader) : undefined,
    sender: readSender(reader, extension),
  };
}

function unknownKind(
  reader: BatchReader,
  valueTypeId: number,
  intentNumber: number,
  recordVersion: number,
): DecodeError {
  const valueType = valueTypeById(valueTypeId);
  const unknown =
    valueType === undefined
      ? `a known value type, but was id ${valueTypeId}`
      : `an intent of ${valueType}, but was number ${intentNumber}`;
  return reader.error(`Expected ${unknown} in record version ${recordVersion}: a newer version wrote it`);
}

function continuesEnvelope({ previous }: BatchWriter, record: AnyRecord): boolean {
  return (
    previous.position >= 0 &&
    record.position === previous.position + 1 &&
    record.timestamp === previous.timestamp &&
    record.sourceRecordPosition === previous.sourceRecordPosition &&
    record.partitionId === previous.partitionId &&
    record.brokerVersion === previous.brokerVersion
  );
}

function writeEnvelope(writer: BatchWriter, record: AnyRecord): void {
  const { position, sourceRecordPosition, timestamp, partitionId, brokerVersion } = record;
  writer.writeSigned(position);
  writer.writeSigned(sourceRecordPosition);
  writer.writeSigned(timestamp);
  writer.writeUnsigned(partitionId);
  writer.writeIdentifier(brokerVersion);
  const { previous } = writer;
  previous.position = position;
  previous.sourceRecordPosition = sourceRecordPosition;
  previous.timestamp = timestamp;
  previous.partitionId = partitionId;
  previous.brokerVersion = brokerVersion;
}

/** Returns the index of the record type in `RECORD_TYPES`. */
function recordTypeId(recordType: RecordType): number {
  return recordType === 'EVENT' ? 0 : recordType === 'COMMAND' ? 1 : 2;
}

function readValue(reader: BatchReader, { valueType, valueTypeId, schema }: RecordKind): unknown {
  if (!reader.previous.hasSameValue) {
    const value = schema.decode(reader);
    reader.previousValues[valueTypeId] = value;
    return value;
  }
  const value = reader.previousValues[valueTypeId];
  if (value === undefined) throw reader.error(`Expected a value, but the first ${valueType} record has none`);
  return value;
}

/** Writes a 64-bit integer as two 32-bit halves, because the whole may not be a safe integer. */
function writeInt64(writer: BatchWriter, value: bigint): void {
  writer.writeUnsigned(Number(BigInt.asUintN(32, value)));
  writer.writeUnsigned(Number(BigInt.asUintN(32, value >> 32n)));
}

function readInt64(reader: BatchReader): bigint {
  const low = reader.readUnsigned();
  const high = reader.readUnsigned();
  return BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt.asUintN(32, BigInt(low)));
}

function readRejectionType(reader: BatchReader): AnyRecord['rejectionType'] {
  const id = reader.readByte();
  const type = rejectionTypeById(id);
  if (type === undefined || type === 'NULL_VAL')
    throw reader.error(`Expected a rejection type, but was id ${id}`);
  return type;
}

function writeSender(writer: BatchWriter, { name, permissions }: Sender): void {
  writer.writeIdentifier(name);
  if (permissions !== undefined) writer.writeString(jsonOfPermissions(permissions));
}

function readSender(reader: BatchReader, extension: number): Sender | undefined {
  if ((extension & (SENT_BY_USER | SENT_BY_CLIENT)) === 0) return undefined;
  const kind = (extension & SENT_BY_USER) === 0 ? 'client' : 'user';
  const name = reader.readIdentifier();
  if ((extension & SENDER_PERMISSIONS) === 0) return { kind, name };
  const text = reader.readString();
  try {
    return { kind, name, permissions: permissionsOfJson(text) };
  } catch {
    throw reader.error('Expected the permissions of a sender to be JSON');
  }
}

function readTenants(reader: BatchReader): readonly string[] {
  const count = reader.readUnsigned();
  const tenants: string[] = [];
  for (let i = 0; i < count; i++) tenants.push(reader.readIdentifier());
  return tenants;
}
