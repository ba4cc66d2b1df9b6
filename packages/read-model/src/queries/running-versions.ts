/** The process definitions that have running instances. */
import type { RunningVersion } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, WITH_INCIDENT } from '../storage/states.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyTextOf } from './result-rows.js';

export interface RunningVersionsQuery {
  readonly tenantId: string;
}

interface VersionRow extends Pick<RunningVersion, 'processDefinitionId' | 'version' | 'instances'> {
  readonly key: number;
  readonly latest: number | null;
  readonly deployedWith: string;
}

const VERSIONS = `
  WITH deployed AS MATERIALIZED (SELECT f.deployment, d.process FROM deployedFiles f JOIN definitions d ON d.key = f.key)
  SELECT d.key, p.processId AS processDefinitionId, d.version, sum(c.n) AS instances,
    (SELECT key FROM definitions WHERE process = p.id AND isDeleted = 0 ORDER BY version DESC LIMIT 1) AS latest,
    (SELECT json_group_array(processId) FROM processes WHERE id IN (
      SELECT process FROM deployed WHERE deployment IN (SELECT deployment FROM deployed WHERE process = p.id))) AS deployedWith
  FROM instanceCounts c JOIN definitions d ON d.key = c.definition JOIN processes p ON p.id = d.process
  WHERE p.tenantId = ? AND c.state IN (${ACTIVE}, ${WITH_INCIDENT}) AND c.n > 0
  GROUP BY d.key`;

export const RUNNING_VERSIONS: QueryDefinition<RunningVersionsQuery, readonly RunningVersion[]> = {
  permission: READ_INSTANCES,
  run: (database: Database, { tenantId }: RunningVersionsQuery, access: Access) =>
    database
      .prepare<VersionRow>(VERSIONS)
      .all(tenantId)
      .map(({ key, latest, deployedWith, ...row }) => ({
        ...row,
        processDefinitionKey: keyTextOf(key),
        latestProcessDefinitionKey: keyTextOf(latest ?? key),
        deployedWith: JSON.parse(deployedWith) as readonly string[],
      }))
      .filter(({ processDefinitionKey }) => isDefinitionVisible(database, processDefinitionKey, access)),
  merge: async (query, shards) => {
    const merged = new Map<string, RunningVersion>();
    for (const version of (await shards.askAll(query)).flat()) {
      const instances = version.instances + (merged.get(version.processDefinitionKey)?.instances ?? 0);
      merged.set(version.processDefinitionKey, { ...version, instances });
    }
    return [...merged.values()].sort(
      (a, b) => a.processDefinitionId.localeCompare(b.processDefinitionId, 'en') || a.version - b.version,
    );
  },
  mask: hasNoValues,
};
