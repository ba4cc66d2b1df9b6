/** Tracks the client requests at a partition's leader, from their admission until their response. */
import type { DueCommand, EngineResponse, RequestId } from '@grevy/engine';
import {
  type AnyRecord,
  type CommandRequest,
  InvariantError,
  type RequestTag,
  type Runtime,
  type ValueType,
} from '@grevy/protocol';
import type { CommandFailure, Offer, PartitionCore } from '../core/partition-core.js';
import { momentOf } from './current-moment.js';
import { DeploymentCatchUp } from './deployment-catch-up.js';
import { DistributionWait } from './distribution-wait.js';
import { type InquiredLeader, Inquiries } from './inquiries.js';
import type { PartitionListener } from './partition-listener.js';
import { ResumptionWait } from './resumption-wait.js';
import { WaitingRequests, type Respond } from './waiting-requests.js';

interface Leader extends InquiredLeader {
  /** Schedules the next turn of the partition's processing loop. */
  wake(): void;
  fail(error: unknown): void;
  isStateDamaged(): boolean;
}

export class ClientRequests {
  readonly #requests = new WaitingRequests();
  readonly #distributionWait: DistributionWait;
  readonly #resumptionWait: ResumptionWait;
  readonly #catchUp: DeploymentCatchUp;
  readonly #inquiries: Inquiries;
  /**
   * The requests that the partition's core does not have, and which get negative IDs: inquiries, and the requests that are held
   * until this partition has received the deployments that it has missed.
   */
  readonly #heldRequests = new WaitingRequests();
  #lastHeldId: RequestId = 0;
  /** The inquiries that wait for the response to a request of the core, by that request's ID. */
  readonly #inquirers = new WaitingRequests();

  constructor(
    private readonly core: PartitionCore,
    private readonly runtime: Runtime,
    private readonly listener: PartitionListener,
    private readonly leader: Leader,
  ) {
    this.#distributionWait = new DistributionWait(core.engine.state, runtime, {
      respond: (response, position) => {
        this.#requests.answer(response, position);
        this.#inquirers.answer(response, position);
      },
      timedOut: (receiverId) => listener.distributionTimedOut?.(receiverId),
      interrupted: () => listener.distributionInterrupted?.(),
      failed: (error) => this.leader.fail(error),
    });
    this.#resumptionWait = new ResumptionWait(core.engine.state, runtime, {
      respond: (response, position) => this.#distributionWait.add(response, position),
      failed: (error) => this.leader.fail(error),
    });
    this.#inquiries = new Inquiries(core, leader, runtime);
    this.#catchUp = new DeploymentCatchUp(core, runtime, {
      send: (probe) => listener.sendCommand(probe),
      timedOut: () => listener.catchUpTimedOut?.(),
    });
  }

  /**
   * Submits a client's command. `respond` is called once, when the outcome is durable or the partition has ended.
   * @returns undefined if the command was refused, and `respond` has been called already
   */
  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    const { tag, inquiresAfter } = request;
    if (tag !== undefined && inquiresAfter !== undefined)
      return this.#inquire(request.valueType, tag, inquiresAfter, respond);
    const result = this.core.query(request, momentOf(this.runtime, this.core.engine).nowMs);
    if (result !== undefined) {
      this.#requests.add(result.requestId, respond);
      // A failed append is ignored here, because it ends the partition, which then answers all waiting requests.
      this.leader.allWritten().then(
        () => this.#requests.answer(result, this.leader.confirmedPosition()),
        () => undefined,
      );
      // A query for jobs shows that a worker is polling. Wake the partition, because a job queue may have to report that demand.
      this.leader.wake();
      return result.requestId;
    }
    return this.#catchUp.mustWait(request.valueType)
      ? this.#hold(request, respond)
      : this.#offer(request, respond);
  }

  /** Drops the response to a request whose client has given up. The command is still processed. */
  forget(requestId: RequestId): void {
    (requestId < 0 ? this.#heldRequests : this.#requests).forget(requestId);
  }

  /**
   * Sends the response to a command whose results are durable. If the command is distributed to other partitions, or resumes a
   * process instance, the response is held until the work that follows from it is done.
   */
  respond(response: EngineResponse, position: number): void {
    this.#resumptionWait.add(response, position);
  }

  commandsProcessed(commands: readonly AnyRecord[]): void {
    this.#resumptionWait.commandsProcessed(commands);
    this.#distributionWait.commandsProcessed(commands);
  }

  /** Notes that commands of other partitions have arrived. They may contain the deployments for which requests are being held. */
  commandsReceived(commands: readonly DueCommand[]): void {
    this.#catchUp.received(commands);
  }

  /** Releases the requests that are held until deployments arrive. The partition is closing, so they are all refused. */
  close(): void {
    this.#catchUp.stop();
  }

  failAll(outcomeOf: (requestId: RequestId) => CommandFailure): void {
    this.#resumptionWait.stop();
    this.#distributionWait.stop();
    this.#requests.failAll(outcomeOf);
    this.#inquirers.failAll(outcomeOf);
    this.close();
  }

  #inquire(valueType: ValueType, tag: RequestTag, afterPosition: number, respond: Respond): RequestId {
    const heldId = (this.#lastHeldId -= 1);
    this.#heldRequests.add(heldId, respond);
    const settle: Respond = (outcome) => this.#heldRequests.settle(heldId, outcome);
    const isOpen = (requestId: RequestId): void => {
      this.#inquirers.forget(requestId);
      this.#inquirers.add(requestId, settle);
    };
    const hasEnded: Respond = (outcome) => {
      if (outcome.kind !== 'accepted') return settle(outcome);
      // A response from the log may still have to wait for other partitions, as it did at the leader that has lost it.
      isOpen(heldId);
      this.respond(
        { kind: 'accepted', requestId: heldId, record: outcome.record },
        this.leader.confirmedPosition(),
      );
    };
    const inquire = (): void => this.#inquiries.add({ tag, afterPosition, isOpen, hasEnded });
    // The request itself may still be held, and must reach the core before the inquiry about it does.
    if (this.#catchUp.mustWait(valueType)) this.#catchUp.hold(inquire);
    else inquire();
    return heldId;
  }

  #hold<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    if (this.#catchUp.isFull) {
      const message = `Partition ${this.core.partitionId} is catching up, and too many requests are waiting for it.`;
      respond({ kind: 'failed', code: 'RESOURCE_EXHAUSTED', message });
      return undefined;
    }
    const heldId = (this.#lastHeldId -= 1);
    this.#heldRequests.add(heldId, respond);
    this.#catchUp.hold(() => this.#offer(request, (outcome) => this.#heldRequests.settle(heldId, outcome)));
    return heldId;
  }

  #offer<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    const offer = this.#offerToCore(request);
    if (offer.kind === 'failed') {
      respond(offer);
      this.listener.startsShed?.(this.core.shedStarts(this.runtime.monotonicMs()));
      return undefined;
    }
    this.#requests.add(offer.requestId, respond);
    this.leader.wake();
    return offer.requestId;
  }

  /**
   * Offers a request to the partition's core. If that reveals damaged state or a broken invariant, the partition is marked as
   * failed. The request is then offered a second time, to get the standard rejection of a failed partition.
   */
  #offerToCore<V extends ValueType>(request: CommandRequest<V>): Offer {
    const monotonicMs = this.runtime.monotonicMs();
    try {
      return this.core.offer(request, monotonicMs);
    } catch (error) {
      if (!(error instanceof InvariantError) && !this.leader.isStateDamaged()) throw error;
      this.leader.fail(error);
      return this.core.offer(request, monotonicMs);
    }
  }
}
