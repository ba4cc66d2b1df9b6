/** The parts that all listings share: one search, a table that fits the terminal, and a note on the rows that are not shown. */
import type { Items, SearchPage } from '@grevy/api';
import type { Filter } from '@grevy/api/search';
import type { RestClient } from '../rest/rest-client.js';
import { DEFAULT_LISTED_ROWS, MAX_LISTED_ROWS } from '../limits.js';
import { UsageFailure } from '../terminal/failure.js';
import { formatDate } from '../terminal/format-date.js';
import { lineWidth, printResult, type OutputOptions } from '../terminal/output.js';
import { tableText, type Column } from '../terminal/table.js';
import { noteProcessSpelling } from './process-hint.js';

export interface ListingOptions extends OutputOptions {
  readonly limit?: string;
}

export interface Listing<Row> {
  /** The path of the search, below `/v2`. */
  readonly path: string;
  /** Query parameters that only reduce the server's work. */
  readonly bounds?: string;
  readonly filter: Filter;
  readonly sort: readonly { readonly field: string; readonly order: 'ASC' | 'DESC' }[];
  /** The plural noun for the rows, such as `incidents`. */
  readonly plural: string;
  readonly columns: readonly Column<Row>[];
  /** Prints the rows in place of the table. */
  readonly format?: (rows: readonly Row[]) => string;
  /** Loads further data for the rows before they are printed as text. */
  readonly prepare?: (rows: readonly Row[]) => Promise<void>;
}

export async function printListing<Row>(
  rest: RestClient,
  { path, bounds, filter, sort, plural, columns, format, prepare }: Listing<Row>,
  options: ListingOptions,
): Promise<void> {
  const page = { limit: limitOf(options.limit) };
  const query = bounds === undefined ? '' : `?${bounds}`;
  const found = await rest.send<SearchPage<Row>>('POST', path + query, { filter, sort, page });
  if (options.json !== true) await prepare?.(found.items);
  printRows(found, plural, columns, options, format);
  if (found.items.length === 0 && options.json !== true) await noteProcessSpelling(rest, filter);
}

export function printRows<Row>(
  found: SearchPage<Row>,
  plural: string,
  columns: readonly Column<Row>[],
  options: OutputOptions,
  format = (rows: readonly Row[]) => tableText(columns, rows, lineWidth()),
): void {
  const { items } = found;
  if (options.json === true || items.length > 0) {
    printResult(options, format(items), found);
  }
  if (options.json === true) return;
  // The notes about incomplete results go to stderr, so programs that read the table do not see them.
  if (found.searchedSince !== undefined && found.page.totalItems <= items.length) {
    const since = formatDate(found.searchedSince);
    process.stderr.write(
      `Only the ${plural} since ${since} were searched. A higher --limit searches older ones too.\n`,
    );
  } else if (items.length === 0) process.stderr.write(`No ${plural}.\n`);
  else if (isCut(found)) {
    process.stderr.write(`${items.length} of ${formatTotal(found)} ${plural}; --limit shows more.\n`);
  }
}

/** Prints a list that the server returns whole, without pages. */
export function printItems<Row>(
  found: Items<Row>,
  plural: string,
  columns: readonly Column<Row>[],
  options: OutputOptions,
): void {
  if (options.json !== true && found.items.length === 0) process.stderr.write(`No ${plural}.\n`);
  else printResult(options, tableText(columns, found.items, lineWidth()), found);
}

function isCut({ items, page }: SearchPage<unknown>): boolean {
  return page.hasMoreTotalItems || page.totalItems > items.length;
}

/** Formats the total of a search. It begins with "more than" if the server has stopped counting at its limit. */
export function formatTotal({ page }: Pick<SearchPage<unknown>, 'page'>): string {
  return `${page.hasMoreTotalItems ? 'more than ' : ''}${page.totalItems.toLocaleString('en')}`;
}

/**
 * Parses the value of `--limit`.
 * @throws UsageFailure if it is not a number in the allowed range
 */
export function limitOf(text: string | undefined): number {
  if (text === undefined) return DEFAULT_LISTED_ROWS;
  const limit = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (limit >= 1 && limit <= MAX_LISTED_ROWS) return limit;
  throw new UsageFailure(`--limit needs a number from 1 to ${MAX_LISTED_ROWS}, but got "${text}"`);
}
