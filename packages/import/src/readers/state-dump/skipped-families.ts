/**
 * The column families that an import skips, each with the reason. A column family that is neither read nor listed here stops the
 * reader.
 */

const SKIPPED: readonly (readonly [reason: string, names: readonly string[]])[] = [
  [
    'an index of element instances, variables or incidents, which the import builds anew',
    [
      'ELEMENT_INSTANCE_PARENT_CHILD',
      'ELEMENT_INSTANCE_CHILD_PARENT',
      'PROCESS_INSTANCE_KEY_BY_DEFINITION_KEY',
      'INCIDENT_PROCESS_INSTANCES',
      'INCIDENT_JOBS',
    ],
  ],
  ['follows from the model, the interrupting element and the event triggers', ['EVENT_SCOPE']],
  ['an index of jobs or timers', ['JOB_DEADLINES', 'JOB_ACTIVATABLE', 'JOB_BACKOFF', 'TIMER_DUE_DATES']],
  [
    'an index of messages or subscriptions',
    [
      'MESSAGES',
      'MESSAGE_DEADLINES',
      'MESSAGE_IDS',
      'MESSAGE_SUBSCRIPTION_BY_NAME_AND_CORRELATION_KEY',
      'SIGNAL_SUBSCRIPTION_BY_KEY_AND_NAME',
    ],
  ],
  [
    'follows from the start events of the latest definitions',
    ['MESSAGE_START_EVENT_SUBSCRIPTION_BY_NAME_AND_KEY', 'MESSAGE_START_EVENT_SUBSCRIPTION_BY_KEY_AND_NAME'],
  ],
  [
    'an index of definitions, decisions, forms or scripts',
    [
      'PROCESS_CACHE_BY_ID_AND_VERSION',
      'PROCESS_CACHE_DIGEST_BY_ID',
      'PROCESS_DEFINITION_KEY_BY_PROCESS_ID_AND_DEPLOYMENT_KEY',
      'PROCESS_DEFINITION_KEY_BY_PROCESS_ID_AND_VERSION_TAG',
      'DMN_LATEST_DECISION_BY_ID',
      'DMN_LATEST_DECISION_REQUIREMENTS_BY_ID',
      'DMN_DECISION_KEY_BY_DECISION_REQUIREMENTS_KEY',
      'DMN_DECISION_KEY_BY_DECISION_ID_AND_VERSION',
      'DMN_DECISION_REQUIREMENTS_KEY_BY_DECISION_REQUIREMENT_ID_AND_VERSION',
      'DMN_DECISION_KEY_BY_DECISION_ID_AND_DEPLOYMENT_KEY',
      'DMN_DECISION_KEY_BY_DECISION_ID_AND_VERSION_TAG',
      'FORM_BY_ID_AND_VERSION',
      'FORM_KEY_BY_FORM_ID_AND_DEPLOYMENT_KEY',
      'FORM_KEY_BY_FORM_ID_AND_VERSION_TAG',
      'RESOURCE_BY_ID_AND_VERSION',
      'RESOURCE_KEY_BY_RESOURCE_ID_AND_DEPLOYMENT_KEY',
      'RESOURCE_KEY_BY_RESOURCE_ID_AND_VERSION_TAG',
    ],
  ],
  [
    'the way of a command to other partitions: the import brings resources to all, and COMMAND_DISTRIBUTION_RECORD shows signals',
    [
      'DEPLOYMENT_RAW',
      'PENDING_DEPLOYMENT',
      'PENDING_DISTRIBUTION',
      'QUEUED_DISTRIBUTION',
      'RETRIABLE_DISTRIBUTION',
      'DISTRIBUTION_CONTINUATION',
    ],
  ],
  [
    'an index of identity data',
    [
      'PERMISSIONS',
      'AUTHORIZATION_KEYS_BY_OWNER',
      'RELATIONS_BY_ENTITY',
      'USERNAME_BY_USER_KEY',
      'USER_KEY_BY_USERNAME',
      'CLAIM_BY_ID',
    ],
  ],
  [
    'a request that waits for its response, and whose connection ends with the source',
    [
      'AWAIT_WORKLOW_RESULT',
      'MESSAGE_CORRELATION',
      'USER_TASK_RECORD_REQUEST_METADATA',
      'ASYNC_REQUEST_METADATA',
    ],
  ],
  [
    'a part of a batch operation, which BATCH_OPERATION reports',
    ['PENDING_BATCH_OPERATION', 'BATCH_OPERATION_CHUNKS'],
  ],
  [
    "the source's own bookkeeping",
    [
      'EXPORTER',
      'MESSAGE_STATS',
      'MIGRATIONS_STATE',
      'USAGE_METRICS',
      'SCALING_STARTED_AT',
      'BOOTSTRAPPED_AT',
      'CLOCK',
      'CHECKPOINTS',
    ],
  ],
];

export const SKIPPED_FAMILIES: ReadonlyMap<string, string> = new Map(
  SKIPPED.flatMap(([reason, names]) => names.map((name) => [name, reason] as const)),
);
