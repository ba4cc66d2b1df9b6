/**
 * A command that a scheduled check finds to be due. The partition writes it into its log without a source
 * (spec 10 §1.6).
 */
import type { AnyRecord, CommandIntentOf, Key, ValueOf, ValueType } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';

export interface DueCommandOf<V extends ValueType> {
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  readonly key: Key;
  readonly value: ValueOf<V>;
}

export type DueCommand = { [V in ValueType]: DueCommandOf<V> }[ValueType];

/** The result of one run of a check. `more` means that the run hit its limit, and should be repeated after these commands. */
export interface DueCommands {
  readonly commands: readonly DueCommand[];
  readonly more: boolean;
}

/**
 * Finds up to `limit` commands that are due at `now` (epoch ms). It skips keys whose command is in the log but not yet processed.
 */
export type DueCheck = (
  state: EngineState,
  now: number,
  limit: number,
  isScheduled: (key: number) => boolean,
) => DueCommands;

/** Returns the keys of the timers, jobs, messages or idempotency keys that a due command refers to. */
export function dueKeysOf(command: DueCommand | AnyRecord): readonly Key[] {
  if (command.valueType === 'IDEMPOTENCY_KEY') return command.value.expiredKeys;
  return command.valueType === 'MESSAGE_BATCH' ? command.value.messageKeys : [command.key];
}

/**
 * Returns up to `limit` keys of entities that are due, such as timers, and whether more are due. An entity is skipped if the
 * command that handles it has already been scheduled.
 */
export function takeDueKeys(
  dueKeys: Iterable<number>,
  limit: number,
  isScheduled: (key: number) => boolean,
): { readonly keys: readonly number[]; readonly more: boolean } {
  const keys: number[] = [];
  for (const key of dueKeys) {
    if (isScheduled(key)) continue;
    if (keys.length >= limit) return { keys, more: true };
    keys.push(key);
  }
  return { keys, more: false };
}

/** Like `takeDueKeys`, but builds one command for each key. */
export function takeDue(
  dueKeys: Iterable<number>,
  limit: number,
  isScheduled: (key: number) => boolean,
  commandOf: (key: number) => DueCommand | undefined,
): DueCommands {
  const { keys, more } = takeDueKeys(dueKeys, limit, isScheduled);
  return { commands: keys.flatMap((key) => commandOf(key) ?? []), more };
}
