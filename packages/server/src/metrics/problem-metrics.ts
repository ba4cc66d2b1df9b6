/** The list of problems as metrics. One broker reports the whole cluster, and each broker reports its own disk. */
import { PROBLEM_KINDS } from '@grevy/protocol';
import type { Registry } from '@prometheus-io/client';
import { type CheckedKind, checkProblems, withoutDoubts } from '../problems/check-problems.js';
import type { DiskProblems } from '../problems/disk/disk-problems.js';
import type { ProblemSources } from '../problems/problem-check.js';
import { registerScrapedMetrics, resultInTime, type ScrapedMetric } from './scraped-metrics.js';

const METRICS: readonly ScrapedMetric<readonly CheckedKind[]>[] = [
  {
    name: 'grevy_problems',
    help: 'Number of problems in the cluster that need an operator',
    labelNames: ['kind'],
    read: (kinds) =>
      kinds
        .filter(({ findings, unchecked }) => findings.length > 0 || unchecked === undefined)
        .map(({ kind, findings }) => [{ kind }, findings.length]),
  },
  {
    name: 'grevy_problems_unchecked',
    help: '1 if this kind of problem could not be checked completely',
    labelNames: ['kind'],
    read: (kinds) => kinds.map(({ kind, unchecked }) => [{ kind }, unchecked !== undefined]),
  },
];

const TOO_SLOW = PROBLEM_KINDS.map((kind): CheckedKind => ({ kind, findings: [], unchecked: 'Timed out.' }));

export function registerProblemMetrics(
  registry: Registry,
  sources: ProblemSources,
  isReporting: () => boolean,
): void {
  /** A check that outlasts its scrape serves the next scrape too, so that slow checks do not pile up. */
  let pending: Promise<readonly CheckedKind[]> | undefined;
  const load = async (): Promise<readonly CheckedKind[] | undefined> => {
    if (!isReporting()) return undefined;
    pending ??= checkProblems(sources, PROBLEM_KINDS).finally(() => (pending = undefined));
    return (await resultInTime(pending))?.map(withoutDoubts) ?? TOO_SLOW;
  };
  registerScrapedMetrics(registry, load, METRICS);
}

export function registerDiskForecastMetric(registry: Registry, disk: DiskProblems | undefined): void {
  registerScrapedMetrics(registry, () => disk?.list() ?? [], [
    {
      name: 'grevy_disk_filling',
      help: '1 if processing or a backup is predicted to stop for lack of space',
      read: (problems) => problems.length > 0,
    },
  ]);
}
