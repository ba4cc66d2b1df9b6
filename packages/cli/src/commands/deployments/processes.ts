/** `grevy processes`: lists the deployed processes with their numbers of running instances. */
import type { ProcessStatistics, VersionStatistics, ProcessDefinition, SearchPage } from '@grevy/api';
import type { RestClient } from '../../rest/rest-client.js';
import { MAX_LISTED_ROWS } from '../../limits.js';
import type { Column } from '../../terminal/table.js';
import { limitOf, printRows, type ListingOptions } from '../listing.js';
import { TENANT_COLUMN } from '../tenant-column.js';
import { formatName } from '../../terminal/format-text.js';

/** The instance counts of all versions of a process together, or of a single version. */
type InstanceCounts = ProcessStatistics | VersionStatistics;

type Row = ProcessDefinition & { readonly running: number; readonly withIncident: number };

const COLUMNS: readonly Column<Row>[] = [
  { title: 'PROCESS', cell: (row) => row.processDefinitionId, canBeCut: true },
  {
    title: 'VERSION',
    cell: ({ version, state }) => (state === 'DRAINING' ? `${version} (draining)` : String(version)),
  },
  { title: 'VERSION TAG', cell: (row) => row.versionTag ?? '', canBeCut: true },
  { title: 'RUNNING', cell: (row) => String(row.running) },
  { title: 'WITH INCIDENT', cell: (row) => String(row.withIncident) },
  { title: 'KEY', cell: (row) => row.processDefinitionKey },
  { title: 'NAME', cell: (row) => formatName(row.name ?? ''), canBeCut: true },
  TENANT_COLUMN,
];

/** Lists the latest version of each process, or all versions of one process if `processId` is given. */
export async function processes(
  processId: string | undefined,
  rest: RestClient,
  options: ListingOptions,
): Promise<void> {
  const filter = processId === undefined ? { isLatestVersion: true } : { processDefinitionId: processId };
  const sort = [{ field: 'processDefinitionId' }, { field: 'version', order: 'DESC' }];
  const found = await rest.send<SearchPage<ProcessDefinition>>('POST', '/process-definitions/search', {
    filter,
    sort,
    page: { limit: limitOf(options.limit) },
  });
  const counts = await runningInstances(processId, rest);
  const items = found.items.map((definition) => withCounts(definition, counts));
  printRows({ ...found, items }, 'processes', COLUMNS, options);
}

/** Returns the instance counts for each process, or for each version of one process if `processId` is given. */
async function runningInstances(
  processId: string | undefined,
  rest: RestClient,
): Promise<readonly InstanceCounts[]> {
  const statistics = '/process-definitions/statistics/process-instances';
  const page = { limit: MAX_LISTED_ROWS };
  const { items } =
    processId === undefined
      ? await rest.send<SearchPage<InstanceCounts>>('POST', statistics, { page })
      : await rest.send<SearchPage<InstanceCounts>>('POST', `${statistics}-by-version`, {
          filter: { processDefinitionId: processId },
          page,
        });
  return items;
}

function withCounts(definition: ProcessDefinition, counts: readonly InstanceCounts[]): Row {
  const count = counts.find(
    (each) =>
      each.tenantId === definition.tenantId &&
      each.processDefinitionId === definition.processDefinitionId &&
      (!('processDefinitionKey' in each) || each.processDefinitionKey === definition.processDefinitionKey),
  );
  const withIncident = count?.activeInstancesWithIncidentCount ?? 0;
  return {
    ...definition,
    running: withIncident + (count?.activeInstancesWithoutIncidentCount ?? 0),
    withIncident,
  };
}
