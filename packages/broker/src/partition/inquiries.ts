/**
 * Tells a gateway what became of a request whose response it has lost (ADR 120). Inquiries that arrive together share one search
 * of the log.
 * Invariant: a request is called unsent only if this leader does not have it, and the search has covered every position that the
 * request can have. A gateway inquires only when the request itself can no longer arrive, here or at an earlier leader.
 */
import { type EngineState, type RequestId } from '@grevy/engine';
import type { PartitionLog } from '@grevy/log';
import {
  type CommandOutcome,
  NO_KEY,
  PUSHES_NUMBER,
  type RequestTag,
  type Runtime,
  textOfTag,
  VALUE_TYPES,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { PartitionCore } from '../core/partition-core.js';
import { MAX_INQUIRED_PUSHES, MAX_INQUIRED_RECORDS } from '../limits.js';
import { type LoggedRequest, searchLog } from './logged-requests.js';

export interface Inquiry {
  readonly tag: RequestTag;
  /** The request was sent when the log had reached this position. */
  readonly afterPosition: number;
  /** Is called if this leader still has to respond to the request. */
  readonly isOpen: (requestId: RequestId) => void;
  readonly hasEnded: (outcome: CommandOutcome) => void;
}

export interface InquiredLeader {
  readonly log: PartitionLog;
  allWritten(): Promise<void>;
  confirmedPosition(): number;
}

export class Inquiries {
  #waiting: Inquiry[] = [];
  #isAnswering = false;

  constructor(
    private readonly core: PartitionCore,
    private readonly leader: InquiredLeader,
    private readonly runtime: Pick<Runtime, 'defer'>,
  ) {}

  add(inquiry: Inquiry): void {
    this.#waiting.push(inquiry);
    if (this.#isAnswering) return;
    this.#isAnswering = true;
    this.runtime.defer(() => void this.#answerAll());
  }

  async #answerAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const open = new Map([...this.core.openRequests].map(([id, tag]) => [textOfTag(tag), id]));
      const ended = this.#waiting.splice(0).filter(({ tag, isOpen }) => {
        const requestId = open.get(textOfTag(tag));
        if (requestId !== undefined) isOpen(requestId);
        return requestId === undefined;
      });
      if (ended.length === 0) continue;
      await this.#answerFromLog(ended).catch((error: unknown) => {
        // This failure is not final, so the gateway inquires again.
        for (const { hasEnded } of ended)
          hasEnded({ kind: 'failed', code: 'OUTCOME_UNKNOWN', message: messageOf(error) });
      });
    }
    this.#isAnswering = false;
  }

  async #answerFromLog(inquiries: readonly Inquiry[]): Promise<void> {
    await this.leader.allWritten();
    const lastPosition = this.leader.confirmedPosition();
    const oldest = inquiries.reduce((least, each) => Math.min(least, each.afterPosition), lastPosition);
    const searched = await searchLog(
      this.leader.log,
      inquiries.map(({ tag }) => tag),
      Math.max(oldest, lastPosition - MAX_INQUIRED_RECORDS),
      lastPosition,
    );
    // A leader that has ended may have state that the log lacks.
    if (this.core.hasEnded) throw new Error(`Partition ${this.core.partitionId} has stopped`);
    for (const { tag, afterPosition, hasEnded } of inquiries) {
      const request = searched.requests.get(textOfTag(tag));
      const isCovered = searched.afterPosition <= afterPosition && afterPosition <= lastPosition;
      if (tag.number === PUSHES_NUMBER)
        hasEnded(activatedJobs(this.core.engine.state, request?.pushes ?? []));
      else hasEnded(request?.outcome ?? this.#withoutResponse(isCovered && request?.isLogged === false));
    }
  }

  #withoutResponse(isUnsent: boolean): CommandOutcome {
    const partition = `partition ${this.core.partitionId}`;
    return isUnsent
      ? {
          kind: 'failed',
          code: 'NOT_SENT',
          message: `The request has not reached ${partition}`,
          isFinal: true,
        }
      : {
          kind: 'failed',
          code: 'OUTCOME_UNKNOWN',
          message: `the response of ${partition} was lost, and its log cannot tell what became of the request`,
          isFinal: true,
        };
  }
}

/** Returns those of the pushed jobs that are still activated by that push, with what it takes to yield them. */
function activatedJobs(state: EngineState, pushes: LoggedRequest['pushes']): CommandOutcome {
  const activated = pushes.slice(-MAX_INQUIRED_PUSHES).flatMap(({ key, deadline }) => {
    const job = state.jobs.get(key);
    if (job?.state !== 'ACTIVATED' || job.value.deadline !== deadline) return [];
    const { type, leaseToken, tenantId } = job.value;
    return { key, job: VALUE_TYPES.JOB.value.create({ type, deadline, leaseToken, tenantId }) };
  });
  const value = VALUE_TYPES.JOB_BATCH.value.create({
    type: '',
    jobKeys: activated.map(({ key }) => key),
    jobs: activated.map(({ job }) => job),
  });
  return { kind: 'accepted', record: { valueType: 'JOB_BATCH', intent: 'ACTIVATED', key: NO_KEY, value } };
}
