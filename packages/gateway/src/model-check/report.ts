/** The result of a check: all findings with their severity, and a summary. */
import { severityOf, type CheckedFile, type Finding, type FindingKind, type Severity } from './finding.js';

export interface ReportedFinding extends Finding {
  readonly file: string;
  readonly severity: Severity;
}

export interface CheckReport {
  readonly findings: readonly ReportedFinding[];
  readonly summary: {
    readonly files: number;
    readonly rejectedFiles: number;
    readonly errors: number;
    readonly warnings: number;
    /** The distinct job types that the models need workers for, sorted. */
    readonly jobTypes: readonly string[];
    readonly connectorTypes: readonly string[];
  };
}

export function checkReport(files: readonly CheckedFile[]): CheckReport {
  const findings = files.flatMap(({ file, findings: own }) =>
    own.map((finding) => ({ file, severity: severityOf(finding), ...finding })),
  );
  const typesOf = (wanted: FindingKind): readonly string[] =>
    [...new Set(findings.flatMap(({ kind, type }) => (kind === wanted ? (type ?? []) : [])))].sort();
  const errors = findings.filter(({ severity }) => severity === 'error');
  return {
    findings,
    summary: {
      files: files.length,
      rejectedFiles: new Set(
        errors.flatMap(({ kind, file }) => (kind === 'rejected' || kind === 'unreadable' ? file : [])),
      ).size,
      errors: errors.length,
      warnings: findings.filter(({ severity }) => severity === 'warning').length,
      jobTypes: typesOf('worker'),
      connectorTypes: typesOf('connector'),
    },
  };
}
