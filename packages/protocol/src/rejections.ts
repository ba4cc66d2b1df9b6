/** Rejections: why the engine refuses a command (spec 03 §6). */

/** Rejection types with their stored ids and the gRPC status a client sees. */
export const REJECTION_TYPES = {
  INVALID_ARGUMENT: { id: 0, grpcStatus: 'INVALID_ARGUMENT' },
  NOT_FOUND: { id: 1, grpcStatus: 'NOT_FOUND' },
  ALREADY_EXISTS: { id: 2, grpcStatus: 'ALREADY_EXISTS' },
  INVALID_STATE: { id: 3, grpcStatus: 'FAILED_PRECONDITION' },
  PROCESSING_ERROR: { id: 4, grpcStatus: 'INTERNAL' },
  EXCEEDED_BATCH_RECORD_SIZE: { id: 5, grpcStatus: 'UNKNOWN' },
  /** The sender lacks a permission (spec 32 §4). Only commands that carry permissions can be rejected with this type. */
  FORBIDDEN: { id: 7, grpcStatus: 'PERMISSION_DENIED' },
  /** The rejection type of a record that is not a rejection. */
  NULL_VAL: { id: 255, grpcStatus: 'UNKNOWN' },
} as const;

export type RejectionType = keyof typeof REJECTION_TYPES;

/** The explanation that a client gets for EXCEEDED_BATCH_RECORD_SIZE, whose rejection record has no reason (spec 10 §1.5.3). */
const TOO_LARGE =
  'The records that the command would write are larger than the maximum message size ' +
  '(zeebe.broker.network.maxMessageSize, 4 MB by default). Variables are written at least twice, so they can take ' +
  'less than half of it. Store large data elsewhere and pass a reference.';

/** Formats a rejection as the error message that the client sees. */
export function rejectionMessage(intent: string, type: RejectionType, reason: string): string {
  const explanation = type === 'EXCEEDED_BATCH_RECORD_SIZE' && reason === '' ? TOO_LARGE : reason;
  return `Command '${intent}' rejected with code '${type}': ${explanation}`;
}

/** Why a message was not correlated (spec 30 §11). */
export function noSubscriptionReason(message: {
  readonly name: string;
  readonly correlationKey: string;
}): string {
  return (
    `Expected to find subscription for message with name '${message.name}' and correlation key ` +
    `'${message.correlationKey}', but none was found.`
  );
}

const BY_ID = new Map(
  (Object.keys(REJECTION_TYPES) as RejectionType[]).map((type) => [REJECTION_TYPES[type].id as number, type]),
);

/** The rejection type with this stored id. */
export function rejectionTypeById(id: number): RejectionType | undefined {
  return BY_ID.get(id);
}
