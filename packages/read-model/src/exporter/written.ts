/** What the writing threads tell everybody in the process after each transaction, and what others tell them. */
import { BroadcastChannel } from 'node:worker_threads';
import type { NewIncidents } from '../entities/incidents/new-incidents.js';
import type { Change, Progress } from '../progress.js';

export interface Written {
  readonly progress: Progress;
  readonly change: Change;
  readonly incidents: NewIncidents;
}

/** Somebody waits until the read model shows this record. */
export interface Awaited {
  readonly partitionId: number;
  readonly position: number;
}

export function writtenChannel(file: string): BroadcastChannel {
  return channel(`grevy-read-model ${file}`);
}

/** Carries `Awaited` to the writing threads. */
export function awaitedChannel(file: string): BroadcastChannel {
  return channel(`grevy-read-model awaited ${file}`);
}

/** Reaches all threads; it does not keep the process alive. */
function channel(name: string): BroadcastChannel {
  const opened = new BroadcastChannel(name);
  opened.unref();
  return opened;
}
