/** The report of incidents by their cause. It groups them as the monitor does, but across all versions of a process. */
import { OF_ELEMENT, type Report } from './view.js';

export const INCIDENT_CAUSES: Report = {
  comment: 'For each element, error type and cause, the incidents that were raised in the period.',
  time: { table: 'incidents', column: 'created_at' },
  columns: {
    ...OF_ELEMENT,
    error_type: 'text',
    cause: 'text',
    incidents: 'bigint',
    active: 'bigint',
    instances: 'bigint',
    first_at: 'timestamptz',
    last_at: 'timestamptz',
    mean_time_to_resolve: 'interval',
    example_incident_key: 'bigint',
  },
  query: (isInPeriod) => `
    SELECT n.tenant_id, n.process_id, n.element_id, max(n.element_name), n.error_type, n.cause,
      count(*), count(*) FILTER (WHERE n.state = 'ACTIVE'), count(DISTINCT n.process_instance_key),
      min(n.created_at), max(n.created_at), justify_hours(avg(n.duration)), max(n.incident_key)
    FROM incidents n WHERE ${isInPeriod('n')}
    GROUP BY n.tenant_id, n.process_id, n.element_id, n.error_type, n.cause`,
};
