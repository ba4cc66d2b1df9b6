/** The audit log: who has changed what, and with which result. */
import { auditLogResource, integer, optional, recentPageOf } from '@grevy/api';
import { perResource } from '@grevy/protocol';
import { optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { badRequest } from '../problem.js';
import { ok } from '../response.js';
import { found, get, SEARCH_DEPTH, searchDepthOf } from '../search.js';

const NEWEST_FIRST = [{ field: 'timestamp', order: 'DESC' }] as const;

export const AUDIT_LOG_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/audit-logs/search',
    summary: 'Search who has changed what; the newest first unless sorted',
    writes: false,
    permission: perResource('AUDIT_LOG.READ'),
    query: { maxTotal: optional(integer), ...SEARCH_DEPTH },
    body: optionalJsonBody(auditLogResource.searchRequest),
    response: ok(recentPageOf(auditLogResource.searchResult)),
    handle: async ({ body, query }, call) => {
      const [{ maxTotal }, searchDepth] = [query, searchDepthOf(query)];
      if (maxTotal !== undefined && maxTotal < 0)
        throw badRequest(`maxTotal must not be negative, but is ${maxTotal}.`);
      // Wait for the read model to catch up, so that the search sees the latest audit entries. The client could not name a log
      // position to wait for. The audited request usually came from another client, and a rejected request returns no position
      // anyway.
      await call.catchUp();
      const sort = body.sort.length === 0 ? NEWEST_FIRST : body.sort;
      return found(
        'audit-logs',
        { ...body, sort, searchDepth, ...(maxTotal !== undefined && { maxTotal }) },
        call,
      );
    },
  }),
  get('/audit-logs/{auditLogKey}', 'An entry of the audit log', 'audit-logs'),
];
