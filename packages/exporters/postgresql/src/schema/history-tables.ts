/**
 * The tables that analysts read. They are a stable interface: a later version of the schema only adds tables, columns and
 * indexes.
 *
 * No index contains user text of unlimited length, because PostgreSQL rejects an index row of more than about 2,700 bytes. There
 * are no foreign keys, because partitions write independently of each other.
 */
import { duration, optional, required, type Table } from './table.js';

const TENANT = { tenant_id: required('text', 'The tenant, which is `<default>` without multi-tenancy.') };

const OF_PROCESS = {
  process_definition_key: required('bigint', 'The version of the process; see `process_definitions`.'),
  process_id: required('text', 'The id of the process in the model.'),
};

const OF_INSTANCE = { process_instance_key: required('bigint', 'The process instance.') };

const OF_ELEMENT = {
  element_id: required('text', 'The id of the element in the model.'),
  element_name: optional('text', 'The name of the element in the model. Null if it has none.'),
};

const OUTCOME_UNKNOWN = {
  is_outcome_unknown: required(
    'boolean',
    'Whether the instance or element ended during a gap in the history, so that its real outcome is unknown. Its `state` is then `TERMINATED`, and `ended_at` is an estimate.',
  ),
};

const BY_INSTANCE = { by_instance: '(process_instance_key)' };
const BY_OPTIONAL_INSTANCE = { by_instance: '(process_instance_key) WHERE process_instance_key IS NOT NULL' };

export const HISTORY_TABLES = {
  process_definitions: {
    comment: 'One row for each deployed version of a process.',
    columns: {
      process_definition_key: required('bigint', 'The key of this version.'),
      process_id: OF_PROCESS.process_id,
      name: optional('text', 'The name of the process in the model.'),
      version: required('integer', 'The version, counted from 1 for each process id and tenant.'),
      version_tag: optional('text', 'The version tag in the model.'),
      resource_name: required('text', 'The name of the deployed file.'),
      is_deleted: required('boolean', 'Whether the definition has been deleted while its history was kept.'),
      ...TENANT,
    },
    primaryKey: ['process_definition_key'],
    indexes: {},
  },

  elements: {
    comment:
      'One row for each element and each sequence flow of a process definition, whether it has run or not.',
    columns: {
      process_definition_key: OF_PROCESS.process_definition_key,
      ...OF_ELEMENT,
      bpmn_type: optional('text', 'The name of the XML element, such as `serviceTask` or `sequenceFlow`.'),
      source_id: optional('text', 'The id of the element at which a sequence flow begins.'),
      target_id: optional('text', 'The id of the element at which a sequence flow ends.'),
    },
    primaryKey: [],
    indexes: { by_definition: '(process_definition_key)' },
  },

  decision_definitions: {
    comment: 'One row for each deployed version of a decision.',
    columns: {
      decision_definition_key: required('bigint', 'The key of this version.'),
      decision_id: required('text', 'The id of the decision in the model.'),
      name: required('text', 'The name of the decision in the model.'),
      version: required('integer', 'The version, counted from 1 for each decision id and tenant.'),
      decision_requirements_key: required('bigint', 'The key of the deployed DMN file.'),
      is_deleted: required('boolean', 'Whether the definition has been deleted while its history was kept.'),
      ...TENANT,
    },
    primaryKey: ['decision_definition_key'],
    indexes: {},
  },

  process_instances: {
    comment: 'One row for each process instance, running or ended.',
    columns: {
      process_instance_key: required('bigint', 'The key of the instance.'),
      ...OF_PROCESS,
      process_version: required('integer', 'The version of the process. A migration changes it.'),
      state: required('text', '`ACTIVE`, `SUSPENDED`, `COMPLETED` or `TERMINATED`.'),
      started_at: optional(
        'timestamptz',
        'When the instance started. Null if that was before the kept history.',
      ),
      ended_at: optional('timestamptz', 'When the instance ended. Null while it runs.'),
      duration: duration('started_at', 'ended_at'),
      business_id: optional('text', 'The business id, such as an order number.'),
      tags: required('text[]', 'The tags with which the instance was started.'),
      started_by: optional('text', 'The user who started a root instance. Null if no person started it.'),
      root_process_instance_key: required(
        'bigint',
        'The instance at the top of the call hierarchy. For a root instance, this is its own key.',
      ),
      parent_process_instance_key: optional(
        'bigint',
        'The instance that called this one. Null for a root instance.',
      ),
      parent_element_instance_key: optional('bigint', 'The call activity that called this instance.'),
      has_incident: required(
        'boolean',
        'Whether the instance, or one that it has called, has an active incident.',
      ),
      had_incident: required('boolean', 'Whether `has_incident` has ever been true.'),
      taken_sequence_flows: required(
        'text[]',
        'The ids of the sequence flows that the instance has taken, each once, in the order in which they were first taken.',
      ),
      ...OUTCOME_UNKNOWN,
      ...TENANT,
    },
    primaryKey: ['process_instance_key'],
    indexes: {
      by_start: '(started_at)',
      by_end: '(ended_at)',
      by_definition: '(process_definition_key)',
      by_root: '(root_process_instance_key) WHERE parent_process_instance_key IS NOT NULL',
      by_business_id: 'USING hash (business_id) WHERE business_id IS NOT NULL',
    },
  },

  element_instances: {
    comment:
      'One row each time that an instance enters a task, an event, a gateway or a sub-process. The process itself has no row.',
    columns: {
      element_instance_key: required(
        'bigint',
        'The key of the element instance. Within a process instance, a later one has a higher key.',
      ),
      ...OF_INSTANCE,
      scope_key: required(
        'bigint',
        'The sub-process or multi-instance body around the element, or else the process instance.',
      ),
      ...OF_PROCESS,
      ...OF_ELEMENT,
      element_type: required(
        'text',
        'Such as `SERVICE_TASK`, `USER_TASK` or `EXCLUSIVE_GATEWAY`. A multi-instance activity has one row of the type `MULTI_INSTANCE_BODY`, and one row for each item.',
      ),
      state: required('text', '`ACTIVE`, `COMPLETED` or `TERMINATED`.'),
      started_at: optional(
        'timestamptz',
        'When the element was entered. Null if that was before the kept history.',
      ),
      ended_at: optional('timestamptz', 'When the element ended. Null while it is active.'),
      duration: duration('started_at', 'ended_at'),
      ...OUTCOME_UNKNOWN,
      ...TENANT,
    },
    primaryKey: ['element_instance_key'],
    indexes: { ...BY_INSTANCE, by_start: '(started_at)', by_end: '(ended_at)' },
  },

  variables: {
    comment: 'The latest value of each variable.',
    columns: {
      variable_key: required('bigint', 'The key of the variable.'),
      ...OF_INSTANCE,
      scope_key: required(
        'bigint',
        'The element instance to which a local variable belongs. For a variable of the process instance, it equals `process_instance_key`.',
      ),
      name: required('text', 'The name of the variable.'),
      value: optional(
        'jsonb',
        'The value, with exact numbers. Null if it is masked, or if `jsonb` cannot hold it.',
      ),
      is_masked: required('boolean', 'Whether the value is left out because the variable is masked.'),
      is_altered: required('boolean', 'Whether the value had to be changed or left out to fit into `jsonb`.'),
      updated_at: optional(
        'timestamptz',
        'When the value was set. Null if that was before the kept history.',
      ),
      ...TENANT,
    },
    primaryKey: ['variable_key'],
    indexes: BY_INSTANCE,
  },

  jobs: {
    comment: 'One row for each job of a task or a listener.',
    columns: {
      job_key: required('bigint', 'The key of the job.'),
      ...OF_INSTANCE,
      element_instance_key: required('bigint', 'The element instance that the job is for.'),
      ...OF_PROCESS,
      ...OF_ELEMENT,
      job_type: required('text', 'The type by which workers ask for the job.'),
      kind: required(
        'text',
        '`BPMN_ELEMENT`, `EXECUTION_LISTENER`, `TASK_LISTENER` or `AD_HOC_SUB_PROCESS`.',
      ),
      state: required(
        'text',
        'The last thing that happened to the job, such as `CREATED`, `FAILED`, `COMPLETED`, `CANCELED` or `ERROR_THROWN`.',
      ),
      worker: optional('text', 'The worker that activated the job last.'),
      retries: required('integer', 'The retries that are left.'),
      failures: required('integer', 'How often a worker has failed the job.'),
      error_code: optional('text', 'The code of the BPMN error that the worker has thrown.'),
      error_message: optional('text', 'The message of the last failure or error.'),
      created_at: optional(
        'timestamptz',
        'When the job was created. Null if that was before the kept history.',
      ),
      ended_at: optional('timestamptz', 'When the job ended. Null while it is open.'),
      duration: duration('created_at', 'ended_at'),
      ...TENANT,
    },
    primaryKey: ['job_key'],
    indexes: {
      ...BY_INSTANCE,
      by_element_instance: "(element_instance_key, job_key) WHERE kind = 'BPMN_ELEMENT'",
      by_creation: '(created_at)',
    },
  },

  incidents: {
    comment: 'One row for each incident, active or resolved.',
    columns: {
      incident_key: required('bigint', 'The key of the incident.'),
      ...OF_INSTANCE,
      element_instance_key: optional('bigint', 'The element instance that has the incident.'),
      job_key: optional('bigint', 'The job whose failure raised the incident.'),
      ...OF_PROCESS,
      ...OF_ELEMENT,
      error_type: required('text', 'Such as `JOB_NO_RETRIES` or `EXTRACT_VALUE_ERROR`.'),
      error_message: required('text', 'The message.'),
      cause: required(
        'text',
        'The message without the parts that vary, such as ids and numbers. The monitor groups incidents by process, element, error type and cause.',
      ),
      state: required('text', '`ACTIVE` or `RESOLVED`. Canceling an instance also resolves its incidents.'),
      created_at: optional(
        'timestamptz',
        'When the incident was raised. Null if that was before the kept history.',
      ),
      resolved_at: optional(
        'timestamptz',
        'When the incident was resolved. Null while it is active, or if the time is unknown.',
      ),
      duration: duration('created_at', 'resolved_at'),
      ...TENANT,
    },
    primaryKey: ['incident_key'],
    indexes: { ...BY_INSTANCE, by_creation: '(created_at)', active: "(created_at) WHERE state = 'ACTIVE'" },
  },

  user_tasks: {
    comment: 'One row for each user task, native or job-based.',
    columns: {
      user_task_key: required('bigint', 'The key of the task.'),
      ...OF_INSTANCE,
      element_instance_key: required('bigint', 'The element instance of the task.'),
      ...OF_PROCESS,
      ...OF_ELEMENT,
      state: required(
        'text',
        '`CREATED`, `COMPLETED` or `CANCELED`. While listeners run, it is `CREATING`, `ASSIGNING`, `UPDATING`, `COMPLETING` or `CANCELING`.',
      ),
      assignee: optional('text', 'The user to whom the task is assigned, or was at its end.'),
      candidate_groups: required('text[]', 'The groups to which the task is offered.'),
      candidate_users: required('text[]', 'The users to whom the task is offered.'),
      completed_by: optional(
        'text',
        'The user or client that completed the task, according to the audit log. Null without authentication.',
      ),
      priority: required('integer', 'From 0 to 100.'),
      due_at: optional('timestamptz', 'The due date.'),
      follow_up_at: optional('timestamptz', 'The follow-up date.'),
      created_at: optional(
        'timestamptz',
        'When the task was created. Null if that was before the kept history.',
      ),
      ended_at: optional('timestamptz', 'When the task was completed or canceled. Null while it is open.'),
      duration: duration('created_at', 'ended_at'),
      ...TENANT,
    },
    primaryKey: ['user_task_key'],
    indexes: {
      ...BY_INSTANCE,
      by_element_instance: '(element_instance_key)',
      by_creation: '(created_at)',
      by_end: '(ended_at)',
    },
  },

  decision_instances: {
    comment:
      'One row for each evaluated decision. If a decision requires other decisions, its evaluation also has a row for each of those.',
    columns: {
      decision_evaluation_key: required('bigint', 'The key of the evaluation.'),
      decision_number: required('integer', 'The position of this row in its evaluation, from 1.'),
      decision_definition_key: required('bigint', 'The version of the decision; see `decision_definitions`.'),
      decision_id: required('text', 'The id of the decision in the model.'),
      decision_name: required('text', 'The name of the decision in the model.'),
      decision_version: required('integer', 'The version of the decision.'),
      decision_type: required('text', 'Such as `DECISION_TABLE` or `LITERAL_EXPRESSION`.'),
      decision_requirements_key: required('bigint', 'The key of the deployed DMN file.'),
      root_decision_definition_key: required(
        'bigint',
        'The decision that the task or the client asked for. It differs from `decision_definition_key` in the rows of required decisions.',
      ),
      process_instance_key: optional(
        'bigint',
        'The process instance. Null if a client asked for the evaluation.',
      ),
      element_instance_key: optional('bigint', 'The business rule task.'),
      process_definition_key: optional('bigint', 'The version of the process at the time of the evaluation.'),
      state: required('text', '`EVALUATED` or `FAILED`.'),
      failure: optional('text', 'Why the evaluation failed.'),
      result: optional('jsonb', 'The result of the decision.'),
      inputs: optional(
        'jsonb',
        'The inputs of a decision table: a list of objects with `id`, `name` and `value`.',
      ),
      matched_rules: optional(
        'jsonb',
        'The rules that matched: a list of objects with `id`, `index` and `outputs`. Each output has an `id`, a `name` and a `value`.',
      ),
      evaluated_at: required('timestamptz', 'When the decision was evaluated.'),
      ...TENANT,
    },
    primaryKey: ['decision_evaluation_key', 'decision_number'],
    indexes: { ...BY_OPTIONAL_INSTANCE, by_time: '(evaluated_at)', by_file: '(decision_requirements_key)' },
  },

  audit_log: {
    comment: 'One row for each change that a user or a client has made or attempted.',
    columns: {
      audit_log_key: required('bigint', 'The key of the entry.'),
      occurred_at: required('timestamptz', 'When the command was received.'),
      actor_type: optional('text', '`USER`, `CLIENT` or `ANONYMOUS`. Null if the actor is unknown.'),
      actor_id: optional('text', 'The username or the client id.'),
      operation: required('text', 'Such as `CREATE`, `CANCEL`, `ASSIGN` or `COMPLETE`.'),
      entity_type: required('text', 'Such as `PROCESS_INSTANCE`, `USER_TASK`, `VARIABLE` or `USER`.'),
      entity_key: optional(
        'text',
        'The key of the entity, or the id of a user, group, role, tenant or mapping rule.',
      ),
      result: required('text', '`SUCCESS` or `FAIL`.'),
      description: optional('text', 'The name of the variable or the resource, or why the command failed.'),
      related_entity_type: optional('text', 'The type of `related_entity_id`, such as `USER` or `GROUP`.'),
      related_entity_id: optional(
        'text',
        'The assignee of a task, the member of a group, role or tenant, or the owner of an authorization.',
      ),
      process_instance_key: optional('bigint', 'The process instance that the entry is about.'),
      process_definition_key: optional('bigint', 'The version of the process.'),
      process_id: optional('text', 'The id of the process in the model.'),
      element_instance_key: optional('bigint', 'The element instance that the entry is about.'),
      user_task_key: optional('bigint', 'The user task that the entry is about.'),
      decision_definition_key: optional('bigint', 'The decision that the entry is about.'),
      deployment_key: optional('bigint', 'The deployment that created the resource.'),
      batch_operation_key: optional('bigint', 'The batch operation that made the change.'),
      mcp_tool: optional('text', 'The MCP tool through which the change was made.'),
      tenant_id: optional('text', 'The tenant. Null for a change that belongs to no tenant.'),
    },
    primaryKey: ['audit_log_key'],
    indexes: { ...BY_OPTIONAL_INSTANCE, by_time: '(occurred_at)' },
  },
} as const satisfies Readonly<Record<string, Table>>;

export type HistoryTableName = keyof typeof HISTORY_TABLES;
