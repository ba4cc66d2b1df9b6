/** Pins the time of all partitions, or resets it to that of their systems (spec 30 §11). */
import { CLOCK_PARTITION, MAX_EPOCH_MS, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument, permissionDenied, RejectionError } from '../errors.js';

export interface SetClock {
  /** In epoch milliseconds; undefined resets the clock. */
  readonly timestamp: bigint | undefined;
}

export const setClock: UnaryCommand<SetClock> = {
  permission: 'SYSTEM.UPDATE',
  execute: ({ timestamp }, caller, { commands }) => {
    if (timestamp !== undefined && (timestamp < 0 || timestamp > MAX_EPOCH_MS)) {
      throw invalidArgument(
        `The value for timestamp is '${timestamp}' but must be from 0 to ${MAX_EPOCH_MS}.`,
      );
    }
    const intent = timestamp === undefined ? 'RESET' : 'PIN';
    const value = VALUE_TYPES.CLOCK.value.create({ time: Number(timestamp ?? 0) });
    return commands
      .sendTo(CLOCK_PARTITION, { valueType: 'CLOCK', intent, key: NO_KEY, value }, caller)
      .catch((error: unknown) => {
        // Only the broker knows whether its clock is controlled.
        const isUncontrolled = error instanceof RejectionError && error.rejectionType === 'INVALID_STATE';
        throw isUncontrolled ? permissionDenied(error.reason) : error;
      });
  },
};
