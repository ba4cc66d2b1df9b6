/** JOB_RECOVERY (spec 38 §5): an operator ends the backoffs of jobs, or releases the jobs of a dead worker. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_2_0 } from '../schema/since.js';

/**
 * A job recovery command without a job key or process instance key is sent to this partition first, and then to the others. Only
 * the command on this partition gets an audit entry.
 */
export const FIRST_JOB_RECOVERY_PARTITION_ID = 1;

/** One activation of a job. A later activation of the same job has another deadline. */
const activation = object((field) => ({ jobKey: field.key(), deadline: field.long() }));

export const jobRecovery = object((field) => ({
  jobKey: field.key(NO_KEY),
  /** Selects the jobs of this instance and of the instances that it has called. */
  processInstanceKey: field.key(NO_KEY),
  /** This field and the next two are filters. An empty filter matches all jobs. */
  jobType: field.identifier(''),
  bpmnProcessId: field.identifier(''),
  tenantId: field.identifier(''),
  /** The worker whose jobs are released. An empty name selects the workers that gave no name. */
  worker: field.identifier(''),

  // The engine sets the fields up to `count` when it splits the work over CONTINUE commands. They record whether the client's command
  // was RETRY or RELEASE, and the permissions of that client.
  isRelease: field.boolean(false),
  permittedTenantIds: field.identifiers(),
  permitsAllProcesses: field.boolean(false),
  permittedProcessIds: field.identifiers(),
  /**
   * Where the next CONTINUE command resumes. This is the key of the next job to examine. If the command selects a process
   * instance, it is the path of keys to the next element instance.
   */
  cursor: field.keys(),
  /** The number of jobs that have been made available so far. */
  count: field.int(0),
  /** Unless this list from the client is empty, RELEASE ends no other activations. */
  confirmedJobs: field.listOf(activation, STORED_ONLY_SINCE_2_0),
}));
export type JobRecoveryValue = Infer<typeof jobRecovery>;

export const jobRecoveryIntents = {
  RETRY: command(0),
  RELEASE: command(1),
  CONTINUE: command(2),
  FINISHED: event(3),
} as const;
