// SQL that fills the history tables as a year of work would have.
//
// Half of the instances belong to one of twenty processes, and one in five to a second tenant. Each has two service tasks and two
// gateways. Every second one has a review by a person, and one in ten repeats it. One in a hundred still waits for its review, one in
// fifty was canceled there, and one in twenty has had an incident.
export const YEAR = { from: new Date('2025-01-01T00:00:00Z'), to: new Date('2026-01-01T00:00:00Z') };

export function fillStatements(instances) {
  const stepMs = (YEAR.to - YEAR.from) / instances;
  const common = 'process_instance_key, process_definition_key, process_id, tenant_id';
  return `
    CREATE TEMP VIEW instance AS
    SELECT n, 2251799813685249 + n * 32::bigint AS process_instance_key, 2251799813680000 + process AS process_definition_key,
      'order-fulfillment-' || process AS process_id, CASE WHEN n % 5 = 4 THEN 'branch' ELSE '<default>' END AS tenant_id,
      timestamptz '${YEAR.from.toISOString()}' + n * ${stepMs}::float8 * interval '1 ms' AS started_at,
      (1 + n * 7919::bigint % 3600000) * interval '1 ms' AS step,
      CASE WHEN n % 10 = 0 THEN 2 WHEN n % 2 = 0 THEN 1 ELSE 0 END AS reviews,
      CASE WHEN n % 100 = 2 THEN 'ACTIVE' WHEN n % 50 = 4 THEN 'TERMINATED' ELSE 'COMPLETED' END AS state
    FROM generate_series(0, ${instances - 1}) n, LATERAL (SELECT greatest(0, n / 100 % 38 - 18) AS process) chosen;

    CREATE TEMP VIEW element AS
    SELECT ${common}, n, place, id AS element_id, name AS element_name, type AS element_type,
      process_instance_key + place * 3 AS element_instance_key, started_at + step * begins AS started_at,
      CASE WHEN place <> 4 OR state <> 'ACTIVE' THEN started_at + step * ends END AS ended_at,
      CASE WHEN place = 4 THEN state ELSE 'COMPLETED' END AS state
    FROM instance CROSS JOIN LATERAL (
      SELECT * FROM (VALUES
        (1, 'StartEvent_1', 'Order received', 'START_EVENT', 0, 0, 0),
        (2, 'Activity_0k3j9xa', 'Check the stock', 'SERVICE_TASK', 0, 1, 0),
        (3, 'Gateway_1m2n3b4', 'Needs a review?', 'EXCLUSIVE_GATEWAY', 1, 1, 0),
        (4, 'Activity_1r8t7zq', 'Review the order', 'USER_TASK', 1, 2, 1),
        (5, 'Activity_1r8t7zq', 'Review the order', 'USER_TASK', 2, 3, 2),
        (6, 'Gateway_0p9o8i7', NULL, 'EXCLUSIVE_GATEWAY', 3, 3, 0),
        (7, 'Activity_1s5h6ip', 'Ship the order', 'SERVICE_TASK', 3, 4, 0),
        (8, 'Event_0e1n2d3', 'Order shipped', 'END_EVENT', 4, 4, 0)
      ) model (place, id, name, type, begins, ends, review)
      WHERE review <= reviews AND (state = 'COMPLETED' OR place <= 4) OFFSET 0) passed;

    INSERT INTO process_definitions (process_definition_key, process_id, version, resource_name, is_deleted, tenant_id)
    SELECT 2251799813680000 + process, 'order-fulfillment-' || process, 1, 'order.bpmn', false, '<default>'
    FROM generate_series(0, 19) process;

    INSERT INTO process_instances (${common}, process_version, state, started_at, ended_at, business_id, tags,
      root_process_instance_key, has_incident, had_incident, taken_sequence_flows, is_outcome_unknown)
    SELECT ${common}, 1, state, started_at, CASE WHEN state <> 'ACTIVE' THEN started_at + step * 4 END, 'A-' || n, '{}',
      process_instance_key, false, n % 20 = 1,
      '{Flow_1a2b3c4,Flow_0d5e6f7}'::text[] || ('{Flow_1skip00,Flow_0review1,Flow_1again22}'::text[])[least(reviews, 1) + 1:reviews + 1]
        || '{Flow_0g8h9i0,Flow_1j2k3l4}'::text[], false
    FROM instance;

    INSERT INTO element_instances (${common}, element_instance_key, scope_key, element_id, element_name, element_type, state,
      started_at, ended_at, is_outcome_unknown)
    SELECT ${common}, element_instance_key, process_instance_key, element_id, element_name, element_type, state, started_at,
      ended_at, false
    FROM element;

    INSERT INTO jobs (${common}, job_key, element_instance_key, element_id, element_name, job_type, kind, state, worker, retries,
      failures, created_at, ended_at)
    SELECT ${common}, element_instance_key + 1, element_instance_key, element_id, element_name, element_id, 'BPMN_ELEMENT',
      'COMPLETED', 'worker-' || n % 7, 3, 0, started_at, ended_at
    FROM element WHERE element_type = 'SERVICE_TASK';

    INSERT INTO user_tasks (${common}, user_task_key, element_instance_key, element_id, element_name, state, assignee,
      candidate_groups, candidate_users, priority, due_at, created_at, ended_at)
    SELECT ${common}, element_instance_key + 1, element_instance_key, element_id, element_name,
      CASE state WHEN 'ACTIVE' THEN 'CREATED' WHEN 'TERMINATED' THEN 'CANCELED' ELSE state END, 'person-' || n % 499,
      ARRAY['team-' || n % 11, 'sales'], '{}', 50, started_at + interval '45 minutes', started_at, ended_at
    FROM element WHERE element_type = 'USER_TASK';

    INSERT INTO incidents (${common}, incident_key, element_instance_key, element_id, element_name, error_type, error_message,
      cause, state, created_at, resolved_at)
    SELECT ${common}, process_instance_key + 8, process_instance_key + 6, 'Activity_0k3j9xa', 'Check the stock', 'JOB_NO_RETRIES',
      'No connection to host ' || n, 'Failure ' || chr(65 + n % 13) || ' at host #', 'RESOLVED', started_at, started_at + step
    FROM instance WHERE n % 20 = 1`;
}
