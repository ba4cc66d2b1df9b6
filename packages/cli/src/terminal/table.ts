/**
 * Tables for terminals: each column is as wide as its longest cell, unless it is narrowed to fit the terminal. Table
 * libraries wrap cells or draw frames, whereas this one has to truncate long texts but never keys. Character widths
 * come from `string-width`, because Unicode changes them every year.
 */
import stringWidth from 'string-width';
import { MIN_CUT_COLUMN_WIDTH } from '../limits.js';
import { formatText } from './format-text.js';

export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => string;
  /** Whether long cells may be truncated to fit the terminal. Keys must not be truncated, because people copy them. */
  readonly canBeCut?: boolean;
}

const GAP = '  ';

/**
 * Formats a table with a header, and omits empty columns.
 * @param width the terminal's width in characters, or Infinity if the output is not a terminal and nothing is truncated
 */
export function tableText<Row>(columns: readonly Column<Row>[], rows: readonly Row[], width: number): string {
  const filled = columns
    .map(({ title, cell, canBeCut = false }) => ({
      canBeCut,
      cells: [title, ...rows.map((row) => formatText(cell(row)))],
    }))
    .filter(({ cells }) => cells.slice(1).some((cell) => cell !== ''));
  const widths = fittingWidths(
    filled.map(({ cells, canBeCut }) => ({
      width: cells.reduce((widest, cell) => Math.max(widest, stringWidth(cell)), 0),
      canBeCut,
    })),
    width - GAP.length * (filled.length - 1),
  );
  return ['', ...rows]
    .map((_, line) =>
      filled
        .map(({ cells }, column) => padded(cells[line] ?? '', widths[column] ?? 0))
        .join(GAP)
        .trimEnd(),
    )
    .join('\n');
}

/** Narrows the widest column that may be truncated, until the table fits or no column can shrink further. */
function fittingWidths(
  columns: readonly { readonly width: number; readonly canBeCut: boolean }[],
  available: number,
): readonly number[] {
  const widths = columns.map(({ width }) => width);
  let excess = widths.reduce((sum, width) => sum + width, 0) - available;
  for (; excess > 0; excess--) {
    let widest = -1;
    for (const [index, { canBeCut }] of columns.entries()) {
      const width = widths[index] ?? 0;
      if (canBeCut && width > MIN_CUT_COLUMN_WIDTH && width > (widths[widest] ?? 0)) widest = index;
    }
    if (widest < 0) break;
    widths[widest] = (widths[widest] ?? 0) - 1;
  }
  return widths;
}

function padded(cell: string, width: number): string {
  const cut = cutToWidth(cell, width);
  return cut + ' '.repeat(Math.max(0, width - stringWidth(cut)));
}

/**
 * The segmenter is created on first use, because it takes megabytes of memory, and a server loads this module without needing it.
 */
let characters: Intl.Segmenter | undefined;

/**
 * Truncates a text to a display width, and marks the cut with an ellipsis. It never splits a character that consists of several
 * code points.
 */
export function cutToWidth(text: string, width: number): string {
  if (stringWidth(text) <= width) return text;
  let beginning = '';
  let used = 1;
  characters ??= new Intl.Segmenter();
  for (const { segment } of characters.segment(text)) {
    used += stringWidth(segment);
    if (used > width) break;
    beginning += segment;
  }
  return `${beginning}…`;
}
