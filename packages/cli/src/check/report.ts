/** Formats the result of `grevy check` as human-readable text. */
import { HOW_TO_START_CONNECTORS } from '@grevy/api/connector-types';
import type { CheckReport, ReportedFinding } from '@grevy/gateway/model-check/report';
import { MAX_FINDING_LENGTH } from '../limits.js';
import { counted } from '../terminal/counted.js';
import { formatName, joinLines } from '../terminal/format-text.js';

/**
 * Formats the report with notes first and errors last, where a terminal still shows them. The notes about needed workers and
 * built-in connectors are only summarized.
 */
export function formatReport({ findings, summary }: CheckReport): string {
  const { files, rejectedFiles, errors, warnings, jobTypes, connectorTypes } = summary;
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const listed = open.filter(({ severity, type }) => severity !== 'note' || type === undefined);
  const needsConnectors = open.some(({ severity, kind }) => severity === 'note' && kind === 'connector');
  const groups = (['note', 'suspected', 'warning', 'error'] as const).map((wanted) =>
    listed
      .filter(({ severity, suspected }) => (suspected ? 'suspected' : severity) === wanted)
      .map(wanted === 'warning' ? formatWithKind : formatFinding),
  );
  const suspicions = open.filter(({ suspected }) => suspected).length;
  const verdict =
    rejectedFiles === 0
      ? errors === 0
        ? 'Nothing would be rejected.'
        : 'The models would deploy, but the contract is not met.'
      : `${counted(rejectedFiles, 'file')} would be rejected.`;
  const totals = [
    ...(jobTypes.length === 0 ? [] : [`Job types that need a worker: ${jobTypes.join(', ')}`]),
    ...(connectorTypes.length === 0 ? [] : [`Connectors: ${connectorTypes.join(', ')}`]),
    ...(needsConnectors ? [HOW_TO_START_CONNECTORS] : []),
    ...(open.length === findings.length ? [] : [`Accepted findings: ${findings.length - open.length}`]),
    ...(suspicions === 0
      ? []
      : [`Probable mistakes: ${suspicions}. They are the last notes above, and do not fail the check.`]),
    `Checked ${counted(files, 'file')}: ${counted(errors, 'error')}, ${counted(warnings, 'warning')}. ${verdict}`,
  ];
  return [...groups, totals]
    .filter((lines) => lines.length > 0)
    .map(joinLines)
    .join('\n\n');
}

/** Formats a finding as `file:line: severity: …`, because editors and CI logs turn that form into a link. */
export function formatFinding({
  file,
  line,
  severity,
  kind,
  elementId,
  label,
  message,
}: ReportedFinding): string {
  const element =
    label === undefined
      ? elementId
      : `"${formatName(label)}"${elementId === undefined ? '' : ` (${elementId})`}`;
  const place = line === undefined ? file : `${file}:${line}`;
  // This kind of message suggests a condition that the user copies, so it is never shortened.
  const text = kind === 'overlapping-conditions' ? message : abridged(message);
  return [place, severity, ...(element === undefined ? [] : [element]), text].join(': ');
}

/** Formats a finding and appends its kind, which the user needs in order to accept the finding in the contract. */
export function formatWithKind(finding: ReportedFinding): string {
  return `${formatFinding(finding)} [${finding.kind}]`;
}

/** Shortens a long message in the middle, because a message that quotes a long expression has its reason at the end. */
function abridged(message: string): string {
  const line = message.replace(/[\r\n][\r\n\t ]*/g, ' ').trim();
  const half = MAX_FINDING_LENGTH / 2;
  return line.length > MAX_FINDING_LENGTH ? `${line.slice(0, half)} … ${line.slice(-half)}` : line;
}
