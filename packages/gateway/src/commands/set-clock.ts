/** Pins, moves, resets and reads the time of a server whose clock is controlled (spec 30 §11). */
import { CLOCK_PARTITION, type ClockValue, type CommandIntentOf, MAX_EPOCH_MS } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument, permissionDenied, RejectionError } from '../errors.js';
import { newCommand } from '../routing/record-command.js';

export interface SetClock {
  /** The time to pin the clock to, in epoch milliseconds. Undefined resets the clock. */
  readonly timestamp: bigint | undefined;
}

export const setClock: UnaryCommand<SetClock> = {
  permission: 'SYSTEM.UPDATE',
  execute: ({ timestamp }, ...call) => {
    if (timestamp !== undefined && (timestamp < 0 || timestamp > MAX_EPOCH_MS)) {
      throw invalidArgument(
        `The value for timestamp is '${timestamp}' but must be from 0 to ${MAX_EPOCH_MS}.`,
      );
    }
    return send(timestamp === undefined ? 'RESET' : 'PIN', { time: Number(timestamp ?? 0) }, ...call);
  },
};

/**
 * Adds an offset to the clock, and returns the new time in epoch milliseconds. The partition does the addition, so no concurrent
 * request is lost.
 */
export const addToClock: UnaryCommand<{ readonly offset: string }, number> = {
  permission: 'SYSTEM.UPDATE',
  execute: async ({ offset }, caller, services) => {
    const { intent, value } = await send('ADD', { offset: offsetMsOf(offset) }, caller, services);
    return intent === 'PINNED' ? value.time : services.runtime.now() + value.offset;
  },
};

/** Returns the engine's current time in epoch milliseconds. */
export const readClock: UnaryCommand<undefined, number> = {
  permission: 'SYSTEM.READ',
  execute: async (_request, ...call) => (await send('QUERY', {}, ...call)).value.time,
};

function send(
  intent: CommandIntentOf<'CLOCK'>,
  fields: Partial<ClockValue>,
  caller: Caller,
  { commands }: CommandServices,
) {
  const command = newCommand('CLOCK', intent, fields);
  return commands.sendTo(CLOCK_PARTITION, command, caller).catch((error: unknown) => {
    // The broker rejects the command with INVALID_STATE if its clock is not controlled. The gateway cannot check that setting
    // itself.
    const isUncontrolled = error instanceof RejectionError && error.rejectionType === 'INVALID_STATE';
    throw isUncontrolled ? permissionDenied(error.reason) : error;
  });
}

/** Matches an ISO 8601 duration. Each part may have a sign, because Java writes negative durations as `PT-1H-30M`. */
const OFFSET =
  /^([+-]?)P(?=.)(?:([+-]?\d+)D)?(?:T(?=.)(?:([+-]?\d+)H)?(?:([+-]?\d+)M)?(?:([+-]?\d+(?:\.\d+)?)S)?)?$/i;

function offsetMsOf(offset: string): number {
  const match = OFFSET.exec(offset);
  const [, sign, days = 0, hours = 0, minutes = 0, seconds = 0] = match ?? [];
  const wholeMinutes = (Number(days) * 24 + Number(hours)) * 60 + Number(minutes);
  const offsetMs = wholeMinutes * 60_000 + Math.round(Number(seconds) * 1000);
  if (match !== null && Math.abs(offsetMs) <= MAX_EPOCH_MS) return sign === '-' ? 0 - offsetMs : offsetMs;
  throw invalidArgument(
    `Expected offset to be an ISO 8601 duration in days, hours, minutes and seconds, such as PT1H or -P2D, of at most ${MAX_EPOCH_MS} ms.`,
  );
}
