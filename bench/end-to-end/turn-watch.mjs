// What the longest turn of this thread's loop was made of, as Linux counts it: time on a processor, and time in the queue for
// one. The first is the stall on a machine with processors to spare.
import { existsSync, openSync, readSync } from 'node:fs';

const SCHEDULER_FIGURES = '/proc/thread-self/schedstat';
/** A turn seems longer by up to this. */
const LOOK_MS = 2;

export class TurnWatch {
  #file = openSync(SCHEDULER_FIGURES);
  #text = Buffer.alloc(64);
  #before = this.#look();
  /** The turn that took longest, in ms. */
  longest = { ms: 0, runningMs: 0, queuedMs: 0 };
  /** The most processor time of any turn, in ms. */
  longestRunningMs = 0;

  /** Undefined on other systems. */
  static start() {
    if (!existsSync(SCHEDULER_FIGURES)) return undefined;
    const watch = new TurnWatch();
    setInterval(() => watch.#turned(), LOOK_MS).unref();
    return watch;
  }

  reset() {
    this.longest = { ms: 0, runningMs: 0, queuedMs: 0 };
    this.longestRunningMs = 0;
  }

  #turned() {
    const now = this.#look();
    const [ms, runningMs, queuedMs] = now.map((figure, place) => Math.round(figure - this.#before[place]));
    this.#before = now;
    if (ms > this.longest.ms) this.longest = { ms, runningMs, queuedMs };
    this.longestRunningMs = Math.max(this.longestRunningMs, runningMs);
  }

  #look() {
    const length = readSync(this.#file, this.#text, 0, this.#text.length, 0);
    const [runningNs, queuedNs] = this.#text.toString('latin1', 0, length).split(' ');
    return [performance.now(), runningNs / 1e6, queuedNs / 1e6];
  }
}
