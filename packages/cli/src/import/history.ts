/**
 * `grevy import history SOURCE…`: imports ended instances, and the earlier history of running instances, into a running server
 * (spec 37 §8).
 */
import {
  type Finding,
  type HistoryCounts,
  HistoryPlan,
  readRecordedHistory,
  readSearchedHistory,
  retentionOf,
  sendHistory,
} from '@grevy/import';
import { confirmOnTerminal } from '../terminal/confirm.js';
import { UsageFailure } from '../terminal/failure.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { formatLines } from '../terminal/format-text.js';
import { type OutputOptions, printResult } from '../terminal/output.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { openSourceOfRecords } from './record-source-options.js';
import type { SourceApiFlags } from './source-api-options.js';
import { restAddressAmong, SourceConnections } from './source-connections.js';
import { timeOption } from './time-option.js';
import { withServer } from './with-server.js';

export interface ImportHistoryOptions extends OutputOptions, SourceApiFlags {
  readonly since?: string;
  readonly rate?: string;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

const number = (count: number): string => count.toLocaleString('en');

export async function importHistory(
  locations: readonly string[],
  flags: FlagValues,
  options: ImportHistoryOptions,
): Promise<void> {
  const sinceMs = timeOption('--since', options.since);
  if (options.rate !== undefined && !/^[1-9]\d{0,8}$/.test(options.rate)) {
    throw new UsageFailure(`--rate needs a whole number above 0, but was "${options.rate}"`);
  }
  const line = new ProgressLine(options.json !== true);
  const retention = await withServer(flags, line, retentionOf);
  const plan = new HistoryPlan({ retention, sinceMs, nowMs: Date.now() });
  try {
    const findings = await read(locations, plan, options, line);
    const { counts } = plan;
    line.clear();
    const warnings = [
      ...findings.map(({ reason, remedy }) => `${reason} ${remedy}`),
      ...warningsOf(counts, retention === null),
    ];
    if (options.json !== true)
      process.stderr.write(formatLines(warnings.map((warning) => `Warning: ${warning}\n`).join('')));
    const content = `${number(counts.endedInstances)} ended instances and the past of ${number(counts.runningInstances)} running ones`;
    if (options.dryRun === true)
      return printResult(options, `Would import ${content}.`, { ...counts, warnings });
    if (counts.expired > 0) await confirmOnTerminal(`Import ${content} all the same`, options);
    const sent = await withServer(flags, line, (server) =>
      sendHistory(server, plan, {
        rate: options.rate === undefined ? undefined : Number(options.rate),
        onProgress: (count) =>
          line.show(`Importing history: ${number(count)} of ${number(counts.entries)} entries`),
      }),
    );
    line.clear();
    const leftOut =
      sent.oversizedEntries === 0
        ? ''
        : `\nLeft out ${number(sent.oversizedEntries)} variables or files that exceed the server's maximum message size.`;
    printResult(options, `Imported ${content}. Searches show them in a moment.${leftOut}`, {
      ...counts,
      ...sent,
      warnings,
    });
  } finally {
    line.clear();
    plan.close();
  }
}

async function read(
  locations: readonly string[],
  plan: HistoryPlan,
  options: ImportHistoryOptions,
  line: ProgressLine,
): Promise<readonly Finding[]> {
  const onProgress = (text: string): void => line.show(text);
  const address = restAddressAmong(locations);
  if (address !== undefined) {
    const connections = new SourceConnections(options, true, line);
    try {
      await readSearchedHistory(await connections.api(address), plan, onProgress);
      return [];
    } finally {
      await connections.close();
    }
  }
  const source = await openSourceOfRecords(locations, options, line);
  try {
    await readRecordedHistory(source, plan, onProgress);
    return source.findings();
  } finally {
    source.close();
  }
}

function warningsOf(
  { expired, withoutStart, tooLarge }: HistoryCounts,
  isRetentionUnknown: boolean,
): readonly string[] {
  return [
    expired > 0 &&
      `Retention will remove ${number(expired)} of the ended instances at once. Raise grevy.readModel.retention first, or leave them out with --since.`,
    isRetentionUnknown &&
      'A standalone gateway does not know the retention of the brokers. Check grevy.readModel.retention, which is 30 days by default.',
    withoutStart > 0 &&
      `${number(withoutStart)} ended instances began before the oldest record, so their start and their first steps are missing.`,
    tooLarge > 0 &&
      `${number(tooLarge)} instances are left out, because their records do not fit into memory.`,
  ].filter((warning) => warning !== false);
}
