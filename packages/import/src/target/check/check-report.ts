/** The result of the dry run (spec 37 §6). Keys are strings, so the report can be written as JSON unchanged. */
import { type Key, keyToText } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { MAX_REASONS_PER_FINDING } from '../../limits.js';
import type { ImportCounts } from '../import-status.js';
import type { Note } from '../shared-data/shared-data.js';
import type { ReleaseForecast } from './release-forecast.js';

/** All findings of one kind about the same subject. */
export interface FindingGroup extends Pick<Finding, 'kind' | 'verdict' | 'remedy'> {
  /** The first few distinct messages of the group's findings. */
  readonly reasons: readonly string[];
  /** The affected keys, for use with `--skip`. Findings about the source or the server as a whole have no keys. */
  readonly keys: readonly string[];
  readonly isAccepted: boolean;
}

/**
 * The number of a process's instances with each verdict. Only root instances are counted, because called instances share their
 * root's verdict.
 */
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
  /**
   * Whether the import can be applied. This requires that each item is imported exactly, or is skipped, or has only findings that
   * the user has accepted.
   */
  readonly canBeApplied: boolean;
  /** The number of items to import, excluding skipped items. */
  readonly counts: ImportCounts;
  /** The number of process instances in the whole bundle, including called instances. */
  readonly processInstances: number;
  readonly processes: readonly ProcessReport[];
  readonly source: readonly FindingGroup[];
  readonly resources: readonly FindingGroup[];
  readonly messages: readonly FindingGroup[];
  /** The findings about the server, or undefined if the check ran without a server. */
  readonly server: readonly FindingGroup[] | undefined;
  readonly notes: readonly Note[];
  readonly atRelease: ReleaseForecast;
}

export class FindingGroups {
  readonly #groups = new Map<
    string,
    { readonly first: Finding; readonly reasons: Set<string>; readonly keys: string[] }
  >();

  /**
   * Creates an empty collection of findings.
   * @param accept the kinds of findings for which the user accepts the values that the import has inferred
   */
  constructor(private readonly accept: readonly string[]) {}

  add(findings: readonly Finding[], key?: Key): this {
    const text = key === undefined ? undefined : keyToText(key);
    for (const finding of findings) {
      const id = `${finding.verdict} ${finding.kind} ${finding.remedy}`;
      const group = this.#groups.getOrInsertComputed(id, () => ({
        first: finding,
        reasons: new Set<string>(),
        keys: [],
      }));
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
