/**
 * The side of a remote bus that hosts partitions. It accepts commands, responds to them, and pushes jobs.
 *
 * Invariants:
 * 1. Every request gets a response, unless the client has forgotten it or has disconnected.
 * 2. Every push is acknowledged once. When the channel closes, the jobs in flight count as not taken. In a cluster, those that may
 * have arrived count as taken instead, and their gateway yields the ones that it has not got (ADR 120).
 */
import type { BatchReader } from '../codec/batch-reader.js';
import type { BatchWriter } from '../codec/batch-writer.js';
import { REJECTION_TYPES } from '../rejections.js';
import type { Runtime } from '../runtime.js';
import type {
  ClusterTopology,
  CommandOutcome,
  CommandRequest,
  CommandTarget,
  JobStreamHandle,
  JobStreamSpec,
  PushedJob,
} from './bus.js';
import type { Channel } from './channel.js';
import { ANSWER, COMMAND, JOB_STREAM, NO_POSITION, PUSH_ANSWER } from './entry-flags.js';
import { nextId } from './ids.js';
import { Outbox } from './outbox.js';
import { readCommand, writeCommand, writeResponse } from './packed-records.js';
import { PassingValues } from './passing-values.js';
import { readEntry, readJson, readPacket, writeEntry } from './packet.js';

/** Pushes a job to the client. `answer` is called once, with whether a worker took the job. */
export type PushJob = (job: PushedJob, answer: (isTaken: boolean) => void) => void;

/** The partitions that a bus server makes available to its client. */
export interface ServedPartitions extends CommandTarget {
  /**
   * Returns the epoch in which this side leads the partition. Returns undefined if there are no epochs, or if there is no such
   * partition.
   */
  epochOf(partitionId: number): number | undefined;
  /** Accepts a command that expects no response. */
  post(command: CommandRequest): void;
  openJobStream(spec: JobStreamSpec, push: PushJob): JobStreamHandle;
}

interface Answer {
  readonly id: number;
  readonly outcome: CommandOutcome;
}

interface Push {
  readonly id: number;
  readonly streamId: number;
  readonly job: PushedJob;
}

interface OpenPush {
  readonly answer: (isTaken: boolean) => void;
  /** Whether a worker may go on with the job although the channel has closed. */
  readonly outlivesChannel: boolean;
  /** The number of the earliest packet that can contain the job; infinite until it is sent. */
  leftWith: number;
}

export class BusServer {
  readonly #outbox: Outbox;
  /** Maps the client's request ids to the partitions' request ids. */
  readonly #requests = new Map<number, number>();
  readonly #streams = new Map<number, JobStreamHandle>();
  readonly #pushes = new PassingValues<OpenPush>();
  readonly #topology;
  readonly #commands;
  readonly #answers;
  readonly #pushedJobs;
  readonly #jobsAvailable;
  /** The pairs of partition and job type whose announcement is queued for the end of this turn. */
  readonly #announced = new Set<string>();
  #lastPushId = 0;

  constructor(
    private readonly channel: Channel,
    runtime: Pick<Runtime, 'defer'>,
    private readonly served: ServedPartitions,
  ) {
    this.#outbox = new Outbox(channel, runtime);
    this.#topology = this.#outbox.queue<ClusterTopology>('topology', (writer, topology) => {
      writeEntry(writer, 0);
      writer.writeString(JSON.stringify(topology));
    });
    this.#answers = this.#outbox.queue<Answer>('answers', writeAnswer, ({ id }, error) => {
      // The response could not be encoded. The command may have taken effect, so its outcome is reported as unknown.
      this.#answer(id, { kind: 'failed', code: 'OUTCOME_UNKNOWN', message: String(error), isFinal: true });
    });
    this.#pushedJobs = this.#outbox.queue<Push>(
      'pushed-jobs',
      (writer, { id, streamId, job }, index) => {
        const push = this.#pushes.get(id);
        if (push !== undefined) push.leftWith = this.#outbox.sends;
        writeEntry(writer, id);
        writer.writeUnsigned(streamId);
        writeResponse(writer, { valueType: 'JOB', intent: 'CREATED', key: job.key, value: job.job }, index);
      },
      ({ id }) => this.#pushAnswered(id, false),
    );
    this.#commands = this.#outbox.queue<CommandRequest>('commands', (writer, command, index) => {
      writeEntry(writer, 0);
      writeCommand(writer, command, index);
    });
    this.#jobsAvailable = this.#outbox.queue<{ jobType: string; partitionId: number }>(
      'jobs-available',
      (writer, { jobType, partitionId }) => {
        this.#announced.delete(`${partitionId} ${jobType}`);
        writeEntry(writer, partitionId);
        writer.writeIdentifier(jobType);
      },
    );
    channel.onBytes((bytes) => this.#receive(bytes));
    channel.onClosed((arrived) => this.#closed(arrived));
  }

  /** Announces available jobs, at most once per turn for each job type and partition. */
  jobsAvailable(jobType: string, partitionId: number): void {
    const announcement = `${partitionId} ${jobType}`;
    if (this.#announced.has(announcement)) return;
    this.#announced.add(announcement);
    this.#jobsAvailable.push({ jobType, partitionId });
  }

  topologyChanged(topology: ClusterTopology): void {
    this.#topology.push(topology);
  }

  /** Sends a command for another partition; it may get lost. */
  post(command: CommandRequest): void {
    this.#commands.push(command);
  }

  /** Sends the queued items immediately instead of at the end of the event loop's turn. */
  flush(): void {
    this.#outbox.flush();
  }

  #receive(bytes: Uint8Array): void {
    const { kind, count, reader } = readPacket(bytes);
    for (let index = 0; index < count; index += 1) {
      const { id, flags } = readEntry(reader);
      switch (kind) {
        case 'commands':
          this.#received(id, readCommandEntry(reader, flags));
          break;
        case 'forgotten-requests':
          this.#forget(id);
          break;
        case 'job-streams':
          this.#streams.get(id)?.close();
          this.#streams.delete(id);
          if (flags === JOB_STREAM.OPENED) this.#openStream(id, readJson(reader) as JobStreamSpec);
          break;
        case 'push-answers':
          this.#pushAnswered(id, flags === PUSH_ANSWER.TAKEN);
          break;
        default:
          throw reader.error(`Expected a request, but was ${kind}`);
      }
    }
  }

  #received(id: number, command: CommandRequest): void {
    const { partitionId, epoch } = command;
    const isForOther = epoch !== undefined && epoch !== this.served.epochOf(partitionId);
    if (id === 0) {
      if (!isForOther) this.served.post(command);
    } else if (isForOther) {
      const message = `Partition ${partitionId} is not led here in epoch ${epoch}`;
      this.#answer(id, { kind: 'failed', code: 'NOT_SENT', message });
    } else {
      const requestId = this.served.submit(command, (outcome) => {
        this.#requests.delete(id);
        this.#answer(id, outcome);
      });
      if (requestId !== undefined) this.#requests.set(id, requestId);
    }
  }

  #answer(id: number, outcome: CommandOutcome): void {
    this.#answers.push({ id, outcome });
  }

  #forget(id: number): void {
    const requestId = this.#requests.get(id);
    if (requestId !== undefined) this.served.forget(requestId);
    this.#requests.delete(id);
  }

  #openStream(streamId: number, spec: JobStreamSpec): void {
    const outlivesChannel = this.channel.isSilent !== undefined && spec.isPollSubscription !== true;
    const handle = this.served.openJobStream(spec, (job, answer) => {
      // A silent gateway may be lost, and each job that is sent to it would then wait for its timeout.
      if (this.#outbox.isClosed || this.channel.isSilent?.() === true) {
        answer(false);
        return;
      }
      const id = (this.#lastPushId = nextId(this.#lastPushId, this.#pushes));
      this.#pushes.add(id, { answer, outlivesChannel, leftWith: Infinity });
      this.#pushedJobs.push({ id, streamId, job });
    });
    this.#streams.set(streamId, handle);
  }

  #pushAnswered(id: number, isTaken: boolean): void {
    this.#pushes.take(id)?.answer(isTaken);
  }

  #closed(arrived = Infinity): void {
    this.#outbox.close();
    for (const stream of this.#streams.values()) stream.close();
    this.#streams.clear();
    for (const id of this.#requests.keys()) this.#forget(id);
    // A job in flight may have reached a worker although its acknowledgement was lost, and only the gateway knows that.
    for (const [id, { outlivesChannel, leftWith }] of this.#pushes.entries())
      this.#pushAnswered(id, outlivesChannel && leftWith < arrived);
  }
}

function readCommandEntry(reader: BatchReader, flags: number): CommandRequest {
  if (flags === 0) return readCommand(reader);
  const epoch = (flags & COMMAND.FOR_EPOCH) === 0 ? undefined : reader.readUnsigned();
  const tag =
    (flags & COMMAND.TAGGED) === 0
      ? undefined
      : { gatewayId: reader.readUnsigned(), number: reader.readUnsigned() };
  const inquiresAfter = (flags & COMMAND.INQUIRY) === 0 ? undefined : reader.readUnsigned();
  const isGatewayRejecting = (flags & COMMAND.GATEWAY_IS_REJECTING) === 0 ? undefined : true;
  return { ...readCommand(reader), epoch, tag, inquiresAfter, isGatewayRejecting };
}

function writeAnswer(writer: BatchWriter, { id, outcome }: Answer, index: number): void {
  switch (outcome.kind) {
    case 'accepted':
      writeEntry(writer, id, ANSWER.ACCEPTED);
      writer.writeSigned(outcome.position ?? NO_POSITION);
      writeResponse(writer, outcome.record, index);
      return;
    case 'rejected':
      writeEntry(writer, id, ANSWER.REJECTED);
      writer.writeByte(REJECTION_TYPES[outcome.rejectionType].id);
      writer.writeIdentifier(outcome.intent);
      writer.writeString(outcome.reason);
      return;
    case 'failed':
      writeEntry(writer, id, outcome.isFinal ? ANSWER.FAILED_FOR_GOOD : ANSWER.FAILED);
      writer.writeIdentifier(outcome.code);
      writer.writeString(outcome.message);
  }
}
