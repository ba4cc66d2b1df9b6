/** The state that a notification exporter stores with its position, from which the partition's next leader resumes. */
import type { TaskEvent } from '../tasks/task-event.js';
import type { DuePlace } from '../tasks/task-source.js';
import type { OutboxEntry } from './outbox.js';

/**
 * Identifies the log records from before notifications were enabled. Such a record is at or before `position`, and is older than
 * `beforeMs`.
 */
export interface History {
  readonly position: number;
  readonly beforeMs: number;
}

export interface StoredState {
  readonly history: History;
  readonly watermark: DuePlace;
  readonly outbox: readonly OutboxEntry<TaskEvent>[];
}

export function encodeState(state: StoredState): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(state));
}

export function decodeState(metadata: Uint8Array): StoredState {
  return JSON.parse(new TextDecoder().decode(metadata)) as StoredState;
}
