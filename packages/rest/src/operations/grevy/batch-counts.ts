/** Endpoints that count the items that a batch operation would have. A dialog shows the count before it starts the operation. */
import { batchCount, batchCountRequest } from '@grevy/api';
import { countItems, ITEM_PERMISSIONS, selectItems } from '@grevy/read-model';
import { perResource } from '@grevy/protocol';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { checkSelection } from '../../permissions.js';
import { ok } from '../../response.js';
import { snapshotOf } from '../../selection-snapshot.js';

const COUNTS = [
  [
    'cancellation',
    'CANCEL_PROCESS_INSTANCE',
    'How many instances a cancellation with this filter would end, without the called ones',
  ],
  [
    'incident-resolution',
    'RESOLVE_INCIDENT',
    'How many incidents a resolution with this filter would resolve',
  ],
  ['suspension', 'SUSPEND_PROCESS_INSTANCE', 'How many instances a suspension with this filter would select'],
  ['resumption', 'RESUME_PROCESS_INSTANCE', 'How many instances a resumption with this filter would select'],
  ['modification', 'MODIFY_PROCESS_INSTANCE', 'How many instances a modification with this filter would try'],
  ['migration', 'MIGRATE_PROCESS_INSTANCE', 'How many instances a migration with this filter would try'],
  ['deletion', 'DELETE_PROCESS_INSTANCE', 'How many instances a deletion with this filter would remove'],
] as const;

export const BATCH_COUNT_OPERATIONS = COUNTS.map(([name, type, summary]) =>
  operation({
    method: 'POST',
    path: `/grevy/process-instances/${name}/count`,
    summary,
    writes: false,
    permission: perResource(ITEM_PERMISSIONS[type]),
    // A viewer may call this, because nothing is changed. The permission above only determines which instances are counted.
    leastRole: 'viewer',
    body: jsonBody(batchCountRequest),
    response: ok(batchCount),
    handle: async ({ body: { filter, includeSnapshot } }, call) => {
      checkSelection(type, filter, call);
      const readModel = await call.readModel();
      return includeSnapshot
        ? snapshotOf(selectItems(readModel, type, filter, call.access))
        : { count: await countItems(readModel, type, filter, call.access), snapshot: undefined };
    },
  }),
);
