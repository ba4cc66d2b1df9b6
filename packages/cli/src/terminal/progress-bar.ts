/** The progress of a transfer: a bar on a terminal, and elsewhere a plain line at intervals. */
import type { WriteStream } from 'node:tty';
import { formatProgress } from '@grevy/protocol';
import { PROGRESS_BAR } from '../limits.js';
import { ProgressLine } from './progress-line.js';

export class ProgressBar {
  readonly #line: ProgressLine;
  #bytes = { doneBytes: 0, totalBytes: 0 };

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
    this.#bytes = { doneBytes, totalBytes };
  };

  /** Lets the caller write lines above the bar. */
  interrupted(write: () => void): void {
    this.#line.interrupted(write);
  }

  async during<Result>(work: Promise<Result>): Promise<Result> {
    if (!this.isWanted) return work;
    const { stream } = this;
    const startedMs = performance.now();
    const text = (): string => this.#text(Math.floor((performance.now() - startedMs) / 1_000));
    this.#line.show(text());
    const timer = stream.isTTY
      ? setInterval(() => this.#line.show(text()), PROGRESS_BAR.redrawMs)
      : setInterval(() => stream.write(`${text()}\n`), PROGRESS_BAR.plainLineMs);
    try {
      return await work;
    } finally {
      clearInterval(timer);
      this.#line.clear();
    }
  }

  #text(seconds: number): string {
    const { doneBytes, totalBytes } = this.#bytes;
    if (totalBytes === 0) return `${this.title} (${seconds} s)`;
    const { columns } = PROGRESS_BAR;
    const bar = '#'.repeat(Math.floor((columns * doneBytes) / totalBytes)).padEnd(columns, '-');
    return `${this.title}${this.stream.isTTY ? ` [${bar}]` : ':'} ${formatProgress(this.#bytes)}, ${seconds} s`;
  }
}
