/** The progress of a transfer or another long task: a bar on a terminal, and elsewhere a plain line at intervals. */
import type { WriteStream } from 'node:tty';
import { formatProgress } from '@grevy/protocol';
import { PROGRESS_BAR } from '../limits.js';
import { counted } from './counted.js';
import { ProgressLine } from './progress-line.js';

export class ProgressBar {
  readonly #line: ProgressLine;
  /** Undefined while the amount of work is unknown. */
  #progress: { readonly share: number; readonly text: string } | undefined;
  #startedMs = 0;
  #drawnMs = 0;

  /**
   * Creates the progress bar.
   * @param isWanted whether to show progress; it is false if a program reads the output
   */
  constructor(
    private readonly title: string,
    private readonly isWanted: boolean,
    private readonly stream: WriteStream = process.stderr,
  ) {
    this.#line = new ProgressLine(isWanted, stream);
  }

  readonly update = (doneBytes: number, totalBytes: number): void => {
    if (totalBytes > 0)
      this.#progress = { share: doneBytes / totalBytes, text: formatProgress({ doneBytes, totalBytes }) };
  };

  /** Reports a number of items. It redraws the bar itself, because work that blocks the thread lets no timer fire. */
  count(done: number, total: number, noun: string): void {
    this.#progress = { share: done / total, text: `${done.toLocaleString('en')} of ${counted(total, noun)}` };
    if (this.isWanted && performance.now() - this.#drawnMs >= this.#intervalMs) this.#draw();
  }

  /** Lets the caller write lines above the bar. */
  interrupted(write: () => void): void {
    this.#line.interrupted(write);
  }

  /** Shows the bar until the work has ended. Pass work that calls `count` as a function, so that it begins after the bar. */
  async during<Result>(work: Promise<Result> | (() => Result | Promise<Result>)): Promise<Result> {
    this.#startedMs = this.#drawnMs = performance.now();
    this.#line.show(this.#text());
    const timer = this.isWanted ? setInterval(() => this.#draw(), this.#intervalMs) : undefined;
    try {
      return await (typeof work === 'function' ? work() : work);
    } finally {
      clearInterval(timer);
      this.#line.clear();
    }
  }

  get #intervalMs(): number {
    return this.stream.isTTY ? PROGRESS_BAR.redrawMs : PROGRESS_BAR.plainLineMs;
  }

  #draw(): void {
    this.#drawnMs = performance.now();
    if (this.stream.isTTY) this.#line.show(this.#text());
    else this.stream.write(`${this.#text()}\n`);
  }

  #text(): string {
    const seconds = Math.floor((performance.now() - this.#startedMs) / 1_000);
    if (this.#progress === undefined) return `${this.title} (${seconds} s)`;
    const { columns } = PROGRESS_BAR;
    const bar = '#'.repeat(Math.floor(columns * this.#progress.share)).padEnd(columns, '-');
    return `${this.title}${this.stream.isTTY ? ` [${bar}]` : ':'} ${this.#progress.text}, ${seconds} s`;
  }
}
