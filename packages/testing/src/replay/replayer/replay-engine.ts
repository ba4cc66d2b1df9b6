/** The interface of the engine that a replay drives, which is either the shadow run's engine or the test generator. */
import type { EngineState } from '@grevy/engine';
import {
  valueTypeDescription,
  type AnyRecord,
  type InputOf,
  type IntentOf,
  type JsonDocument,
  type Key,
  type RecordOf,
  type Sender,
  type ValueType,
} from '@grevy/protocol';

/** The engine that a replay drives. Every method that processes commands may throw `FailedCommand`. */
export interface ReplayEngine {
  readonly state: EngineState;
  /** The callback that receives every event of the instance. The replay sets it. */
  onEvent: (event: AnyRecord) => void;
  /** Prepares the clock and the definitions for the recorded batch with this index. */
  beginBatch(index: number): void;
  start(start: Start): void;
  send(command: Draft, sender: Sender | undefined): void;
  /** Applies a recorded value directly: a cluster variable, a global listener or a nondeterministic result. */
  apply(event: Draft): void;
  /**
   * Processes the next follow-up command, and returns whether there was one.
   * @param isPreferred selects a command to process ahead of the others
   */
  step(isPreferred?: (command: AnyRecord) => boolean): boolean;
  isWaiting(intent: IntentOf<'PROCESS_INSTANCE'>, key: Key): boolean;
}

export type Start =
  | { readonly creation: InputOf<'PROCESS_INSTANCE_CREATION'>; readonly sender: Sender | undefined }
  | { readonly startEventId: string; readonly variables: JsonDocument };

export type DraftOf<V extends ValueType> = Pick<RecordOf<V>, 'valueType' | 'intent' | 'key' | 'value'>;

/** A log record with only its value type, intent, key and value. */
export type Draft = { [V in ValueType]: DraftOf<V> }[ValueType];

export function draft<V extends ValueType>(
  valueType: V,
  intent: IntentOf<V>,
  key: Key,
  value: InputOf<V>,
): Draft {
  const made: Record<keyof Draft, unknown> = {
    valueType,
    intent,
    key,
    value: valueTypeDescription(valueType).value.create(value),
  };
  // The cast is needed because TypeScript loses the link between a value type and its schema in the lookup.
  return made as Draft;
}

/** Thrown if Grevy rejects or fails on a command that the recorded source system had accepted. */
export class FailedCommand extends Error {
  override readonly name = 'FailedCommand';
}
