/** The options of a test engine, and their translation into the settings of its components. */
import type { EngineLimits } from '@grevy/engine';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { TestJobPolicy } from './partition/job-policy-command.js';

export interface TestEngineOptions {
  /** The job policies to start with, as if each were set with `setJobPolicy`. */
  readonly jobPolicies?: readonly TestJobPolicy[];
  /** A file with the server's settings, such as `config/application.yaml`. Its job policies and its default backoff apply. */
  readonly jobPoliciesFrom?: string | URL;
  /** The contract that variables have to meet, or false for none. By default it is the contract of the files given to `deploy`. */
  readonly contract?: string | URL | false;
  /** The clock's initial time. The default is the real time. */
  readonly now?: Date | string | number;
  /** The IANA time zone for `now()` and timers. The default is this machine's zone. */
  readonly timeZone?: string;
  /** The seed for the random numbers in expressions. The default is 1. */
  readonly seed?: number;
  /** The number of partitions, which should match your servers. The default is 1. */
  readonly partitions?: number;
  /** The settings of your servers that the test engine should use too. */
  readonly settings?: ServerSettings;
  /** Turns multi-tenancy on, with these tenants besides `<default>`: see `tenant`. */
  readonly tenants?: readonly string[];
  /** The values of `camunda.secrets.NAME` and of connectors' `{{secrets.NAME}}`, by name. Mock workers see the references. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** How long to wait for a handler that does not end, in ms of real time. */
  readonly handlerPatienceMs?: number;
  /**
   * A process that writes this many records without becoming idle counts as endless, and the engine stops. The default is
   * 200,000.
   */
  readonly maxRecordsWithoutRest?: number;
}

/** The server settings that affect processes. An omitted setting has the server's default. */
export interface ServerSettings {
  /** The server setting `zeebe.broker.processing.maxCommandsInBatch`. */
  readonly maxCommandsInBatch?: number;
  /** The server setting `zeebe.broker.experimental.engine.maxProcessDepth`. */
  readonly maxProcessDepth?: number;
  /** The server setting `camunda.process-instance-creation.business-id-uniqueness-enabled`. */
  readonly businessIdUniquenessEnabled?: boolean;
  /** The server setting `grevy.starts.businessIdRetention`, in ms. */
  readonly businessIdRetentionMs?: number;
  /** The server setting `grevy.starts.idempotencyKeyRetention`, in ms. */
  readonly idempotencyKeyRetentionMs?: number;
  /**
   * Whether a deleted version lets its running instances finish, as it does over REST and with `grevy.compatibility` 8.9 or
   * later.
   */
  readonly drainsDeletedVersions?: boolean;
  /** The server setting `grevy.userTasks.runAsJobs`. */
  readonly runUserTasksAsJobs?: boolean;
  /** The server setting `zeebe.broker.network.maxMessageSize`, in bytes. */
  readonly maxMessageSizeBytes?: number;
  /**
   * `zeebe.broker.experimental.engine.messages.ttlCheckerInterval`, in ms: how long a message may outlive its time to live. By
   * default a message expires on time in a test, and within a minute on a server.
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
