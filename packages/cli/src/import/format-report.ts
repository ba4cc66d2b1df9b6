/** Formats the report of `grevy import check` as human-readable text. Only `--json` lists all keys and subjects. */
import {
  allFindingsOf,
  type CheckReport,
  type FindingGroup,
  type Note,
  type ProcessReport,
} from '@grevy/import';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { MAX_FINDING_LENGTH, MAX_LISTED_SUBJECTS } from '../limits.js';
import { counted } from '../terminal/counted.js';
import { lineWidth } from '../terminal/output.js';
import { type Column, tableText } from '../terminal/table.js';
import { joinLines } from '../terminal/format-text.js';

export function formatReport(report: CheckReport): string {
  const { processes, source, server = [], resources, messages, notes } = report;
  return paragraphs(
    formatProcesses(processes),
    formatFindings('The source', source),
    formatFindings('The server', server),
    formatFindings('Resources', resources),
    ...processes.map((process) => formatFindings(`Process ${nameOf(process)}`, process.findings)),
    formatFindings('Messages', messages),
    formatNotes(notes),
    formatForecast(report),
  );
}

export function paragraphs(...texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n\n');
}

/** Formats advice on how to resolve the findings that stop the import. */
export function formatWaysOn(findings: readonly FindingGroup[]): string {
  const open = findings.filter(({ isAccepted }) => !isAccepted);
  const derived = new Set(open.filter(({ verdict }) => verdict === 'derived').map(({ kind }) => kind));
  const rejected = open.filter(({ verdict }) => verdict === 'rejected');
  return [
    ...(rejected.some(({ keys }) => keys.length === 0)
      ? ['What is rejected about the source or the server has to be remedied.']
      : []),
    ...(rejected.some(({ keys }) => keys.length > 0)
      ? [
          'To leave out what is rejected, write its keys with "grevy import check --list-rejected FILE", and add --skip FILE.',
        ]
      : []),
    ...(derived.size > 0 ? [`To accept what is derived, add --accept ${[...derived].join(',')}`] : []),
  ].join('\n');
}

export function formatVerdict(report: CheckReport): string {
  const findings = allFindingsOf(report);
  if (!report.canBeApplied) return `The bundle cannot be applied as it is.\n${formatWaysOn(findings)}`;
  const isExact = findings.length === 0 && report.processes.every(({ skipped }) => skipped === 0);
  const server = report.server === undefined ? ' To check the server too, add --rest-address.' : '';
  return `${isExact ? 'All instances are exact.' : 'Everything is exact, accepted or skipped.'}${server}`;
}

export function formatFindings(title: string, groups: readonly FindingGroup[]): string {
  const lines = groups.flatMap(({ kind, verdict, reasons, remedy, keys, isAccepted }) => [
    `  ${kind} (${isAccepted ? 'accepted' : verdict}${keys.length > 0 ? `: ${keys.length.toLocaleString('en')}` : ''})`,
    // Missing resources are listed in full, because the user has to supply every one of them.
    ...(kind === 'missing-resource' ? reasons : firstOf(reasons)).map(
      (reason) => `    ${shortened(reason).replaceAll('\n', '\n      ')}`,
    ),
    ...(keys.length > 0 ? [`    Keys: ${firstOf(keys).join(', ')}`] : []),
    ...(remedy === '' || isAccepted ? [] : [`    Remedy: ${remedy}`]),
  ]);
  return lines.length === 0 ? '' : [`${title}:`, ...lines].join('\n');
}

export function formatNotes(notes: readonly Note[]): string {
  return paragraphs(
    ...notes.map(({ text, subjects }) =>
      joinLines([`${text}:`, ...firstOf(subjects).map((each) => `  ${each}`)]),
    ),
  );
}

function formatProcesses(processes: readonly ProcessReport[]): string {
  if (processes.length === 0) return 'The bundle has no running instances.';
  const hasSkipped = processes.some(({ skipped }) => skipped > 0);
  const count = (name: 'exact' | 'derived' | 'rejected' | 'skipped'): Column<ProcessReport> => ({
    title: name.toUpperCase(),
    cell: (process) => process[name].toLocaleString('en'),
  });
  const columns = [
    { title: 'PROCESS', cell: nameOf, canBeCut: true },
    ...(['exact', 'derived', 'rejected'] as const).map(count),
    ...(hasSkipped ? [count('skipped')] : []),
  ];
  return tableText(columns, processes, lineWidth());
}

function formatForecast({ atRelease }: CheckReport): string {
  const { overdueTimers, overdueStartTimers, expiredMessages, timedOutJobs, userTasks, incidents, jobTypes } =
    atRelease;
  const line = (count: number, noun: string, what: string) =>
    count === 0 ? [] : [`  ${counted(count, noun)} ${what}`];
  const lines = [
    ...line(overdueTimers, 'overdue timer', 'will fire'),
    ...line(overdueStartTimers, 'overdue start timer', 'will fire'),
    ...line(expiredMessages, 'message', 'will expire'),
    ...line(timedOutJobs, 'activated job', 'will time out and be handed out again'),
    ...line(userTasks, 'user task', 'will be open'),
    ...line(incidents, 'incident', 'will be open'),
  ];
  const columns: readonly Column<(typeof jobTypes)[number]>[] = [
    { title: 'JOB TYPE', cell: ({ type }) => type, canBeCut: true },
    { title: 'ACTIVATABLE', cell: ({ activatable }) => activatable.toLocaleString('en') },
    { title: 'ACTIVATED', cell: ({ activated }) => activated.toLocaleString('en') },
  ];
  return paragraphs(
    lines.length === 0 ? '' : ['If it were released now:', ...lines].join('\n'),
    jobTypes.length === 0 ? '' : tableText(columns, jobTypes, lineWidth()),
  );
}

function nameOf({ bpmnProcessId, tenantId }: ProcessReport): string {
  return tenantId === DEFAULT_TENANT_ID ? bpmnProcessId : `${bpmnProcessId} (${tenantId})`;
}

export function firstOf(texts: readonly string[], total = texts.length): readonly string[] {
  const more = total - MAX_LISTED_SUBJECTS;
  return more <= 0
    ? texts
    : [...texts.slice(0, MAX_LISTED_SUBJECTS), `and ${more.toLocaleString('en')} more; see --json`];
}

function shortened(text: string): string {
  return text.length <= MAX_FINDING_LENGTH ? text.trimEnd() : `${text.slice(0, MAX_FINDING_LENGTH)}…`;
}
