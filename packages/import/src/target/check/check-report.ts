/** The result of the dry run (spec 37 §6). Keys are text, so the report is its own JSON. */
import { type Key, keyToText } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { MAX_REASONS_PER_FINDING } from '../../limits.js';
import type { ImportCounts } from '../import-status.js';
import type { Note } from '../shared-data/shared-data.js';
import type { ReleaseForecast } from './release-forecast.js';

/** All findings of one kind about the same subject. */
export interface FindingGroup extends Pick<Finding, 'kind' | 'verdict' | 'remedy'> {
  /** The first few different ones. */
  readonly reasons: readonly string[];
  /** For `--skip`. Findings about the source or the server have none. */
  readonly keys: readonly string[];
  readonly isAccepted: boolean;
}

/** It counts root instances. The instances that they have called share their verdict. */
export interface ProcessReport {
  readonly bpmnProcessId: string;
  readonly tenantId: string;
  readonly exact: number;
  readonly derived: number;
  readonly rejected: number;
  readonly skipped: number;
  readonly findings: readonly FindingGroup[];
}

export interface CheckReport {
  /** Whether everything is exact, accepted or skipped, so that `apply` goes ahead. */
  readonly canBeApplied: boolean;
  /** Without the skipped ones. */
  readonly counts: ImportCounts;
  /** Of the whole bundle, including the called ones. */
  readonly processInstances: number;
  readonly processes: readonly ProcessReport[];
  readonly source: readonly FindingGroup[];
  readonly resources: readonly FindingGroup[];
  readonly messages: readonly FindingGroup[];
  /** Undefined if the check had no server. */
  readonly server: readonly FindingGroup[] | undefined;
  readonly notes: readonly Note[];
  readonly atRelease: ReleaseForecast;
}

export class FindingGroups {
  readonly #groups = new Map<
    string,
    { readonly first: Finding; readonly reasons: Set<string>; readonly keys: string[] }
  >();

  /** @param accept the kinds of derived findings that the user accepts */
  constructor(private readonly accept: readonly string[]) {}

  add(findings: readonly Finding[], key?: Key): this {
    const text = key === undefined ? undefined : keyToText(key);
    for (const finding of findings) {
      const id = `${finding.verdict} ${finding.kind} ${finding.remedy}`;
      const group = this.#groups.get(id) ?? { first: finding, reasons: new Set<string>(), keys: [] };
      this.#groups.set(id, group);
      if (group.reasons.size < MAX_REASONS_PER_FINDING || text === undefined)
        group.reasons.add(finding.reason);
      if (text !== undefined && group.keys.at(-1) !== text) group.keys.push(text);
    }
    return this;
  }

  get all(): readonly FindingGroup[] {
    return [...this.#groups.values()].map(({ first: { kind, verdict, remedy }, reasons, keys }) => ({
      kind,
      verdict,
      remedy,
      reasons: [...reasons],
      keys,
      isAccepted: verdict === 'derived' && this.accept.includes(kind),
    }));
  }
}

export function allFindingsOf(report: Omit<CheckReport, 'canBeApplied'>): readonly FindingGroup[] {
  const { source, server = [], resources, processes, messages } = report;
  return [...source, ...server, ...resources, ...processes.flatMap(({ findings }) => findings), ...messages];
}
