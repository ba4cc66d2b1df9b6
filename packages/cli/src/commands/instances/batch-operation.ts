/**
 * Applies a change to all rows that a search finds. It selects and counts the rows, asks for confirmation, and then changes them
 * one by one.
 *
 * Invariant: only the counted rows are changed. Rows that begin to match in the meantime are left alone.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Filter } from '@grevy/api/search';
import { RestFailure, type RestClient } from '../../rest/rest-client.js';
import { searchRows } from '../../rest/search-rows.js';
import {
  BUSY_PAUSE_MS,
  CHANGES_IN_FLIGHT,
  DEFAULT_LISTED_ROWS,
  MAX_BUSY_RESPONSES,
  MAX_SELECTED_ROWS,
} from '../../limits.js';
import { confirm } from '../../terminal/confirm.js';
import { counted } from '../../terminal/counted.js';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { lineWidth, printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { tableText, type Column } from '../../terminal/table.js';
import { noteProcessSpelling } from '../process-hint.js';
import { formatText, joinLines } from '../../terminal/format-text.js';

export interface BatchOptions extends OutputOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

/** The result of a request for a row that has turned out not to need the change. */
export const UNCHANGED = Symbol('unchanged');

type Send<Row> = (row: Row, selected: readonly Row[]) => Promise<unknown>;

export interface Change<Row> {
  /** The path of the search, below `/v2`. */
  readonly path: string;
  readonly filter: Filter;
  /** Filters the found rows down to those that need the change. The remaining rows are skipped silently. */
  readonly concerned?: (found: readonly Row[]) => Promise<readonly Row[]>;
  /**
   * Excludes the found rows to which the change cannot be applied. The command lists the excluded rows, and ends with a failure.
   */
  readonly narrow?: ((found: readonly Row[]) => Narrowed<Row>) | undefined;
  /** The field by which the rows are sorted and identified in messages. */
  readonly keyField: keyof Row & string;
  readonly columns: readonly Column<Row>[];
  /** The verb for the prompt, such as `Cancel`. The field `done` has its past tense, such as `Cancelled`. */
  readonly verb: string;
  readonly done: string;
  /** The noun for one row in messages, such as `process instance`. */
  readonly noun: string;
  /** The target of the change in messages, such as `to version 2 of order`. */
  readonly destination?: string;
  /** Whether the user has selected the row by its key, in which case no confirmation is needed. */
  readonly isCertain: boolean;
  readonly apply: Send<Row>;
  /**
   * The function that is called for each item instead of `apply` in a dry run. If it is set, the dry run also prints the output
   * of `report`, and fails if the server rejects an item.
   */
  readonly dryRun?: Send<Row>;
  /**
   * Checks the changed rows afterwards, and returns those for which the accepted change did not have the intended effect. They
   * count as failed.
   */
  readonly verify?: (changed: readonly Row[]) => Promise<readonly Failed[]>;
  /** Prints the result of a dry run if the plain list of rows is not enough. `notes` names the rows that are left out. */
  readonly preview?: (rows: readonly Row[], notes: readonly string[]) => Promise<void>;
  /** Lines that a person should read before confirming. */
  readonly warnings?: (rows: readonly Row[]) => Promise<readonly string[]>;
  /** Runs after the confirmation, before the first row is changed. */
  readonly prepare?: (rows: readonly Row[]) => Promise<void>;
  /** Returns further output that follows the counts in the result: lines of text, and fields for JSON. */
  readonly report?: () => Report;
  /** The rows of one group are changed one after the other, in their order. */
  readonly groupOf?: ((row: Row) => string) | undefined;
}

export interface Report {
  /** The warnings, which are printed before all other output. */
  readonly warnings?: readonly string[];
  readonly lines: readonly string[];
  readonly fields: object;
}

export interface Narrowed<Row> {
  readonly rows: readonly Row[];
  readonly leftOut: readonly Failed[];
}

export interface Failed {
  readonly key: string;
  readonly message: string;
}

/**
 * Selects the rows, asks for confirmation, and applies the change to each row.
 * @throws CommandFailure with the reasons if a row could not be changed
 */
export async function runBatchOperation<Row extends object>(
  rest: RestClient,
  change: Change<Row>,
  options: BatchOptions,
): Promise<void> {
  const { verb, done, noun } = change;
  const isForPeople = options.json !== true;
  const matching = await selectedRows(rest, change);
  if (matching.length === 0 && isForPeople) await noteProcessSpelling(rest, change.filter);
  const found = (await change.concerned?.(matching)) ?? matching;
  const { rows, leftOut } = change.narrow?.(found) ?? { rows: found, leftOut: [] };
  const notes = reasons(leftOut, noun, 'would be left out');
  if (options.dryRun === true && change.preview !== undefined) return change.preview(rows, notes);
  if (options.dryRun === true) return printDryRun({ rows, leftOut }, change, options);
  if (rows.length > 0 && options.yes !== true && !change.isCertain) {
    const question = joinLines([
      ...notes,
      ...((await change.warnings?.(rows)) ?? []),
      `${verb} ${formatObject(rows.length, change)}`,
    ]);
    await confirm(question, isForPeople, 'Confirm with --yes, or preview with --dry-run');
  }
  await change.prepare?.(rows);
  const outcome = await sendAll(rows, change.apply, change.keyField, options, change.groupOf);
  const rejected = [...leftOut, ...outcome.failed];
  const rejectedKeys = new Set(rejected.map(({ key }) => key));
  const ineffective =
    (await change.verify?.(rows.filter((row) => !rejectedKeys.has(String(row[change.keyField]))))) ?? [];
  const failed = [...rejected, ...ineffective];
  const count = rows.length + leftOut.length;
  const result = { selected: count, changed: count - failed.length - outcome.unchanged, failed };
  const { warnings = [], lines = [], fields = {} } = change.report?.() ?? {};
  const summary = `${done} ${formatObject(result.changed, change)}.`;
  printResult(options, joinLines([...warnings, summary, ...lines]), { ...result, ...fields });
  const failures = [
    ...reasons(rejected, noun, 'could not be changed'),
    ...reasons(ineffective, noun, 'did not get the intended result'),
  ];
  if (failures.length > 0) throw new CommandFailure(failures.join('\n'));
}

async function printDryRun<Row extends object>(
  { rows, leftOut }: Narrowed<Row>,
  change: Change<Row>,
  options: BatchOptions,
): Promise<void> {
  const { verb, noun, columns, keyField, dryRun } = change;
  const { failed, unchanged } =
    dryRun === undefined ? { failed: [], unchanged: 0 } : await sendAll(rows, dryRun, keyField, options);
  const { warnings = [], lines = [], fields = {} } = (dryRun && change.report?.()) ?? {};
  const shown = rows.slice(0, DEFAULT_LISTED_ROWS);
  const more = rows.length > shown.length ? `\n… and ${counted(rows.length - shown.length, noun)} more` : '';
  const table = rows.length === 0 ? '' : `${tableText(columns, shown, lineWidth())}${more}\n`;
  const summary = `This would ${verb.toLowerCase()} ${formatObject(rows.length - failed.length - unchanged, change)}.`;
  printResult(
    options,
    warnings.map((line) => `${joinLines([line])}\n`).join('') +
      table +
      joinLines([summary, ...lines, ...reasons(leftOut, noun, 'would be left out')]),
    {
      items: rows,
      ...(leftOut.length > 0 && { leftOut }),
      ...(failed.length > 0 && { failed }),
      ...fields,
    },
  );
  if (failed.length > 0) throw new CommandFailure(reasons(failed, noun, 'would be rejected').join('\n'));
}

function formatObject<Row>(count: number, { noun, destination }: Change<Row>): string {
  return `${counted(count, noun)}${destination === undefined ? '' : ` ${destination}`}`;
}

/** All rows of a search, in the order of their keys. */
export async function selectedRows<Row extends object>(
  rest: RestClient,
  { path, filter, keyField, noun }: Pick<Change<Row>, 'path' | 'filter' | 'keyField' | 'noun'>,
): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for await (const row of searchRows<Row>(rest, path, { filter, sort: [{ field: keyField }] }))
    if (rows.push(row) > MAX_SELECTED_ROWS)
      throw new UsageFailure(
        `The search finds more than ${counted(MAX_SELECTED_ROWS, noun)} (MAX_SELECTED_ROWS); narrow it and do one part after the other`,
      );
  return rows;
}

/** Sends a request for each row, a few at a time, and shows the progress. */
export async function sendAll<Row extends object>(
  rows: readonly Row[],
  send: Send<Row>,
  keyField: keyof Row,
  options: OutputOptions,
  groupOf = (row: Row) => String(row[keyField]),
): Promise<{ readonly failed: readonly Failed[]; readonly unchanged: number }> {
  const progress = new ProgressLine(options.json !== true);
  const failed: Failed[] = [];
  const waiting = Map.groupBy(rows, groupOf).values();
  let ended = 0;
  let unchanged = 0;
  const work = async (): Promise<void> => {
    // All concurrent loops share one iterator, so each group is processed exactly once.
    for (const group of waiting)
      for (const row of group) {
        const outcome = await outcomeOf(() => send(row, rows));
        if (outcome instanceof RestFailure)
          failed.push({ key: String(row[keyField]), message: outcome.message });
        if (outcome === UNCHANGED) unchanged++;
        progress.show(`${++ended} of ${rows.length}, ${failed.length} failed`);
      }
  };
  await Promise.all(Array.from({ length: CHANGES_IN_FLIGHT }, work)).finally(() => progress.clear());
  return { failed, unchanged };
}

/** The result of the request, or the server's rejection. The request is retried while the server is busy. */
async function outcomeOf(send: () => Promise<unknown>): Promise<unknown> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof RestFailure)) throw error;
      if (!error.isBusy || attempt === MAX_BUSY_RESPONSES) return error;
      await delay(BUSY_PAUSE_MS);
    }
  }
}

/** Formats the reasons of the failures, the most frequent first. Messages that differ only in their keys are counted together. */
function reasons(failed: readonly Failed[], noun: string, outcome: string): readonly string[] {
  if (failed.length === 0) return [];
  const groups = new Map<string, { count: number; readonly first: Failed }>();
  for (const each of failed) {
    const kind = each.message.replaceAll(/\d{16,}/g, '#');
    const group = groups.get(kind);
    if (group === undefined) groups.set(kind, { count: 1, first: each });
    else group.count++;
  }
  const lines = [...groups.values()]
    .sort((left, right) => right.count - left.count)
    .map(({ count, first }) => `  ${count}, such as ${first.key}: ${formatText(first.message)}`);
  return [`${counted(failed.length, noun)} ${outcome}:`, ...lines];
}
