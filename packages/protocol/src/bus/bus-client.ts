/**
 * The side of a remote bus that sends commands: a gateway, or a broker that forwards to a partition's thread.
 *
 * Invariants:
 * 1. Every request that is not forgotten gets one response. When the channel closes, unsent requests fail with NOT_SENT, and the
 * others with OUTCOME_UNKNOWN.
 * 2. Every job that is pushed to this side is acknowledged once, as taken or not taken.
 * 3. Commands are delayed for batching only briefly, and only while the server is processing more commands than are queued here
 * (ADR 26).
 */
import type { BatchReader } from '../codec/batch-reader.js';
import { GATHERING_MS_PER_COMMAND, MAX_GATHERING_MS, MIN_COMMANDS_TO_GATHER } from '../limits.js';
import { decodeRecord } from '../record-codec.js';
import { rejectionTypeById } from '../rejections.js';
import type { Runtime } from '../runtime.js';
import type { ValueType } from '../value-types.js';
import type {
  ClusterTopology,
  CommandFailureCode,
  CommandOutcome,
  CommandRequest,
  CommandTarget,
  JobStreamHandle,
  JobStreamSpec,
  PushedJob,
  Respond,
} from './bus.js';
import type { Channel } from './channel.js';
import { ANSWER, COMMAND, JOB_STREAM, NO_POSITION, PUSH_ANSWER } from './entry-flags.js';
import { nextId } from './ids.js';
import { Outbox } from './outbox.js';
import { type AnyCommand, readCommand, responseOf, writeCommand } from './packed-records.js';
import { PassingValues } from './passing-values.js';
import { readEntry, readJson, readPacket, writeEntry } from './packet.js';

/** The callbacks for the notifications that the remote side sends on its own initiative. */
export interface BusNews {
  jobsAvailable(jobType: string, partitionId: number): void;
  topologyChanged(topology: ClusterTopology): void;
  /** Called when a remote partition sends a command to another partition. No response is expected. */
  onCommand(command: CommandRequest): void;
}

interface Request {
  readonly id: number;
  readonly command: AnyCommand;
}

interface Waiting {
  readonly command: AnyCommand;
  readonly respond: Respond;
  /** The number of the earliest packet that can contain the command. */
  leftWith: number;
  /** Whether the command has been sent and its response is expected as soon as the server has processed it. */
  isAtWork: boolean;
}

/** The request id of commands that expect no response. */
const NOBODY = 0;

export class BusClient implements CommandTarget {
  readonly #outbox: Outbox;
  readonly #waiting = new PassingValues<Waiting>();
  readonly #streams = new Map<number, (job: PushedJob) => Promise<boolean>>();
  readonly #streamChanges;
  readonly #commands;
  readonly #forgotten;
  readonly #pushAnswers;
  #lastRequestId = NOBODY;
  #lastStreamId = 0;
  #commandsAtWork = 0;

  constructor(
    channel: Channel,
    runtime: Pick<Runtime, 'after' | 'defer'>,
    private readonly news: BusNews,
  ) {
    this.#outbox = new Outbox(channel, runtime, { runtime, lingerMs: () => this.#lingerMs() });
    this.#streamChanges = this.#outbox.queue<{ id: number; spec?: JobStreamSpec }>(
      'job-streams',
      (writer, { id, spec }) => {
        writeEntry(writer, id, spec === undefined ? JOB_STREAM.CLOSED : JOB_STREAM.OPENED);
        if (spec !== undefined) writer.writeString(JSON.stringify(spec));
      },
    );
    this.#commands = this.#outbox.queue<Request>(
      'commands',
      (writer, { id, command }, index) => {
        const { epoch, isGatewayRejecting, tag, inquiresAfter } = command;
        this.#leaves(id);
        const flags =
          (epoch === undefined ? 0 : COMMAND.FOR_EPOCH) |
          (isGatewayRejecting === true ? COMMAND.GATEWAY_IS_REJECTING : 0) |
          (tag === undefined ? 0 : COMMAND.TAGGED) |
          (inquiresAfter === undefined ? 0 : COMMAND.INQUIRY);
        writeEntry(writer, id, flags);
        if (epoch !== undefined) writer.writeUnsigned(epoch);
        if (tag !== undefined) {
          writer.writeUnsigned(tag.gatewayId);
          writer.writeUnsigned(tag.number);
        }
        if (inquiresAfter !== undefined) writer.writeUnsigned(inquiresAfter);
        writeCommand(writer, command, index);
      },
      ({ id }, error) =>
        this.#answered(id, { kind: 'failed', code: 'MALFORMED_REQUEST', message: String(error) }),
    );
    this.#forgotten = this.#outbox.queue<number>('forgotten-requests', (writer, id) =>
      writeEntry(writer, id),
    );
    this.#pushAnswers = this.#outbox.queue<{ id: number; isTaken: boolean }>(
      'push-answers',
      (writer, { id, isTaken }) =>
        writeEntry(writer, id, isTaken ? PUSH_ANSWER.TAKEN : PUSH_ANSWER.NOT_TAKEN),
    );
    channel.onBytes((bytes) => this.#receive(bytes));
    channel.onClosed((arrived) => this.#closed(arrived));
  }

  submit<V extends ValueType>(command: CommandRequest<V>, respond: Respond): number | undefined {
    if (this.#outbox.isClosed) {
      respond(notSent(command));
      return undefined;
    }
    const id = (this.#lastRequestId = nextId(this.#lastRequestId, this.#waiting));
    this.#waiting.add(id, { command, respond, leftWith: 0, isAtWork: false });
    this.#commands.push({ id, command });
    return id;
  }

  forget(requestId: number): void {
    if (this.#take(requestId) !== undefined) this.#forgotten.push(requestId);
  }

  /** Sends a command without waiting for a response. The command may get lost. */
  post(command: CommandRequest): void {
    this.#commands.push({ id: NOBODY, command });
  }

  /** Opens a job stream. `push` resolves to false, or rejects, if no worker took the job. */
  openJobStream(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    const id = (this.#lastStreamId = nextId(this.#lastStreamId, this.#streams));
    this.#streams.set(id, push);
    this.#streamChanges.push({ id, spec });
    return {
      close: () => {
        if (this.#streams.delete(id)) this.#streamChanges.push({ id });
      },
    };
  }

  /** Sends the queued items immediately instead of at the end of the event loop's turn. */
  flush(): void {
    this.#outbox.flush();
  }

  /**
   * Returns how long to delay the queued commands, so that more commands can join the same packet. They are delayed only while
   * the server is busy and could not process them at once anyway. The server then needs only one write and one disk sync for the
   * packet.
   */
  #lingerMs(): number {
    const atWork = this.#commandsAtWork;
    if (atWork < MIN_COMMANDS_TO_GATHER || this.#commands.length >= atWork) return 0;
    return Math.min(Math.ceil(atWork * GATHERING_MS_PER_COMMAND), MAX_GATHERING_MS);
  }

  #leaves(id: number): void {
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) return;
    waiting.leftWith = this.#outbox.sends;
    // Two kinds of commands do not count as load: creating an instance and awaiting its result, and user task commands. Their
    // responses wait for a whole process instance or for task listeners, even if the server is idle.
    const { valueType, intent } = waiting.command;
    if (waiting.isAtWork || intent === 'CREATE_WITH_AWAITING_RESULT' || valueType === 'USER_TASK') return;
    waiting.isAtWork = true;
    this.#commandsAtWork += 1;
  }

  #take(id: number): Waiting | undefined {
    const waiting = this.#waiting.take(id);
    if (waiting?.isAtWork === true) {
      this.#commandsAtWork -= 1;
      this.#outbox.reconsider();
    }
    return waiting;
  }

  #receive(bytes: Uint8Array): void {
    const { kind, count, reader } = readPacket(bytes);
    for (let index = 0; index < count; index += 1) {
      const { id, flags } = readEntry(reader);
      switch (kind) {
        case 'answers':
          this.#answered(id, readOutcome(reader, flags));
          break;
        case 'pushed-jobs':
          this.#pushed(id, reader);
          break;
        case 'jobs-available':
          this.news.jobsAvailable(reader.readIdentifier(), id);
          break;
        case 'commands':
          this.news.onCommand(readCommand(reader));
          break;
        case 'topology':
          this.news.topologyChanged(readJson(reader) as ClusterTopology);
          break;
        default:
          throw reader.error(`Expected news of a broker, but was ${kind}`);
      }
    }
  }

  #answered(id: number, outcome: CommandOutcome): void {
    this.#take(id)?.respond(outcome);
  }

  #pushed(id: number, reader: BatchReader): void {
    const push = this.#streams.get(reader.readUnsigned());
    const { valueType, key, value } = decodeRecord(reader);
    if (valueType !== 'JOB') throw reader.error(`Expected a job, but was ${valueType}`);
    const answer = (isTaken: boolean): void => this.#pushAnswers.push({ id, isTaken });
    if (push === undefined) answer(false);
    else push({ key, job: value }).then(answer, () => answer(false));
  }

  #closed(arrived = Infinity): void {
    this.#outbox.close();
    for (const { id, command } of this.#commands.takeUnsent()) this.#answered(id, notSent(command));
    for (const [id, { command, leftWith }] of this.#waiting.entries()) {
      this.#answered(id, leftWith >= arrived ? notSent(command) : leaderLost(command.partitionId));
    }
    this.#streams.clear();
  }
}

function readOutcome(reader: BatchReader, flags: number): CommandOutcome {
  switch (flags) {
    case ANSWER.ACCEPTED: {
      const position = reader.readSigned();
      const record = responseOf(decodeRecord(reader));
      return position === NO_POSITION ? { kind: 'accepted', record } : { kind: 'accepted', record, position };
    }
    case ANSWER.REJECTED: {
      const rejectionType = rejectionTypeById(reader.readByte());
      if (rejectionType === undefined) throw reader.error('Expected a known rejection type');
      return {
        kind: 'rejected',
        rejectionType,
        intent: reader.readIdentifier(),
        reason: reader.readString(),
      };
    }
    case ANSWER.FAILED:
      return readFailure(reader);
    case ANSWER.FAILED_FOR_GOOD:
      return { ...readFailure(reader), isFinal: true };
    default:
      throw reader.error(`Expected a known kind of answer, but was ${flags}: a newer version wrote it`);
  }
}

function readFailure(reader: BatchReader): Extract<CommandOutcome, { readonly kind: 'failed' }> {
  const code = reader.readIdentifier() as CommandFailureCode;
  return { kind: 'failed', code, message: reader.readString() };
}

function notSent({ partitionId }: AnyCommand): CommandOutcome {
  return { kind: 'failed', code: 'NOT_SENT', message: `Partition ${partitionId} cannot be reached` };
}

/** The outcome of a request whose leader, or whose channel to it, is gone. */
export function leaderLost(partitionId: number): CommandOutcome {
  const message = `the leader of partition ${partitionId} was lost while it had the request`;
  return { kind: 'failed', code: 'OUTCOME_UNKNOWN', message };
}
