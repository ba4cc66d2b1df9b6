/** What an exporter of notifications stores with its position, and the next leader of the partition continues from. */
import type { TaskEvent } from '../tasks/task-event.js';
import type { DuePlace } from '../tasks/task-source.js';
import type { OutboxEntry } from './outbox.js';

/** The records from before notifications were switched on: those up to the position that are also older than the time. */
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
