/** Limits how often a log says the same thing, so that a failure which is reported for each item does not bury other errors. */
import type { Runtime, Timer } from '@grevy/protocol';
import {
  LOG_PERIOD_MS,
  MAX_KINDS_OF_LINES,
  MAX_LINE_KIND_LENGTH,
  SIMILAR_LINES_PER_PERIOD,
} from './limits.js';

/** Admits a number of lines in each period, and counts the others. */
export class LogWindow {
  #beganMs = -Infinity;
  #admitted = 0;
  #omitted = 0;

  constructor(
    private readonly linesPerPeriod = SIMILAR_LINES_PER_PERIOD,
    private readonly periodMs = LOG_PERIOD_MS,
  ) {}

  admits(nowMs: number): boolean {
    if (nowMs - this.#beganMs >= this.periodMs) {
      this.#beganMs = nowMs;
      this.#admitted = 0;
    }
    if (this.#admitted >= this.linesPerPeriod) {
      this.#omitted += 1;
      return false;
    }
    this.#admitted += 1;
    return true;
  }

  /** Counts lines that the caller has omitted without calling `admits`. */
  omit(count: number): void {
    this.#omitted += count;
  }

  /** How many lines were left out since the last call. */
  takeOmitted(): number {
    const omitted = this.#omitted;
    this.#omitted = 0;
    return omitted;
  }
}

/** Writes a log line. The function must append `note`, which may be empty, to the message of that line. */
export type WriteLine = (note: string) => void;

interface Kind {
  readonly window: LogWindow;
  lastOmitted: WriteLine | undefined;
}

/** The key that all kinds of lines beyond `MAX_KINDS_OF_LINES` share. */
const OTHER_KINDS = '';

/**
 * Limits the rate of log lines, separately for each kind of line. Lines are of one kind if they differ only in words with digits,
 * such as keys. When a period ends, the last suppressed line is written, with a count of the other suppressed lines.
 */
export class SimilarLines {
  readonly #kinds = new Map<string, Kind>();
  #timer: Timer | undefined;

  constructor(private readonly runtime: Runtime) {}

  /**
   * Writes a line, unless too many similar lines have been written in this period.
   * @param text the text that decides which lines count as similar
   */
  offer(text: string, write: WriteLine): void {
    const kind = this.#kindOf(text);
    this.#timer ??= this.runtime.after(LOG_PERIOD_MS, () => this.flush());
    if (kind.window.admits(this.runtime.monotonicMs())) write('');
    else kind.lastOmitted = write;
  }

  /** Ends the period and writes the summaries of omitted lines. A program should call this before it exits. */
  flush(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    const kinds = [...this.#kinds.values()];
    this.#kinds.clear();
    for (const { window, lastOmitted } of kinds) {
      const others = window.takeOmitted() - 1;
      lastOmitted?.(others === 0 ? '' : ` (similar lines left out: ${others})`);
    }
  }

  #kindOf(text: string): Kind {
    const own = text.slice(0, MAX_LINE_KIND_LENGTH).replace(/\w+/g, (word) => (/\d/.test(word) ? '#' : word));
    const name = this.#kinds.has(own) || this.#kinds.size < MAX_KINDS_OF_LINES ? own : OTHER_KINDS;
    const kind = this.#kinds.get(name) ?? { window: new LogWindow(), lastOmitted: undefined };
    this.#kinds.set(name, kind);
    return kind;
  }
}
