/**
 * What a batch causes outside the log. The broker carries it out only after the log has confirmed the batch
 * (nothing is acknowledged before it is durable).
 */
import type { AnyRecord, CommandRequest, Key, RejectionType, ResponseRecord, ValueOf } from '@grevy/protocol';

/** Identifies a waiting client request within this broker process. It is never written to the log. */
export type RequestId = number;

/** The response to a client request: an event's content, or a rejection. */
export type EngineResponse =
  | {
      readonly kind: 'accepted';
      readonly requestId: RequestId;
      readonly record: ResponseRecord;
    }
  | {
      readonly kind: 'rejected';
      readonly requestId: RequestId;
      readonly intent: AnyRecord['intent'];
      readonly rejectionType: RejectionType;
      readonly reason: string;
    };

/** A job that was activated for a job stream and is to be pushed to its client (spec 13 §5). */
export interface JobPush {
  readonly key: Key;
  readonly job: ValueOf<'JOB'>;
  readonly streamId: number;
  /** See `JobStreamSpec.gatewayId`. */
  readonly gatewayId?: number | undefined;
}

export type PostCommitTask =
  /**
   * Wake the waiting job activation requests for this job type (spec 13 §2.3). If `tenantId` is absent, the jobs may belong to
   * several tenants.
   */
  | { readonly kind: 'jobs-available'; readonly jobType: string; readonly tenantId?: string | undefined }
  | { readonly kind: 'push-job'; readonly push: JobPush }
  /** Count in the metrics the leased jobs that a poll without leases has skipped (spec 36 §4). */
  | { readonly kind: 'jobs-skipped'; readonly jobType: string; readonly count: number }
  /** Send a command to another partition. If it gets lost, the outbox or a scheduled check sends it again (ADR 106). */
  | { readonly kind: 'send-command'; readonly command: CommandRequest }
  /** Report the first incident of an endless loop in the server's log (ADR 266). */
  | { readonly kind: 'loop-stopped'; readonly rootKey: Key; readonly errorMessage: string }
  /** The partition's clock has changed. The new time applies from the next iteration of the processing loop (ADR 154). */
  | { readonly kind: 'clock-changed' }
  /** The scheduled checks may have new work that is due at this time (epoch ms). */
  | { readonly kind: 'due-date'; readonly dueDate: number };
