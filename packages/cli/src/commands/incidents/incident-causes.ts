/**
 * `grevy incidents --by-cause`: groups the incidents by cause across all versions of a process, and lists the largest group
 * first.
 */
import type { IncidentGroup, Items } from '@grevy/api';
import { MAX_LISTED_ROWS } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { formatError } from '../../rest/wait-state.js';
import { UsageFailure } from '../../terminal/failure.js';
import { formatDate } from '../../terminal/format-date.js';
import type { Column } from '../../terminal/table.js';
import { limitOf, printRows, type ListingOptions } from '../listing.js';

type Cause = Pick<
  IncidentGroup,
  | 'causeId'
  | 'processDefinitionId'
  | 'elementId'
  | 'errorType'
  | 'errorMessage'
  | 'activeIncidents'
  | 'firstDate'
> & { readonly versions: readonly number[] };

const COLUMNS: readonly Column<Cause>[] = [
  { title: 'CAUSE', cell: (row) => row.causeId ?? '' },
  { title: 'INCIDENTS', cell: (row) => String(row.activeIncidents) },
  { title: 'PROCESS', cell: (row) => row.processDefinitionId, canBeCut: true },
  { title: 'VERSIONS', cell: (row) => row.versions.join(','), canBeCut: true },
  { title: 'ELEMENT', cell: (row) => row.elementId, canBeCut: true },
  { title: 'SINCE', cell: (row) => formatDate(row.firstDate) },
  { title: 'EXAMPLE', cell: formatError, canBeCut: true },
];

export async function printCauses(
  words: readonly string[],
  rest: RestClient,
  options: ListingOptions,
): Promise<void> {
  if (words.length > 0) {
    throw new UsageFailure(
      '--by-cause takes no search. To list the incidents of one cause: grevy incidents cause:ID',
    );
  }
  const limit = limitOf(options.limit);
  const groups = await rest.send<Items<IncidentGroup>>(
    'GET',
    `/grevy/incidents/groups?limit=${MAX_LISTED_ROWS}`,
  );
  const causes = acrossVersions(groups.items);
  const hasMoreTotalItems = groups.items.length === MAX_LISTED_ROWS;
  const page = { totalItems: causes.length, hasMoreTotalItems, startCursor: null, endCursor: null };
  printRows({ items: causes.slice(0, limit), page }, 'causes', COLUMNS, options);
}

function acrossVersions(groups: readonly IncidentGroup[]): readonly Cause[] {
  const causes = new Map<string, Cause>();
  for (const group of groups) {
    const { causeId, processDefinitionId, elementId, errorType, errorMessage, firstDate } = group;
    const key = JSON.stringify([processDefinitionId, elementId, errorType, group.cause]);
    const known = causes.get(key);
    causes.set(key, {
      ...{ causeId, processDefinitionId, elementId, errorType, errorMessage },
      activeIncidents: group.activeIncidents + (known?.activeIncidents ?? 0),
      firstDate: known !== undefined && known.firstDate < firstDate ? known.firstDate : firstDate,
      versions: [...(known?.versions ?? []), group.processDefinitionVersion].sort(
        (one, other) => one - other,
      ),
    });
  }
  return [...causes.values()].sort((one, other) => other.activeIncidents - one.activeIncidents);
}
