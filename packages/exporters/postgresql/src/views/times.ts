/** How long instances take, and where they spend that time. */
import { OF_ELEMENT, OF_PROCESS, type Report } from './view.js';

export const TIME_COLUMNS = {
  mean_time: 'interval',
  p50_time: 'interval',
  p90_time: 'interval',
  p95_time: 'interval',
  p99_time: 'interval',
  max_time: 'interval',
};

/**
 * A lateral subquery that computes the `TIME_COLUMNS` (mean and percentiles) from the array `g.times`. Calling `percentile_cont`
 * directly in the grouping query would make PostgreSQL group by sorting instead of hashing, which is several times slower.
 */
export const TIME_STATISTICS = `
  CROSS JOIN LATERAL (
    SELECT mean_time, p[1] AS p50_time, p[2] AS p90_time, p[3] AS p95_time, p[4] AS p99_time, p[5] AS max_time
    FROM (
      SELECT justify_hours(avg(time)) AS mean_time,
        percentile_cont(ARRAY[0.5, 0.9, 0.95, 0.99, 1]::float8[]) WITHIN GROUP (ORDER BY time) AS p
      FROM (SELECT unnest(g.times) AS time) times) aggregated) statistics`;

export const CYCLE_TIMES: Report = {
  comment:
    'For each process, the instances that ended in the period, and the time from start to end of the completed ones.',
  time: { table: 'process_instances', column: 'ended_at' },
  columns: { ...OF_PROCESS, completed: 'bigint', canceled: 'bigint', ...TIME_COLUMNS },
  query: (isInPeriod) => `
    SELECT g.tenant_id, g.process_id, g.completed, g.canceled, statistics.*
    FROM (
      SELECT i.tenant_id, i.process_id,
        count(*) FILTER (WHERE i.state = 'COMPLETED') AS completed,
        count(*) FILTER (WHERE i.state = 'TERMINATED') AS canceled,
        array_agg(i.duration) FILTER (WHERE i.state = 'COMPLETED') AS times
      FROM process_instances i WHERE ${isInPeriod('i')} AND NOT i.is_outcome_unknown
      GROUP BY i.tenant_id, i.process_id) g${TIME_STATISTICS}`,
};

/**
 * The time spent at an element, which for an active element is the time so far. Otherwise an element where all instances are
 * stuck would look fast.
 */
const TIME_AT_ELEMENT = "coalesce(e.duration, greatest(now() - e.started_at, interval '0'))";

export const ELEMENT_TIMES: Report = {
  comment:
    'For each element, how often it was entered in the period, and how long instances stayed there. An active element counts with its time so far.',
  time: { table: 'element_instances', column: 'started_at' },
  columns: {
    ...OF_ELEMENT,
    element_type: 'text',
    executions: 'bigint',
    active: 'bigint',
    total_time: 'interval',
    ...TIME_COLUMNS,
  },
  query: (isInPeriod) => `
    SELECT g.tenant_id, g.process_id, g.element_id, g.element_name, g.element_type, g.executions, g.active, g.total_time,
      statistics.*
    FROM (
      SELECT e.tenant_id, e.process_id, e.element_id, max(e.element_name) AS element_name, max(e.element_type) AS element_type,
        count(*) AS executions, count(*) FILTER (WHERE e.ended_at IS NULL) AS active,
        justify_hours(sum(${TIME_AT_ELEMENT})) AS total_time, array_agg(${TIME_AT_ELEMENT}) AS times
      FROM element_instances e
      WHERE ${isInPeriod('e')} AND NOT e.is_outcome_unknown
        AND e.element_type NOT IN ('MULTI_INSTANCE_BODY', 'AD_HOC_SUB_PROCESS_INNER_INSTANCE')
      GROUP BY e.tenant_id, e.process_id, e.element_id) g${TIME_STATISTICS}`,
};
