/** The SQL function that selects entries from a page of the index of members. */
import {
  ENTRIES_PER_ROW,
  INDEXED_VALUE_LENGTH,
  MEMBERS_PER_DOCUMENT,
  SKIPPED_CHARACTERS_PER_ROW,
} from '../../limits.js';
import { noteReadRows } from '../long-search.js';
import type { Database } from '../sqlite.js';
import { END_OF_VALUE, firstLineFrom, LINE_BREAK, parseEntry, type ValueRange } from './page-entries.js';

export interface EntrySelection {
  readonly ranges: readonly ValueRange[];
  /** If this is set, an entry that has its whole value is selected only if it contains one of these texts. */
  readonly substrings: readonly string[] | undefined;
}

/**
 * Registers the SQL function `membersInPage(entries, selection)`. It returns a JSON object with the beginning of each selected
 * entry. The name of that property is the distance of the document times `MEMBERS_PER_DOCUMENT`, plus the member's index.
 */
export function addPageReading(database: Database): void {
  let last = { json: '', read: readerOf({ ranges: [], substrings: undefined }) };
  database.function('membersInPage', (page, json) => {
    if (last.json !== json)
      last = { json: String(json), read: readerOf(JSON.parse(String(json)) as EntrySelection) };
    return last.read(String(page));
  });
}

function readerOf({ ranges, substrings }: EntrySelection): (page: string) => string {
  const disjoint = disjointRanges(ranges);
  const entriesIn =
    substrings === undefined ? (lines: string) => lines.split(LINE_BREAK) : finderOf(substrings);
  return (page) => {
    const found: string[] = [];
    let characters = 0;
    for (const [from, after] of disjoint) {
      const [start, end] = [firstLineFrom(page, from), firstLineFrom(page, after)];
      if (start >= end) continue;
      characters += end - start;
      for (const entry of entriesIn(page.slice(start, end - 1))) {
        const { beginning, distance, index } = parseEntry(entry);
        found.push(`"${distance * MEMBERS_PER_DOCUMENT + index}":${JSON.stringify(beginning)}`);
      }
    }
    noteReadRows(Math.max(found.length / ENTRIES_PER_ROW, characters / SKIPPED_CHARACTERS_PER_ROW));
    return `{${found.join()}}`;
  };
}

/** Joins the ranges that overlap, so that no entry is selected twice. */
function disjointRanges(ranges: readonly ValueRange[]): readonly ValueRange[] {
  const joined: [string, string][] = [];
  for (const [from, after] of ranges.toSorted(([one], [other]) => (one < other ? -1 : Number(one > other)))) {
    const last = joined.at(-1);
    if (last === undefined || last[1] < from) joined.push([from, after]);
    else if (last[1] < after) last[1] = after;
  }
  return joined;
}

/** Returns a function that finds the entries that contain one of the texts, or that have only the beginning of their value. */
function finderOf(substrings: readonly string[]): (lines: string) => readonly string[] {
  const pattern = new RegExp(substrings.map((text) => RegExp.escape(text)).join('|'), 'g');
  const nextMatch = (lines: string, from: number): number => {
    pattern.lastIndex = from;
    return pattern.exec(lines)?.index ?? Infinity;
  };
  // The lengths are compared here, because a pattern that counts characters takes several times as long.
  return (lines) => {
    const found: string[] = [];
    let match = nextMatch(lines, 0);
    for (let start = 0; start < lines.length;) {
      const lineBreak = lines.indexOf(LINE_BREAK, start);
      const end = lineBreak < 0 ? lines.length : lineBreak;
      const isLong =
        end - start > INDEXED_VALUE_LENGTH &&
        lines.lastIndexOf(END_OF_VALUE, end) - start >= INDEXED_VALUE_LENGTH;
      if (isLong || match < end) found.push(lines.slice(start, end));
      if (match <= end) match = nextMatch(lines, end + 1);
      start = end + 1;
    }
    return found;
  };
}
