/** User-perceived characters (extended grapheme clusters), for `\X` and `\b{g}`. */
import { MAX_GRAPHEME_LENGTH } from './limits.js';

let segmenter: Intl.Segmenter | undefined;

/** Segments a text into grapheme clusters. The segmenter is created lazily, because it is rarely needed and takes megabytes. */
function clustersOf(text: string): Intl.Segments {
  segmenter ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
  return segmenter.segment(text);
}

/** Length in UTF-16 units of the cluster that begins at a position; 0 at the end of the text. */
export function graphemeLengthAt(text: string, position: number): number {
  const ahead = text.slice(position, position + MAX_GRAPHEME_LENGTH);
  return clustersOf(ahead).containing(0)?.segment.length ?? 0;
}

export function isGraphemeBoundary(text: string, position: number): boolean {
  if (position === text.length) return true;
  const start = Math.max(position - MAX_GRAPHEME_LENGTH, 0);
  const around = text.slice(start, position + MAX_GRAPHEME_LENGTH);
  return clustersOf(around).containing(position - start)?.index === position - start;
}
