/**
 * Reads a page of a partition's state in the format of import entries. The partition must be on hold (paused) for an import or an
 * export (spec 37 §6).
 */
import { entriesOfItems, type ImportQueryValue } from '@grevy/protocol';
import { invalidArgument, permissionDenied, rejected } from '../errors.js';
import { administratorCommand, requireTenants, requireTenantsOf } from './import-access.js';
import { queryPartition } from './import-holds.js';

export interface ReadState extends Pick<
  ImportQueryValue,
  'section' | 'rootKeys' | 'cursorKey' | 'cursorOffset'
> {
  readonly partitionId: number;
}

export const readState = administratorCommand(
  async ({ partitionId, ...query }: ReadState, caller, services) => {
    const { access } = caller;
    if (access.maskedVariables.length > 0)
      throw permissionDenied(
        'Expected to read the state with all of its variables, but some are masked for the caller',
      );
    if (services.partitions.current()?.ids.includes(partitionId) === false)
      throw invalidArgument(`Expected the id of a partition, but was ${partitionId}.`);

    const page = await queryPartition(partitionId, query, caller, services);
    if (page.status.hold === 'NONE') {
      const reason =
        'Expected to read the state during an import or the hold of an export, but the server is not on hold';
      throw rejected({ intent: 'QUERY', rejectionType: 'INVALID_STATE', reason });
    }
    // A caller who lacks one of the tenants is rejected. Leaving that tenant's data out instead would give an export that wrongly
    // looks complete.
    requireTenantsOf(caller, [...entriesOfItems(page.resources), ...entriesOfItems(page.messages)]);
    requireTenants(
      caller,
      page.hierarchies.map(({ tenantId }) => tenantId),
    );

    const entityKey = `${query.section.toLowerCase()} of partition ${partitionId}`;
    await services.audit.changed(
      { entityType: 'RESOURCE', operationType: 'EVALUATE', kind: 'Export', entityKey },
      caller,
    );
    return page;
  },
);
