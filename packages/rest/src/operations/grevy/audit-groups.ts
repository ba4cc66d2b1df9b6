/**
 * Serves the audit log for the monitor. It merges commands, failures and administrative changes, and combines equal changes into
 * one entry with a count.
 */
import { auditGroups, date, integer, optional, pageLimit, text, type AuditGroup } from '@grevy/api';
import { keyToText } from '@grevy/protocol';
import { canReach, type Queries } from '@grevy/read-model';
import { MAX_INSTANCE_KEYS_OF_GROUP } from '../../limits.js';
import { operation } from '../../operation.js';
import { INSTANCE_QUERY } from '../../permissions.js';
import { badRequest } from '../../problem.js';
import { ok } from '../../response.js';

/** The sources of entries. Each has its own limit, so that many rejections do not displace the other changes. */
const SOURCES = ['commands', 'failures', 'administration'] as const;

export const AUDIT_GROUP_OPERATIONS = [
  operation({
    ...INSTANCE_QUERY,
    path: '/grevy/audit-groups',
    summary:
      'What people have changed or tried to change, with equal changes counted as one group; the newest first',
    query: {
      actorId: optional(text),
      processDefinitionId: optional(text),
      from: optional(date),
      to: optional(date),
      limit: pageLimit,
      newest: optional(integer),
    },
    response: ok(auditGroups),
    handle: async ({ query }, call) => {
      const { limit, newest = 1 } = query;
      if (newest < 1) throw badRequest(`newest must be at least 1, but is ${newest}.`);
      const readModel = await call.readModel();
      const results = await Promise.all(
        SOURCES.map((source) => readModel.ask('audit-groups', { ...query, source }, call.access)),
      );
      return {
        items: results
          .flatMap((result) => itemsOf(result, limit))
          .sort((one, other) => Date.parse(other.date) - Date.parse(one.date)),
        hasMore: results.some(({ groups, unreadMs }) => groups.length > limit || unreadMs !== null),
      };
    },
  }),
];

function itemsOf(
  { groups, unreadMs }: Queries['audit-groups']['result'],
  limit: number,
): readonly AuditGroup[] {
  return groups.slice(0, limit).map((group) => ({
    date: new Date(group.newestMs).toISOString(),
    command: group.command,
    auditLogKey: keyToText(group.key),
    count: group.count,
    isIncomplete: unreadMs !== null && canReach(group, unreadMs),
    processDefinitionId: group.processDefinitionId,
    processInstanceCount: group.instanceKeys.length,
    processInstanceKeys: group.instanceKeys.slice(0, MAX_INSTANCE_KEYS_OF_GROUP).map(keyToText),
  }));
}
