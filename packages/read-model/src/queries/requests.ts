/**
 * Lists the process instances that one person has started, the newest first, with only the details that this person may know (ADR
 * 205).
 */
import type { OwnRequest } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import { SUSPENDED_KEYS } from '../entities/process-instances/suspension.js';
import { ofProcess } from '../entities/shared-fields.js';
import type { Masking } from '../masking/masking.js';
import type { Condition } from '../search/field.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';
import { ALWAYS, isAmong, join } from '../search/sql-conditions.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, COMPLETED, type UnknownOutcome } from '../storage/states.js';
import type { QueryDefinition } from './query-definition.js';
import { type CaseVariables, type FoundStep, RequestDetails } from './request-details.js';
import { type FoundHistory, requestHistory } from './request-history.js';
import { dateOf, keyOf, keyTextOf } from './result-rows.js';

/** The sort key of a request, which is a process instance that a person has started. It serves as the cursor for paging. */
export interface RequestPlace {
  /** The start time, or 0 if it is unknown. */
  readonly startedMs: number;
  readonly processInstanceKey: string;
}

export interface RequestsQuery {
  /** The username of the starter. Without a username, the query finds only the instances in `processInstanceKeys`. */
  readonly startedBy: string | undefined;
  readonly processInstanceKeys: readonly string[] | undefined;
  readonly after: RequestPlace | undefined;
  readonly limit: number;
  readonly withHistory?: boolean;
}

export interface FoundRequest
  extends Omit<OwnRequest, 'caseName' | 'startDate' | 'steps'>, RequestPlace, CaseVariables {
  readonly businessId: string | null;
  readonly steps: readonly FoundStep[];
  readonly history?: FoundHistory;
}

export const REQUESTS: QueryDefinition<RequestsQuery, readonly FoundRequest[]> = {
  permission: READ_INSTANCES,
  run: requests,
  merge: async (query, shards) => {
    const { processInstanceKeys, limit } = query;
    const found = await (processInstanceKeys === undefined
      ? shards.askAll(query)
      : shards.askOwners(processInstanceKeys, (own) => ({ ...query, processInstanceKeys: own })));
    return found.flat().sort(newestFirst).slice(0, limit);
  },
  mask: maskRequests,
};

type RequestRow = Omit<ProcessInstanceRow, 'process'> &
  UnknownOutcome & {
    readonly processId: string;
    readonly tenantId: string;
    readonly name: string | null;
    /** Whether the instance is banned or suspended. */
    readonly isStopped: number;
  };

function requests(database: Database, query: RequestsQuery, access: Access): readonly FoundRequest[] {
  const { sql, parameters } = requestRows(database, query, access);
  const details = new RequestDetails(database);
  return database
    .prepare<RequestRow>(sql)
    .all(...parameters)
    .map((row) => ({
      processInstanceKey: keyTextOf(row.key),
      processDefinitionId: row.processId,
      processName: row.name,
      tenantId: row.tenantId,
      businessId: row.businessId,
      ...details.caseVariablesOf(row),
      startedMs: row.startedMs,
      endDate: row.isOutcomeUnknown === 1 ? null : dateOf(row.endedMs),
      state: stateOf(row),
      ...(row.state === ACTIVE
        ? details.stepsOf(row.key, query.startedBy)
        : { steps: [], hasMoreSteps: false }),
      outcome: row.state === COMPLETED ? details.outcomeOf(row.key) : null,
      ...(query.withHistory === true && { history: requestHistory(database, row, query.startedBy) }),
    }));
}

/**
 * Builds the SQL query for a person's requests, which are the process instances that the person has started. It reads only that
 * person's index entries, so its cost does not depend on other people's instances.
 */
export function requestRows(
  database: Database,
  { startedBy, processInstanceKeys, after, limit }: RequestsQuery,
  access: Access,
): Condition {
  const named = isAmong('i.key', (processInstanceKeys ?? []).map(keyOf));
  const isByStarter = startedBy !== undefined && processInstanceKeys === undefined;
  const place = isByStarter ? ['s.startedMs', 's.instance'] : ['i.startedMs', 'i.key'];
  // The unary plus makes SQLite start from the given keys, and not from all instances that the person has ever started.
  const starter = isByStarter ? 's.username' : '+s.username';
  const { sql, parameters } = join(
    [
      isByStarter ? ALWAYS : named,
      startedBy === undefined ? ALWAYS : { sql: `${starter} = ?`, parameters: [startedBy] },
      after === undefined
        ? ALWAYS
        : {
            sql: `(${place.join()}) < (?, ?)`,
            parameters: [after.startedMs, keyOf(after.processInstanceKey)],
          },
      processCondition(database, ofProcess, access),
    ],
    'AND',
  );
  const tables = isByStarter
    ? 'instanceStarters s CROSS JOIN processInstances i ON i.key = s.instance'
    : 'processInstances i NOT INDEXED LEFT JOIN instanceStarters s ON s.instance = i.key';
  return {
    sql: `SELECT i.*, p.processId, p.tenantId, (SELECT name FROM definitions d WHERE d.key = i.definition) AS name,
        EXISTS (SELECT 1 FROM bannedInstances b WHERE b.key = i.key) OR i.key IN ${SUSPENDED_KEYS} AS isStopped
      FROM ${tables} CROSS JOIN processes p ON p.id = i.process
      WHERE ${sql} ORDER BY ${place.map((column) => `${column} DESC`).join()} LIMIT ?`,
    parameters: [...parameters, limit],
  };
}

function stateOf({ state, incidents, isStopped, isOutcomeUnknown }: RequestRow): OwnRequest['state'] {
  if (state === ACTIVE) return incidents > 0 || isStopped === 1 ? 'DELAYED' : 'ACTIVE';
  if (isOutcomeUnknown === 1) return 'ENDED';
  return state === COMPLETED ? 'COMPLETED' : 'CANCELED';
}

function newestFirst(one: RequestPlace, other: RequestPlace): number {
  return other.startedMs - one.startedMs || keyOf(other.processInstanceKey) - keyOf(one.processInstanceKey);
}

/**
 * Masks the requests and their steps. Each step is masked by the rules for its own instance, because a step in a called instance
 * may show a masked variable of that instance.
 */
async function maskRequests(
  found: readonly FoundRequest[],
  _query: RequestsQuery,
  masking: Masking,
): Promise<readonly FoundRequest[]> {
  const parts = [
    ...found,
    ...found.flatMap((request) => request.steps),
    ...found.flatMap(({ history }) => history?.timeline ?? []),
  ];
  // The requests, their steps and their timeline entries are masked in one call, so that the values of each instance are read
  // only once. The result has the same order as `parts`.
  const masked = await masking.ofEach(parts, ({ processInstanceKey }) => processInstanceKey);
  const shownParts = new Map(parts.map((part, index) => [part, masked[index]]));
  const shown = <Part extends (typeof parts)[number]>(part: Part) => shownParts.get(part) as Part;
  return found.map((request) => {
    const { history, ...rest } = shown(request);
    const timeline = request.history?.timeline.map(shown) ?? [];
    return {
      ...rest,
      steps: request.steps.map(shown),
      ...(history && { history: { ...history, timeline } }),
    };
  });
}
