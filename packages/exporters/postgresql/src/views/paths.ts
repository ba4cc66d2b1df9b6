/** The paths that completed instances have taken. As in the monitor, a path is a set of sequence flows. */
import { LOGGED_TYPES } from './element-types.js';
import { ACTIVITY_NAME } from './event-log.js';
import { OF_PROCESS, type Report } from './view.js';

export const PATHS: Report = {
  comment:
    'For each path, the instances that were completed on it in the period. Neither the order of parallel branches nor the number of rounds in a loop makes another path.',
  time: { table: 'process_instances', column: 'ended_at' },
  columns: {
    ...OF_PROCESS,
    sequence_flows: 'text[]',
    activities: 'text',
    instances: 'bigint',
    share: 'numeric',
    mean_time: 'interval',
    example_instance_key: 'bigint',
  },
  // A path is the sorted list of the flows that an instance took. The instances are first grouped by their unsorted lists, of
  // which there are few, so that each list is sorted only once.
  query: (isInPeriod) => `
    SELECT p.tenant_id, p.process_id, p.sequence_flows,
      (SELECT string_agg(steps.activity, ' > ' ORDER BY steps.first_key) FROM (
        SELECT min(${ACTIVITY_NAME}) AS activity, min(e.element_instance_key) AS first_key FROM element_instances e
        WHERE e.process_instance_key = p.example AND e.element_type IN ${LOGGED_TYPES} GROUP BY e.element_id) steps),
      p.instances::bigint, round(p.instances / sum(p.instances) OVER (PARTITION BY p.tenant_id, p.process_id), 4),
      justify_hours(p.total_time / nullif(p.timed, 0)::float8), p.example
    FROM (
      SELECT o.tenant_id, o.process_id,
        ARRAY(SELECT flow FROM unnest(o.taken_sequence_flows) flow ORDER BY flow COLLATE "C") AS sequence_flows,
        sum(o.instances) AS instances, sum(o.total_time) AS total_time, sum(o.timed) AS timed, max(o.example) AS example
      FROM (
        SELECT i.tenant_id, i.process_id, i.taken_sequence_flows, count(*) AS instances,
          sum(i.duration) AS total_time, count(i.duration) AS timed, max(i.process_instance_key) AS example
        FROM process_instances i WHERE ${isInPeriod('i')} AND i.state = 'COMPLETED'
        GROUP BY i.tenant_id, i.process_id, i.taken_sequence_flows) o
      GROUP BY 1, 2, 3) p`,
};
