/**
 * The CLOCK commands (spec 30 §11, ADR 154). The first partition works out the new setting and distributes it.
 */
import {
  changedClock,
  clockTimeMs,
  MAX_EPOCH_MS,
  NO_KEY,
  type ClockChangeIntent,
  type ClockSetting,
  type ClockValue,
  type EventIntentOf,
  type Key,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { currentPartitionCount } from '../../behaviours/partitions/partitions.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

export const UNCONTROLLED_CLOCK = 'The time of this server cannot be moved (setting zeebe.clock.controlled).';

export function changeClock(intent: ClockChangeIntent): CommandHandler<'CLOCK'> {
  return {
    process(processing, command) {
      const setting = processing.state.clock.value;
      const changed = changedClock(setting, intent, command.value);
      if (!isDistributed(processing, command)) {
        changeForClient(processing, changed);
        return;
      }
      if (command.key > setting.key) adoptClock(processing, { ...changed, key: command.key });
      else
        processing.reject(
          'ALREADY_EXISTS',
          'Expected to change the clock, but it has this change or a later one',
        );
      acknowledgeDistribution(processing, command);
    },
  };
}

/** Applies a clock setting that partition 1 has made. */
export function adoptClock(processing: Processing, setting: ClockSetting): void {
  apply(processing, setting.key, recordsOf(setting));
}

function changeForClient(processing: Processing, changed: Omit<ClockSetting, 'key'>): void {
  const { isClockAdjustable, systemTimeMs } = processing.environment;
  if (isClockAdjustable !== true) {
    processing.rejectAndRespond('INVALID_STATE', UNCONTROLLED_CLOCK);
    return;
  }
  if (Math.abs(clockTimeMs(changed, systemTimeMs?.() ?? processing.now)) > MAX_EPOCH_MS) {
    processing.rejectAndRespond(
      'INVALID_ARGUMENT',
      `Expected to move the clock to at most ${MAX_EPOCH_MS} ms from 1970, but the time would be beyond that`,
    );
    return;
  }
  const records = recordsOf(changed);
  const { command, event, value } = records;
  // A key is needed only to distribute the change. A single partition generates none, so moving the clock in a test does not
  // shift the keys of instances.
  const key = currentPartitionCount(processing) === 1 ? NO_KEY : processing.newKey();
  apply(processing, key, records);
  distribute(processing, key, {
    valueType: 'CLOCK',
    intent: command,
    commandValue: { type: 'CLOCK', value },
  });
  processing.respond('CLOCK', event, key, value);
}

interface ClockRecords {
  readonly command: ClockChangeIntent;
  readonly event: EventIntentOf<'CLOCK'>;
  readonly value: ClockValue;
}

/** Returns the CLOCK command and event that change a clock to the given setting, whatever its setting was before. */
function recordsOf({ isPinned, valueMs }: Omit<ClockSetting, 'key'>): ClockRecords {
  if (isPinned) return { command: 'PIN', event: 'PINNED', value: { time: valueMs, offset: 0 } };
  const value = { time: 0, offset: valueMs };
  return valueMs === 0
    ? { command: 'RESET', event: 'RESETTED', value }
    : { command: 'SET_OFFSET', event: 'OFFSET_SET', value };
}

function apply(processing: Processing, key: Key, { event, value }: ClockRecords): void {
  processing.event('CLOCK', event, key, value);
  processing.afterCommit({ kind: 'clock-changed' });
}
