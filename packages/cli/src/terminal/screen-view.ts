/** Shows a view that is redrawn in place on a terminal. On other outputs, each change is printed below the previous one. */
import { lineWidth } from './output.js';
import { cutToWidth } from './table.js';

export class ScreenView {
  #shown: string | undefined;

  show(text: string): void {
    if (text === this.#shown) return;
    this.#shown = text;
    if (!process.stdout.isTTY) {
      process.stdout.write(`${text}\n`);
      return;
    }
    // The view is cut to the terminal's height, because further lines would scroll away and leave stale copies.
    const lines = text.split('\n').slice(0, Math.max(1, process.stdout.rows - 1));
    process.stdout.write(
      `${HOME_AND_CLEAR}${lines.map((line) => cutToWidth(line, lineWidth())).join('\n')}\n`,
    );
  }
}

const HOME_AND_CLEAR = '\u001B[H\u001B[J';
