/** The audit log on the Operations page: who has changed what, or has tried to. */
import type { AuditLog, CommandLogEntry, Items, ProcessInstance, SearchPage } from '@grevy/api';
import { useState } from 'preact/hooks';
import { toInstance, toInstances } from '../address.js';
import { counted, numberText } from '../format/numbers.js';
import { State } from '../parts/icon.js';
import { Key } from '../parts/key.js';
import { Time } from '../parts/time.js';
import { get, post } from '../server/request.js';
import { anyChange, useQuery } from '../server/use-query.js';
import { type AuditLine, auditLinesOf, type AuditSources, ENTRY_FILTERS } from './audit-lines.js';

const SHOWN_ENTRIES = 100;
/** "Show earlier ones" multiplies the limit by this. */
const MORE = 5;

export function AuditLogSection() {
  const [limit, setLimit] = useState(SHOWN_ENTRIES);
  const sources = useQuery(`audit log ${limit}`, (signal) => latestSources(limit, signal), anyChange).value;
  const lines = sources === undefined ? [] : auditLinesOf(sources);
  const hasMore =
    sources !== undefined && [sources.commands, ...sources.entries].some(({ length }) => length === limit);
  // Where nobody signs in, nobody is known.
  const hasPeople = lines.some(({ actor }) => actor !== undefined);
  return (
    <section>
      <h2>Audit log</h2>
      <table class="list log">
        <thead>
          <tr>
            <th>Time</th>
            {hasPeople && <th>Who</th>}
            <th>What</th>
            <th class="wide-only">Where</th>
            <th>Result</th>
          </tr>
        </thead>
        <tbody>
          {lines.map((line) => (
            <Line key={line.id} line={line} hasPeople={hasPeople} />
          ))}
        </tbody>
      </table>
      {hasMore && (
        <p class="nothing">
          <button type="button" class="link" onClick={() => setLimit(limit * MORE)}>
            Show earlier ones
          </button>
        </p>
      )}
      {sources !== undefined && lines.length === 0 && <p class="nothing">There is no entry to show.</p>}
    </section>
  );
}

function Line({ line, hasPeople }: { line: AuditLine; hasPeople: boolean }) {
  const { processInstanceKeys, count, place, key, result, reason } = line;
  const [processInstanceKey] = processInstanceKeys;
  const isOne = processInstanceKeys.length === 1;
  const to =
    processInstanceKey === undefined
      ? undefined
      : isOne
        ? toInstance(processInstanceKey)
        : toInstances(`state:any key:${processInstanceKeys.join(',')}`);
  const isRefused = result === 'REJECTED';
  return (
    <tr data-row tabIndex={-1} {...(to !== undefined && { 'data-open': to })}>
      <td class="num">
        <Time date={line.date} />
      </td>
      {hasPeople && <td>{line.actor}</td>}
      <td class="c-what">
        <span class="change" title={line.change}>
          {line.change}
        </span>
        {count > 1 && <span class="soft num"> {numberText(count)} times</span>}
      </td>
      <td class="wide-only">
        {to !== undefined && processInstanceKey !== undefined ? (
          <a href={to}>
            {place}{' '}
            {isOne ? <Key value={processInstanceKey} /> : counted(processInstanceKeys.length, 'instance')}
          </a>
        ) : key === null ? (
          place
        ) : (
          <Key value={key} />
        )}
      </td>
      <td class={`reason${isRefused ? ' red' : ''}`} title={reason}>
        <State name={isRefused ? 'cancelled' : result === 'DONE' ? 'done' : 'active'} size={10} label="" />
        {isRefused ? `Refused: ${reason}` : result === 'DONE' ? 'Done' : 'Running'}
      </td>
    </tr>
  );
}

async function latestSources(limit: number, signal: AbortSignal): Promise<AuditSources> {
  const search = async (filter: object) =>
    (await post<SearchPage<AuditLog>>('/audit-logs/search', { filter, page: { limit } }, signal)).items;
  const [{ items: commands }, entries] = await Promise.all([
    get<Items<CommandLogEntry>>(`/grevy/commands?limit=${limit}`, signal),
    Promise.all(ENTRY_FILTERS.map(search)),
  ]);
  const keys = new Set(commands.flatMap(({ processInstanceKey }) => processInstanceKey ?? []));
  if (keys.size === 0) return { commands, entries, processNames: new Map() };
  const filter = { processInstanceKey: { $in: [...keys] } };
  const { items: instances } = await post<SearchPage<ProcessInstance>>(
    '/process-instances/search',
    { filter, page: { limit } },
    signal,
  );
  const processNames = instances.map(
    ({ processInstanceKey, processDefinitionName, processDefinitionId }) =>
      [processInstanceKey, processDefinitionName ?? processDefinitionId] as const,
  );
  return { commands, entries, processNames: new Map(processNames) };
}
