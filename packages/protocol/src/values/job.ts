/** JOB (spec 03 §8.15): a unit of work for a job worker. */
import { DEFAULT_TENANT_ID, JOB_KINDS, JOB_LISTENER_EVENT_TYPES } from '../enums.js';
import { YIELD_REASONS } from '../job-delivery.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SHOWN_SINCE_8_9,
  SINCE_8_10,
  SINCE_8_9,
  STORED_ONLY_SINCE_2_1,
  STORED_ONLY_SINCE_8_10,
} from '../schema/since.js';
import { adHocActivation } from './ad-hoc-sub-process-instruction.js';
import { expectedFields } from './expected-fields.js';
import { secretPlace } from './secret-place.js';
import { givenAttributes, userTaskAttributes, type GivenUserTaskAttributes } from './user-task.js';

const NO_CORRECTIONS = userTaskAttributes.create({});

/** What the worker of an ad-hoc sub-process (spec 30 §4.5) or of a task listener (spec 31 §5) has decided. */
const jobResult = object((field) => ({
  /** The kind of result. The indexes of these names are stored, so only append to the list. */
  type: field.enumeration(['USER_TASK', 'AD_HOC_SUB_PROCESS'], 'USER_TASK'),
  activateElements: field.listOf(adHocActivation),
  completionConditionFulfilled: field.boolean(false),
  cancelRemainingInstances: field.boolean(false),
  denied: field.boolean(false),
  deniedReason: field.string(''),
  /** The names of the attributes in `corrections` that the worker has set. */
  correctedAttributes: field.identifiers(),
  corrections: field.object(userTaskAttributes, NO_CORRECTIONS),
}));
export type JobResultValue = Infer<typeof jobResult>;

export const NO_JOB_RESULT: JobResultValue = jobResult.create({});

/** The result that the worker of a task listener sends. */
export interface GivenListenerResult {
  readonly denied?: boolean | undefined;
  readonly deniedReason?: string | undefined;
  readonly corrections?: GivenUserTaskAttributes | undefined;
}

export function listenerResult({
  denied = false,
  deniedReason = '',
  corrections = {},
}: GivenListenerResult): JobResultValue {
  const { attributes, names } = givenAttributes(corrections);
  if (!denied && names.length === 0) return NO_JOB_RESULT;
  return jobResult.create({ denied, deniedReason, corrections: attributes, correctedAttributes: names });
}

export const job = object((field) => ({
  type: field.identifier(''),
  /** Name given by the activating worker. */
  worker: field.identifier(''),
  /** Epoch milliseconds until which the job is locked. */
  deadline: field.long(-1),
  /** Remaining retries. */
  retries: field.int(-1),
  /** The delay in milliseconds before a failed job can be retried, as given with FAIL. */
  retryBackoff: field.long(0),
  /** Epoch milliseconds at which a failed job becomes activatable again. */
  recurringTime: field.long(-1),
  /** Milliseconds from now until the new deadline, given with UPDATE_TIMEOUT and UPDATE. */
  timeout: field.long(-1, SHOWN_SINCE_8_9),
  /** The model's task headers and the reserved headers, as a JSON object of strings. */
  customHeaders: field.document(EMPTY_DOCUMENT),
  variables: field.document(EMPTY_DOCUMENT),
  errorMessage: field.string(''),
  errorCode: field.identifier(''),
  bpmnProcessId: field.identifier(''),
  processDefinitionVersion: field.int(-1),
  processDefinitionKey: field.key(NO_KEY),
  processInstanceKey: field.key(NO_KEY),
  elementId: field.identifier(''),
  elementInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The tags of the process instance. */
  tags: field.identifiers(SINCE_8_9),
  jobKind: field.enumeration(JOB_KINDS, 'BPMN_ELEMENT', SINCE_8_9),
  jobListenerEventType: field.enumeration(JOB_LISTENER_EVENT_TYPES, 'UNSPECIFIED', SINCE_8_9),
  /** In UPDATE and UPDATED, the names of the changed attributes: any of `retries`, `timeout` and `priority`. */
  changedAttributes: field.identifiers(SINCE_8_9),
  /** The worker's result. It is only set in COMPLETE and COMPLETED. */
  result: field.object(jobResult, NO_JOB_RESULT, SINCE_8_9),
  /** Polls get jobs with a higher priority first (spec 36 §3). */
  priority: field.int(0, SINCE_8_10),
  /**
   * The lease token of the job's last activation, once the job has been leased (spec 36 §4). In a command, the token that the
   * worker has sent.
   */
  leaseToken: field.string('', STORED_ONLY_SINCE_8_10),
  /** In COMPLETE, FAIL and THROW_ERROR, whether an operator acts in place of the worker and therefore needs no lease token. */
  ignoresLease: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /**
   * The strings in `variables` that refer to secrets, and into which the gateway has to insert the secrets' values. The field is
   * only set in an activated job (spec 36 §7).
   */
  secretPlaces: field.listOf(secretPlace, STORED_ONLY_SINCE_8_10),
  /**
   * In COMPLETE and COMPLETED, the business ID to assign to the process instance. In a pushed job, the job's business ID (ADR
   * 106).
   */
  businessId: field.identifier('', SINCE_8_10),
  expected: expectedFields(field),
  /** In FAIL and FAILED, why the job comes back although no handler has seen it. */
  yieldReason: field.enumeration(YIELD_REASONS, 'NONE', STORED_ONLY_SINCE_2_1),
}));
export type JobValue = Infer<typeof job>;

export const jobIntents = {
  CREATED: event(0),
  COMPLETE: command(1),
  COMPLETED: event(2),
  TIME_OUT: banningCommand(3),
  TIMED_OUT: event(4),
  FAIL: command(5),
  FAILED: event(6),
  UPDATE_RETRIES: command(7),
  RETRIES_UPDATED: event(8),
  /** A legacy command that is no longer written. */
  CANCEL: banningCommand(9),
  CANCELED: event(10),
  THROW_ERROR: command(11),
  ERROR_THROWN: event(12),
  RECUR_AFTER_BACKOFF: banningCommand(13),
  RECURRED_AFTER_BACKOFF: event(14),
  YIELD: banningCommand(15),
  YIELDED: event(16),
  /** The intents from here on do not exist in Zeebe 8.3 (spec 03 §12). */
  UPDATE_TIMEOUT: command(17),
  TIMEOUT_UPDATED: event(18),
  MIGRATED: event(19),
  UPDATE: command(20, SINCE_8_9),
  UPDATED: event(21, SINCE_8_9),
  PRIORITY_UPDATED: event(100, SINCE_8_10),
  /**
   * A gateway could not resolve the secrets of an activated job. `deadline` identifies the activation, and `errorMessage` has the
   * cause.
   */
  REPORT_SECRET_ERROR: command(101, STORED_ONLY_SINCE_8_10),
  /** A worker has reported while the job's instance is suspended. Its result waits in a deferred APPLY_RESULT (spec 36 §2.2). */
  COMPLETION_KEPT: event(102, STORED_ONLY_SINCE_2_1),
  FAILURE_KEPT: event(103, STORED_ONLY_SINCE_2_1),
  ERROR_KEPT: event(104, STORED_ONLY_SINCE_2_1),
  APPLY_RESULT: command(105, STORED_ONLY_SINCE_2_1),
} as const;

/** The events that keep a worker's result, which are also the states of the job meanwhile. Their order is stored. */
export const KEPT_JOB_RESULTS = ['COMPLETION_KEPT', 'FAILURE_KEPT', 'ERROR_KEPT'] as const;
export type KeptJobResult = (typeof KEPT_JOB_RESULTS)[number];

export function isKeptJobResult(name: string | undefined): name is KeptJobResult {
  return KEPT_JOB_RESULTS.some((each) => each === name);
}
