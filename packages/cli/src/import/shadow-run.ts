/** `grevy replay --all SOURCE…`: repeats every complete instance of a source, and reports where Grevy differs (spec 37 §6). */
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { findModelFiles } from '@grevy/client';
import { shadowRun } from '@grevy/import';
import { messageOf } from '@grevy/protocol/message-of';
import { isTimeZone, type ShadowProcess, type ShadowReport } from '@grevy/testing/replay';
import { rename } from '@grevy/runtime/rename';
import { TENANT_COLUMN } from '../commands/tenant-column.js';
import { readResources } from '../commands/testing/test-files.js';
import { CommandFailure, UsageFailure } from '../terminal/failure.js';
import { formatText } from '../terminal/format-text.js';
import { lineWidth, printResult, type OutputOptions } from '../terminal/output.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { reportPage } from '../terminal/report-page.js';
import { tableText } from '../terminal/table.js';
import { SilentFailure } from '../zbctl/zbctl-command.js';
import { openSourceOfRecords, type RecordSourceFlags } from './record-source-options.js';
import { timeOption } from './time-option.js';

export interface ShadowRunFlags extends RecordSourceFlags, OutputOptions {
  readonly process?: readonly string[];
  readonly since?: string;
  readonly until?: string;
  readonly timeZone?: string;
  readonly models?: readonly string[];
  readonly report?: string;
}

/**
 * Replays every complete instance of the source, and writes the report.
 * @throws SilentFailure if the source has no complete instance, or if any instance runs differently
 */
export async function replayAll(locations: readonly string[], flags: ShadowRunFlags): Promise<void> {
  const { timeZone, report: pagePath = 'shadow-run.html' } = flags;
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    throw new UsageFailure(`--time-zone needs a zone such as Europe/Berlin, but was "${timeZone}"`);
  }
  const period = { sinceMs: timeOption('--since', flags.since), untilMs: timeOption('--until', flags.until) };
  const models = flags.models === undefined ? [] : await readResources(await findModelFiles(...flags.models));
  // A run may take hours, so check at the start that the report can be written.
  await rm(await writeDraft(pagePath, ''));
  const progress = new ProgressLine(flags.json !== true);
  let report: ShadowReport;
  try {
    const source = await openSourceOfRecords(locations, flags, progress);
    const onProgress = (text: string): void => progress.show(text);
    report = await shadowRun(source, {
      ...period,
      processIds: flags.process,
      timeZone,
      models,
      onProgress,
    }).finally(() => source.close());
  } finally {
    progress.clear();
  }
  await rename(await writeDraft(pagePath, await reportPage('shadow-run', report)), pagePath);
  printResult(flags, `${formatReport(report)}\n\nDiagrams: ${pagePath}`, { ...report, diagrams: undefined });
  const { alike, different, notRepeated } = report.total;
  if (alike === 0 || different + notRepeated > 0) throw new SilentFailure();
}

/** Writes the report page to a new file that only its owner can read, because the page contains variable values. */
async function writeDraft(pagePath: string, content: string): Promise<string> {
  const path = `${pagePath}.${process.pid}.tmp`;
  try {
    await mkdir(dirname(pagePath), { recursive: true });
    await writeFile(path, content, { mode: 0o600, flag: 'wx' });
    return path;
  } catch (cause) {
    throw new CommandFailure(`${pagePath} cannot be written: ${messageOf(cause)}`, { cause });
  }
}

function formatReport({ total, processes, findings, notes }: ShadowReport): string {
  const complete = total.alike + total.different + total.notRepeated;
  const count = (name: 'alike' | 'different' | 'notRepeated' | 'incomplete') => (row: ShadowProcess) =>
    row[name] === 0 && name !== 'alike' ? '' : String(row[name]);
  const columns = [
    { title: 'PROCESS', cell: ({ processId }: ShadowProcess) => processId, canBeCut: true },
    TENANT_COLUMN,
    { title: 'ALIKE', cell: count('alike') },
    { title: 'DIFFERENT', cell: count('different') },
    { title: 'NOT REPEATED', cell: count('notRepeated') },
    { title: 'INCOMPLETE', cell: count('incomplete') },
  ];
  const summary = [
    complete === 0
      ? 'The records have no complete instance that fits the options.'
      : `${total.alike} of ${complete} complete instances take the same path and have the same variables${processes.some(({ notCompared }) => notCompared.length > 0) ? ', apart from what was not compared' : ''}.`,
    total.running > 0 && `Still running, and alike so far: ${total.running}.`,
    total.withRecordedResults > 0 &&
      `With results of now(), uuid() or the like from the records: ${total.withRecordedResults}.`,
    total.incomplete > 0 && `Incomplete, because they began before the oldest record: ${total.incomplete}.`,
  ];
  return [
    processes.length === 0 ? '' : tableText(columns, processes, lineWidth()),
    ...processes.map(formatProblems),
    [
      ...findings.map(({ reason, remedy }) => `Warning: ${reason} ${remedy}`),
      ...notes.map((note) => `Note: ${note}`),
    ]
      .map(formatText)
      .join('\n'),
    summary.filter((line) => line !== false).join('\n'),
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

function formatProblems({ processId, causes, obstacles, notCompared }: ShadowProcess): string {
  const lines = [
    ...causes.flatMap(({ count, summary, elementId, processId: inProcess, examples: [example] }) => [
      `  ${count} different${elementId === '' ? '' : ` at '${elementId}'`}${[processId, ''].includes(inProcess) ? '' : ` of '${inProcess}'`}: ${summary}`,
      ...(example === undefined
        ? []
        : [
            `    Instance ${example.processInstanceKey}, version ${example.version}, ${example.time}`,
            `    The source ${example.recorded}`,
            `    Grevy ${example.replayed}`,
          ]),
    ]),
    ...obstacles.map(
      ({ count, reason, processInstanceKeys }) =>
        `  ${count} not repeated, such as ${processInstanceKeys[0]}: ${reason}`,
    ),
    ...notCompared.map(
      ({ count, subject, elementId, reason }) =>
        `  Not compared in ${count} alike: ${subject} at '${elementId}' (${reason})`,
    ),
  ];
  return lines.length === 0 ? '' : [processId, ...lines].map(formatText).join('\n');
}
