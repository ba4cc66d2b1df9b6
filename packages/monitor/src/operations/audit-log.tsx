/** The audit log on the Operations page: who has changed what, or has tried to. */
import type { AuditGroup, AuditGroups, AuditLog, ProcessDefinition, SearchPage } from '@grevy/api';
import { useState } from 'preact/hooks';
import { toInstance, toInstances, toProcess } from '../address.js';
import { counted, numberText } from '../format/numbers.js';
import { STATE_WORDS } from '../format/states.js';
import { CaseName, CaseNames } from '../parts/case-names.js';
import { State } from '../parts/icon.js';
import { Key } from '../parts/key.js';
import { ListTable } from '../parts/list-table.js';
import { QueryStatus } from '../parts/query-status.js';
import { Time } from '../parts/time.js';
import { UserName } from '../people/names.js';
import { get, post } from '../server/request.js';
import { anyChange, useNewDefinitions, useQuery } from '../server/use-query.js';
import { AuditFilter, useAuditFilter } from './audit-filter.js';
import { type AuditLine, auditLinesOf } from './audit-lines.js';

const SHOWN_ENTRIES = 100;
/** "Show earlier entries" multiplies the limit by this. */
const MORE = 5;
const MAX_SHOWN_ENTRIES = 2_500;
/**
 * How many log entries are searched for each entry that is shown. The entries of interest are rare, so an unlimited search would
 * read the whole audit log.
 */
const SEARCHED_PER_SHOWN_ENTRY = 100;
const MAX_PROCESSES = 1_000;

export function AuditLogSection() {
  const [limit, setLimit] = useState(SHOWN_ENTRIES);
  const filter = useAuditFilter();
  const processNames = useProcessNames();
  const query = new URLSearchParams([...filter, ['limit', String(limit)]]);
  if (limit < MAX_SHOWN_ENTRIES && !filter.has('from'))
    query.set('newest', String(limit * SEARCHED_PER_SHOWN_ENTRY));
  const parameters = query.toString();
  const { value, rejection } = useQuery(parameters, (signal) => latestChanges(parameters, signal), anyChange);
  const lines = value === undefined ? [] : auditLinesOf(value.groups, value.entries, processNames);
  const actors = [...new Set(lines.flatMap(({ actor }) => actor ?? []))];
  // The user column is hidden if no entry has a user, as on a server without sign-in.
  const hasPeople = actors.length > 0;
  return (
    <section>
      <h2>Audit log</h2>
      <AuditFilter filter={filter} actors={actors} processNames={processNames} />
      <ListTable class="log" headings={['Time', hasPeople && 'User', 'Action', 'Target', 'Result']}>
        <CaseNames
          keys={lines.map(({ group }) =>
            group.processInstanceCount === 1 ? group.processInstanceKeys[0] : null,
          )}
        >
          {lines.map((line) => (
            <Line key={line.group.auditLogKey} line={line} hasPeople={hasPeople} />
          ))}
        </CaseNames>
      </ListTable>
      {value?.hasMore === true && (
        <p class="nothing">
          {lines.length === 0 && 'No recent entries. '}
          {limit < MAX_SHOWN_ENTRIES ? (
            <button type="button" class="link" onClick={() => setLimit(limit * MORE)}>
              Show earlier entries
            </button>
          ) : (
            'To see earlier entries, filter by time.'
          )}
        </p>
      )}
      <QueryStatus value={value} rejection={rejection} />
      {value?.hasMore === false && lines.length === 0 && (
        <p class="nothing">{filter.size > 0 ? 'No entries match the filter.' : 'No entries yet.'}</p>
      )}
    </section>
  );
}

function Line({ line, hasPeople }: { line: AuditLine; hasPeople: boolean }) {
  const { group, place, key, result, reason } = line;
  const {
    count,
    processInstanceCount,
    processInstanceKeys: [processInstanceKey],
  } = group;
  const isOne = processInstanceCount === 1;
  const atLeast = group.isIncomplete ? 'at least ' : '';
  const to = linkOf(group);
  const isRefused = result === 'REJECTED';
  return (
    <tr data-row tabIndex={-1} {...(to !== undefined && { 'data-open': to })}>
      <td class="num">
        <Time date={group.date} />
      </td>
      {hasPeople && <td class="c-user">{line.actor !== undefined && <UserName username={line.actor} />}</td>}
      <td class="c-what">
        <span class="change" title={line.change}>
          {line.change}
        </span>
        {count > 1 && (
          <span class="soft num">
            {' '}
            {atLeast}
            {numberText(count)} times
          </span>
        )}
      </td>
      <td class="c-target">
        {to !== undefined && processInstanceKey !== undefined ? (
          <a href={to}>
            {place}{' '}
            {isOne ? (
              <CaseName instanceKey={processInstanceKey} />
            ) : (
              atLeast + counted(processInstanceCount, 'instance')
            )}
          </a>
        ) : key === null ? (
          place
        ) : (
          <Key value={key} />
        )}
      </td>
      <td class={`reason${isRefused ? ' red' : ''}`} title={reason}>
        <State name={isRefused ? 'cancelled' : result === 'DONE' ? 'done' : 'active'} size={10} label="" />
        {isRefused
          ? `${STATE_WORDS.rejected}: ${reason}`
          : result === 'DONE'
            ? STATE_WORDS.completed
            : STATE_WORDS.pending}
      </td>
    </tr>
  );
}

/** Returns the URL for a group's instances. If the group does not list all their keys, the URL is the page of their process. */
function linkOf({
  processDefinitionId,
  processInstanceCount,
  processInstanceKeys: keys,
}: AuditGroup): string | undefined {
  const [first] = keys;
  if (first === undefined) return undefined;
  if (processInstanceCount === 1) return toInstance(first);
  return keys.length < processInstanceCount && processDefinitionId !== null
    ? toProcess(processDefinitionId, 'state:any')
    : toInstances(`state:any key:${keys.join(',')}`);
}

/**
 * Loads the latest changes from the audit log, in groups of related entries. For each group whose `command` is null, it also
 * loads one full audit log entry, from which the group is described.
 */
async function latestChanges(parameters: string, signal: AbortSignal) {
  const { items: groups, hasMore } = await get<AuditGroups>(`/grevy/audit-groups?${parameters}`, signal);
  const keys = groups.filter(({ command }) => command === null).map(({ auditLogKey }) => auditLogKey);
  if (keys.length === 0) return { groups, entries: [], hasMore };
  const request = { filter: { auditLogKey: { $in: keys } }, page: { limit: keys.length } };
  const { items: entries } = await post<SearchPage<AuditLog>>('/audit-logs/search', request, signal);
  return { groups, entries, hasMore };
}

/** Returns the names of all processes, keyed by process ID and sorted by name. */
function useProcessNames(): ReadonlyMap<string, string> {
  const { concerns, list } = useNewDefinitions();
  const request = {
    filter: { isLatestVersion: true },
    sort: [{ field: 'name' }],
    page: { limit: MAX_PROCESSES },
  };
  const { value } = useQuery(
    'processes',
    async (signal) =>
      list(await post<SearchPage<ProcessDefinition>>('/process-definitions/search', request, signal)),
    concerns,
  );
  return new Map(value?.items.map(({ processDefinitionId: id, name }) => [id, name ?? id]));
}
