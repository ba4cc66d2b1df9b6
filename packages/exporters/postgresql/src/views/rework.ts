/** The report of rework: activities that an instance has entered more than once. */
import { WORK_TYPES } from './element-types.js';
import { OF_ELEMENT, type Report } from './view.js';

/**
 * Returns the SQL that aggregates an activity's repetitions. For a multi-instance activity it counts the body, and not the items
 * that share its id.
 */
function ofRepetitions(aggregate: string): string {
  return `CASE WHEN bool_or(r.is_body) THEN ${aggregate} FILTER (WHERE r.round > 1 AND r.is_body)
          ELSE ${aggregate} FILTER (WHERE r.round > 1) END`;
}

/**
 * The report of repeated activities. Repetitions are counted per scope, so the items of a multi-instance sub-process do not count
 * as rework.
 */
export const REWORK: Report = {
  comment:
    'For each activity, how many of the instances that ended in the period entered it more than once. The items of a multi-instance activity are not rework.',
  time: { table: 'process_instances', column: 'ended_at' },
  columns: {
    ...OF_ELEMENT,
    instances: 'bigint',
    instances_with_rework: 'bigint',
    repetitions: 'bigint',
    repeated_time: 'interval',
  },
  query: (isInPeriod) => `
    SELECT i.tenant_id, i.process_id, a.element_id, max(a.element_name), count(*), count(*) FILTER (WHERE a.repetitions > 0),
      sum(a.repetitions)::bigint, justify_hours(coalesce(sum(a.repeated_time), interval '0'))
    FROM process_instances i CROSS JOIN LATERAL (
      SELECT r.element_id, max(r.element_name) AS element_name,
        ${ofRepetitions('count(*)')} AS repetitions,
        ${ofRepetitions('sum(r.duration)')} AS repeated_time
      FROM (
        SELECT e.element_id, e.element_name, e.duration, e.element_type = 'MULTI_INSTANCE_BODY' AS is_body,
          row_number() OVER (PARTITION BY e.element_id, e.scope_key ORDER BY e.element_instance_key) AS round
        FROM element_instances e
        WHERE e.process_instance_key = i.process_instance_key AND e.element_type IN ${WORK_TYPES}) r
      GROUP BY r.element_id) a
    WHERE ${isInPeriod('i')}
    GROUP BY i.tenant_id, i.process_id, a.element_id`,
};
