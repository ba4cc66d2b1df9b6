/** How many jobs were created, done and failed: in all, by type, worker, time and error. */
import {
  Comparisons,
  date,
  EVERYTHING,
  globalJobStatisticsQueryResult,
  jobErrorStatisticsFilter,
  jobErrorStatisticsItem,
  jobTimeSeriesStatisticsFilter,
  jobTimeSeriesStatisticsItem,
  jobTypeStatisticsFilter,
  jobTypeStatisticsItem,
  jobWorkerStatisticsFilter,
  jobWorkerStatisticsItem,
  object,
  optional,
  page,
  pageOf,
  text,
} from '@grevy/api';
import type { Filter, PageRequest, Row } from '@grevy/read-model';
import { ok } from '../response.js';
import { jsonBody } from '../http/request-body.js';
import { JobCounts, jobStatistics } from '../jobs/statistics.js';
import { operation } from '../operation.js';
import { invalidArgument } from '../problem.js';
import { pageOfRows } from '../rows.js';
import { searchResult } from '../search.js';
import { READS_INSTANCES } from '../permissions.js';
import { allOf, where } from '../conditions.js';

const MINUTE_MS = 60_000;
const DURATION = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?$/;

export const JOB_STATISTICS_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/jobs/statistics/global',
    summary: 'Jobs of a time',
    permission: 'SYSTEM.READ_JOB_METRIC',
    query: { from: date, to: date, jobType: optional(text) },
    response: ok(globalJobStatisticsQueryResult),
    handle: async ({ query }, call) => {
      const [all = new JobCounts()] = (await jobStatistics(query, { by: 'nothing' }, call)).values();
      return { ...all.metrics, isIncomplete: false };
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/statistics/by-types',
    summary: 'Jobs of a time by type',
    writes: false,
    permission: 'SYSTEM.READ_JOB_METRIC',
    body: jsonBody(object({ filter: jobTypeStatisticsFilter, page }, 'refused')),
    response: ok(pageOf(jobTypeStatisticsItem)),
    handle: async ({ body: { filter, page } }, call) => {
      const { from, to } = filter;
      const statistics = await jobStatistics({ from, to }, { by: 'type' }, call);
      const itemOf = (jobType: string, { metrics, workers }: JobCounts): Row => ({
        jobType,
        ...metrics,
        workers: workers.size,
      });
      return pageOfGroups(statistics, itemOf, comparisonsOf('jobType', filter.jobType), page);
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/statistics/by-workers',
    summary: 'Jobs of a type by worker',
    writes: false,
    permission: 'SYSTEM.READ_JOB_METRIC',
    body: jsonBody(object({ filter: jobWorkerStatisticsFilter, page }, 'refused')),
    response: ok(pageOf(jobWorkerStatisticsItem)),
    handle: async ({ body: { filter, page } }, call) => {
      const statistics = await jobStatistics(filter, { by: 'worker' }, call);
      return pageOfGroups(statistics, (worker, { metrics }) => ({ worker, ...metrics }), EVERYTHING, page);
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/statistics/time-series',
    summary: 'Jobs of a type over time',
    writes: false,
    permission: 'SYSTEM.READ_JOB_METRIC',
    body: jsonBody(object({ filter: jobTimeSeriesStatisticsFilter, page }, 'refused')),
    response: ok(pageOf(jobTimeSeriesStatisticsItem)),
    handle: async ({ body: { filter, page } }, call) => {
      const resolutionMs = resolutionOf(filter.resolution);
      const statistics = await jobStatistics(filter, { by: 'time', resolutionMs }, call, ({ group }) =>
        new Date(group).toISOString(),
      );
      return pageOfGroups(statistics, (time, { metrics }) => ({ time, ...metrics }), EVERYTHING, page);
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/statistics/errors',
    summary: 'Errors of the jobs of a type',
    writes: false,
    permission: READS_INSTANCES,
    body: jsonBody(object({ filter: jobErrorStatisticsFilter, page }, 'refused')),
    response: ok(pageOf(jobErrorStatisticsItem)),
    handle: async ({ body: { filter, page } }, call) => {
      const statistics = await jobStatistics(filter, { by: 'error' }, call, ({ errorCode, errorMessage }) =>
        JSON.stringify({ errorCode, errorMessage }),
      );
      const itemOf = (error: string, { workers }: JobCounts): Row => ({
        ...(JSON.parse(error) as Row),
        workers: workers.size,
      });
      const filters = [
        comparisonsOf('errorCode', filter.errorCode),
        comparisonsOf('errorMessage', filter.errorMessage),
      ];
      return pageOfGroups(statistics, itemOf, { kind: 'all', filters }, page);
    },
  }),
];

/** Returns a page with one item for each group, sorted by name. */
function pageOfGroups(
  groups: ReadonlyMap<string, JobCounts>,
  itemOf: (group: string, counts: JobCounts) => Row,
  filter: Filter,
  page: PageRequest,
): object {
  const rows = [...groups].map(([group, counts]) => ({ group, ...itemOf(group, counts) }));
  const found = pageOfRows(rows, 'group', { filter, sort: [{ field: 'group', order: 'ASC' }], page });
  const items = found.items.map(({ group: _group, ...item }) => item);
  return searchResult({ ...found, items });
}

function comparisonsOf(field: string, comparisons: unknown): Filter {
  return comparisons instanceof Comparisons
    ? allOf(...comparisons.all.map((each) => where(field, each)))
    : EVERYTHING;
}

/**
 * Parses an ISO 8601 duration into ms.
 * @throws Problem if it is invalid or shorter than a second
 */
function resolutionOf(duration = 'PT1M'): number {
  const [match, hours = 0, minutes = 0, seconds = 0] = DURATION.exec(duration) ?? [];
  const ms = (Number(hours) * 60 + Number(minutes)) * MINUTE_MS + Number(seconds) * 1000;
  if (match === undefined || ms === 0) {
    throw invalidArgument(`The value for resolution is '${duration}' but must be a duration like PT5M.`);
  }
  return ms;
}
