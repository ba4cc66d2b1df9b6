/** The audit log: who has changed what, and with which result. */
import { auditLogResource, pageOf } from '@grevy/api';
import { perResource } from '@grevy/protocol';
import { optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { ok } from '../response.js';
import { found, get } from '../search.js';

const NEWEST_FIRST = [{ field: 'timestamp', order: 'DESC' }] as const;

export const AUDIT_LOG_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/audit-logs/search',
    summary: 'Search who has changed what; the newest first unless sorted',
    writes: false,
    permission: perResource('AUDIT_LOG.READ'),
    body: optionalJsonBody(auditLogResource.searchRequest),
    response: ok(pageOf(auditLogResource.searchResult)),
    handle: async ({ body }, call) => {
      // A refusal returns no position, and whoever looks for its entry is rarely the client that was refused.
      await call.catchUp();
      return found('audit-logs', { ...body, sort: body.sort.length === 0 ? NEWEST_FIRST : body.sort }, call);
    },
  }),
  get('/audit-logs/{auditLogKey}', 'An entry of the audit log', 'audit-logs'),
];
