/**
 * Shows one line of progress at the bottom of a terminal, on standard error by default, and removes it when the work is done.
 *
 * Invariant: nothing is written unless the stream is a terminal, so no program ever reads the line.
 */
import type { WriteStream } from 'node:tty';
import { formatText } from './format-text.js';

const USUAL_WIDTH = 80;
const CLEAR_LINE = '\r\u001B[2K';

export class ProgressLine {
  #text: string | undefined;
  readonly #terminal: WriteStream | undefined;

  /**
   * Creates the progress line.
   * @param isWanted whether to show progress; it is false if a program reads the output
   */
  constructor(isWanted: boolean, stream: WriteStream = process.stderr) {
    this.#terminal = isWanted && stream.isTTY ? stream : undefined;
  }

  show(text: string): void {
    if (this.#terminal === undefined || text === this.#text) return;
    this.#text = text;
    // The text is truncated, because a wrapped line could not be cleared completely. Some terminals report no width.
    const width = this.#terminal.columns > 0 ? this.#terminal.columns : USUAL_WIDTH;
    this.#terminal.write(`${CLEAR_LINE}${formatText(text).slice(0, width - 1)}`);
  }

  clear(): void {
    if (this.#terminal === undefined || this.#text === undefined) return;
    this.#text = undefined;
    this.#terminal.write(CLEAR_LINE);
  }

  /** Lets the caller write lines, and then redraws the progress below them. */
  interrupted(write: () => void): void {
    const text = this.#text;
    this.clear();
    write();
    if (text !== undefined) this.show(text);
  }

  /** Shows the elapsed seconds until the work resolves or rejects. */
  async during<T>(text: string, work: Promise<T>): Promise<T> {
    if (this.#terminal === undefined) return work;
    const startedMs = performance.now();
    const show = (): void => this.show(`${text} (${Math.floor((performance.now() - startedMs) / 1_000)} s)`);
    show();
    const timer = setInterval(show, 1_000);
    try {
      return await work;
    } finally {
      clearInterval(timer);
      this.clear();
    }
  }
}
