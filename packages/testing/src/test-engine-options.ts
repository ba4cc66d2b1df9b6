/** The options of a test engine, and what they mean for its parts. */
import type { EngineLimits } from '@grevy/engine';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { TestJobPolicy } from './partition/job-policy-command.js';

export interface TestEngineOptions {
  /** As if each were set with `setJobPolicy`. */
  readonly jobPolicies?: readonly TestJobPolicy[];
  /** A file with the server's settings, such as `config/application.yaml`. Its job policies and its default backoff apply. */
  readonly jobPoliciesFrom?: string | URL;
  /** The contract that variables have to meet, or false for none. By default it is the contract of the files given to `deploy`. */
  readonly contract?: string | URL | false;
  /** Where the clock stands at first; the real time by default. */
  readonly now?: Date | string | number;
  /** IANA zone of `now()` and of timers; that of this machine by default. */
  readonly timeZone?: string;
  /** Of the random numbers in expressions; 1 by default. */
  readonly seed?: number;
  /** As many as your servers have; 1 by default. */
  readonly partitions?: number;
  /** What is set on your servers. */
  readonly settings?: ServerSettings;
  /** Turns multi-tenancy on, with these tenants besides `<default>`: see `tenant`. */
  readonly tenants?: readonly string[];
  /** The values of `camunda.secrets.NAME` and of connectors' `{{secrets.NAME}}`, by name. Mock workers see the references. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** How long to wait for a handler that does not end, in ms of real time. */
  readonly handlerPatienceMs?: number;
  /** After so many records without rest a process counts as endless, and the engine stops; 200,000 by default. */
  readonly maxRecordsWithoutRest?: number;
}

/** Settings of a server that processes can notice; what is left out is as on a server without settings. */
export interface ServerSettings {
  /** `zeebe.broker.processing.maxCommandsInBatch` */
  readonly maxCommandsInBatch?: number;
  /** `zeebe.broker.experimental.engine.maxProcessDepth` */
  readonly maxProcessDepth?: number;
  /** `camunda.process-instance-creation.business-id-uniqueness-enabled` */
  readonly businessIdUniquenessEnabled?: boolean;
  /** `grevy.starts.businessIdRetention`, in ms */
  readonly businessIdRetentionMs?: number;
  /** `grevy.starts.idempotencyKeyRetention`, in ms */
  readonly idempotencyKeyRetentionMs?: number;
  /** Whether a deleted version with running instances drains, as over REST and from `grevy.compatibility` 8.9 on. */
  readonly drainsDeletedVersions?: boolean;
  /** `grevy.userTasks.runAsJobs` */
  readonly runUserTasksAsJobs?: boolean;
  /** `zeebe.broker.network.maxMessageSize`, in bytes */
  readonly maxMessageSizeBytes?: number;
  /**
   * `zeebe.broker.experimental.engine.messages.ttlCheckerInterval`, in ms: so much longer than its time to live a message may
   * be there. In a test it ends at its time by default, on a server within a minute.
   */
  readonly messageExpiryPeriodMs?: number;
}

export function engineLimits({
  maxCommandsInBatch,
  maxMessageSizeBytes,
  maxProcessDepth,
}: ServerSettings): Partial<EngineLimits> {
  return {
    ...(maxCommandsInBatch === undefined ? {} : { maxCommandsInBatch }),
    ...(maxMessageSizeBytes === undefined ? {} : { maxBatchBytes: maxMessageSizeBytes }),
    ...(maxProcessDepth === undefined ? {} : { maxCallDepth: maxProcessDepth }),
  };
}

export function epochMsOf(now: TestEngineOptions['now'], name = 'now'): number {
  const epochMs = now === undefined ? SYSTEM_RUNTIME.now() : new Date(now).getTime();
  if (Number.isNaN(epochMs)) {
    throw new RangeError(
      `Expected \`${name}\` to be a date such as '2026-01-31T09:00:00Z', but was: ${String(now)}`,
    );
  }
  return epochMs;
}
