/** The event log for process mining. */
import { JOB_TYPES, LOGGED_TYPES } from './element-types.js';
import type { Report, View } from './view.js';

export const ACTIVITY_NAME = "coalesce(nullif(e.element_name, ''), e.element_id)";

export const EVENT_LOG: View = {
  comment:
    'One row for each completed activity and event. Sort it by case_id, completed_at and element_instance_key.',
  query: `
    SELECT e.process_instance_key AS case_id, ${ACTIVITY_NAME} AS activity, e.ended_at AS completed_at,
      CASE
        WHEN e.element_type = 'USER_TASK' THEN (
          SELECT t.assignee FROM user_tasks t WHERE t.element_instance_key = e.element_instance_key
          ORDER BY t.user_task_key DESC LIMIT 1)
        WHEN e.element_type IN ${JOB_TYPES} THEN (
          SELECT nullif(j.worker, '') FROM jobs j WHERE j.element_instance_key = e.element_instance_key AND j.kind = 'BPMN_ELEMENT'
          ORDER BY j.job_key DESC LIMIT 1)
      END AS resource,
      e.started_at, e.element_id, e.element_type, e.element_instance_key, e.process_id, e.tenant_id
    FROM element_instances e
    WHERE e.state = 'COMPLETED' AND e.element_type IN ${LOGGED_TYPES}`,
};

/**
 * The report of all events of the instances that started in a period. Filtering by event time instead would truncate cases, which
 * process mining would mistake for different paths.
 */
export const CASE_EVENTS: Report = {
  comment:
    'The whole event log of the instances that started in the period, with the attributes of each case.',
  time: { table: 'process_instances', column: 'started_at' },
  columns: {
    case_id: 'bigint',
    activity: 'text',
    completed_at: 'timestamptz',
    resource: 'text',
    started_at: 'timestamptz',
    element_id: 'text',
    element_type: 'text',
    element_instance_key: 'bigint',
    process_id: 'text',
    tenant_id: 'text',
    business_id: 'text',
    process_version: 'integer',
    case_state: 'text',
  },
  // `OFFSET 0` keeps PostgreSQL from merging the subquery into the outer query. It may otherwise join the instances to all events
  // of the history, instead of looking up each instance's events.
  query: (isInPeriod) => `
    SELECT i.process_instance_key, e.activity, e.completed_at, e.resource, e.started_at, e.element_id, e.element_type,
      e.element_instance_key, i.process_id, i.tenant_id, i.business_id, i.process_version,
      CASE WHEN i.is_outcome_unknown THEN 'UNKNOWN' ELSE i.state END
    FROM process_instances i
    CROSS JOIN LATERAL (SELECT * FROM event_log WHERE event_log.case_id = i.process_instance_key OFFSET 0) e
    WHERE ${isInPeriod('i')}`,
};
