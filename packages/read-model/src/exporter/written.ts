/** The messages that the writing threads publish about their changes, and the messages that they receive from other threads. */
import { BroadcastChannel } from 'node:worker_threads';
import type { NewIncidents } from '../entities/incidents/new-incidents.js';
import type { Change, Progress } from '../progress.js';

/**
 * A message that announces changes up to this log position which are not in the database yet. They are written as soon as a
 * reader waits for them.
 */
export interface Announced {
  readonly kind: 'announced';
  readonly partitionId: number;
  readonly position: number;
  readonly change: Change;
}

/**
 * The message that is published after each write transaction. Its `change` omits what earlier `Announced` messages have already
 * reported.
 */
export interface Written {
  readonly kind: 'written';
  readonly progress: Progress;
  readonly change: Change;
  readonly incidents: NewIncidents;
}

/**
 * A message from a reader to the writing threads. It says that the reader is waiting for the read model to reach this log
 * position.
 */
export interface Awaited {
  readonly partitionId: number;
  readonly position: number;
}

/** Opens the channel that carries `Announced` and `Written` messages to the readers. */
export function writtenChannel(file: string): BroadcastChannel {
  return channel(`grevy-read-model ${file}`);
}

/** Opens the channel on which readers tell the writing threads which position they are waiting for (`Awaited`). */
export function awaitedChannel(file: string): BroadcastChannel {
  return channel(`grevy-read-model awaited ${file}`);
}

/** Opens the channel on which the writing threads get a retention that changes while the server runs. */
export function retentionChannel(file: string): BroadcastChannel {
  return channel(`grevy-read-model retention ${file}`);
}

/** Opens a channel that reaches all threads and does not keep the process alive. */
function channel(name: string): BroadcastChannel {
  const opened = new BroadcastChannel(name);
  opened.unref();
  return opened;
}
