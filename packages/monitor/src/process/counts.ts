/** Counts the active instances of a process and their tokens at each element, for one version or for all. */
import type { ElementStatistics, ProcessDefinition, SearchPage, VersionStatistics } from '@grevy/api';
import { post } from '../server/request.js';
import type { Numbers } from './picture.js';
import { MAX_VERSIONS, versionsWith } from './versions.js';

/** The most versions whose element statistics are summed. Each version costs one request. */
export const MAX_SUMMED_VERSIONS = 20;

export interface Counts extends Pick<Numbers, 'elements' | 'running' | 'withIncident'> {
  /** The versions with active or suspended instances, the newest first. */
  readonly runningVersions: readonly ProcessDefinition[];
}

/**
 * Loads the counts from the statistics endpoints, which are precomputed. A search would have to scan all active instances to
 * count those with an incident.
 * @param versions the versions of one process, newest first
 */
export async function countsOf(versions: readonly ProcessDefinition[], signal: AbortSignal): Promise<Counts> {
  const { items } = await post<SearchPage<VersionStatistics>>(
    '/process-definitions/statistics/process-instances-by-version',
    {
      filter: { processDefinitionId: versions[0]?.processDefinitionId },
      sort: [{ field: 'processDefinitionVersion', order: 'DESC' }],
      page: { limit: MAX_VERSIONS },
    },
    signal,
  );
  const byKey = new Map(items.map((item) => [item.processDefinitionKey, item]));
  const withIncidentIn = ({ processDefinitionKey }: ProcessDefinition) =>
    byKey.get(processDefinitionKey)?.activeInstancesWithIncidentCount ?? 0;
  const runningIn = (version: ProcessDefinition) =>
    withIncidentIn(version) +
    (byKey.get(version.processDefinitionKey)?.activeInstancesWithoutIncidentCount ?? 0);
  // The statistics leave suspended instances out.
  const inactive = versions.filter((version) => runningIn(version) === 0);
  const suspended = await versionsWith({ state: 'SUSPENDED' }, inactive, signal);
  const runningVersions = versions.filter((version) => runningIn(version) > 0 || suspended.includes(version));
  const summed =
    runningVersions.length === 0 ? versions.slice(0, 1) : runningVersions.slice(0, MAX_SUMMED_VERSIONS);
  const pages = await Promise.all(
    summed.map(({ processDefinitionKey }) =>
      post<SearchPage<ElementStatistics>>(
        `/process-definitions/${processDefinitionKey}/statistics/element-instances?count=element-instances`,
        {},
        signal,
      ),
    ),
  );
  return {
    elements: byElement(pages.flatMap((page) => page.items)),
    running: versions.reduce((sum, version) => sum + runningIn(version), 0),
    withIncident: versions.reduce((sum, version) => sum + withIncidentIn(version), 0),
    runningVersions,
  };
}

function byElement(statistics: readonly ElementStatistics[]): readonly ElementStatistics[] {
  const sums = new Map<string, ElementStatistics>();
  for (const each of statistics) {
    const sum = (field: 'active' | 'incidents' | 'completed' | 'canceled') =>
      each[field] + (sums.get(each.elementId)?.[field] ?? 0);
    sums.set(each.elementId, {
      elementId: each.elementId,
      active: sum('active'),
      incidents: sum('incidents'),
      completed: sum('completed'),
      canceled: sum('canceled'),
    });
  }
  return [...sums.values()];
}
