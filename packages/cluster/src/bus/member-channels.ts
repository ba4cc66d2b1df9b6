/**
 * The outgoing and incoming channels of one process. They use these subjects:
 *
 *     call.<to>.<from>.<number>             frames from the side that has opened the channel
 *     answer.<to>.<from>.<number>           frames from the other side
 *     lost.<to>.<from>.<number>.<sent>      the notice that a `call` frame had no subscriber
 *     unheard.<to>.<from>.<number>.<sent>   the same for an `answer` frame
 *
 * Invariant: a process has at most one channel from each other process, and takes no frame of an older channel after a newer one
 * has opened. So a request arrives before any inquiry about it, or never (ADR 120).
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Channel, Runtime, Timer } from '@grevy/protocol';
import { afterAligned, BoundedMap } from '@grevy/runtime';
import type { ClusterChannel } from '../cluster-channel.js';
import { CHANNEL_SIGN_MS, CHANNEL_SILENCE_MS, GONE_AFTER_MS, MAX_REMEMBERED_MEMBERS } from '../limits.js';
import { closingFrame, hasContent, isClosing, isOpening, MemberChannel } from './member-channel.js';

export interface MemberChannelsOptions {
  /** The member ID of this process, which consists of letters and digits. */
  readonly member: string;
  readonly channel: ClusterChannel;
  readonly runtime: Pick<Runtime, 'after' | 'monotonicMs' | 'now'>;
  readonly logger: Pick<BrokerLogger, 'error'>;
  /** Called before this process reads a request from another process. */
  readonly onWork?: () => void;
}

/** The newest channel that another process has opened. */
interface Accepted {
  readonly channel: MemberChannel;
  heardMs: number;
}

export class MemberChannels {
  /** The channels that this process has opened, keyed by the other process and the channel's number. */
  readonly #opened = new Map<string, MemberChannel>();
  /** The incoming channels, and the highest number that a channel has had, by the other process. */
  readonly #accepted = new Map<string, Accepted>();
  readonly #newestNumbers = new BoundedMap<string, number>(MAX_REMEMBERED_MEMBERS);
  readonly #subscriptions: (() => void)[] = [];
  #lastNumber = 0;
  #timer: Timer | undefined;

  constructor(private readonly options: MemberChannelsOptions) {
    const { member, channel } = options;
    this.#subscriptions.push(
      channel.subscribe(`answer.${member}.>`, ({ subject, bytes }) => {
        const { other, number } = endsOf(subject);
        this.#opened.get(`${other}.${number}`)?.receive(bytes);
      }),
      channel.subscribe(`lost.${member}.>`, ({ subject, isUndelivered = false }) => {
        const { other, number, sent } = endsOf(subject);
        if (isUndelivered) this.#opened.get(`${other}.${number}`)?.undelivered(Number(sent));
      }),
    );
    this.#tick();
  }

  /**
   * The processes with which this process can communicate in both directions (see `Fitness.links`). A received frame proves both
   * directions, because a peer sends frames only while it receives this broker's heartbeats.
   */
  get links(): readonly string[] {
    const live = [...this.#accepted].filter(([, accepted]) => !this.#isSilent(accepted));
    return [...new Set([this.options.member, ...live.map(([other]) => other)])];
  }

  /** Accepts the channels that other processes open. Call this before announcing this process to them. */
  accept(listener: (channel: Channel) => void): void {
    const { member, channel } = this.options;
    this.#subscriptions.push(
      channel.subscribe(`call.${member}.>`, ({ subject, bytes }) => this.#called(subject, bytes, listener)),
      channel.subscribe(`unheard.${member}.>`, ({ subject, isUndelivered = false }) => {
        const { other, number, sent } = endsOf(subject);
        if (isUndelivered) this.#acceptedAs(other, number)?.channel.undelivered(Number(sent));
      }),
    );
  }

  /** Opens a channel to a process. The channel closes if that process does not exist. */
  open(member: string): MemberChannel {
    const { channel, member: own } = this.options;
    const number = (this.#lastNumber += 1);
    const name = `${member}.${number}`;
    const opened = new MemberChannel(
      (frame, sent) =>
        channel.publish(`call.${member}.${own}.${number}`, frame, `lost.${own}.${name}.${sent}`),
      (error) => this.#unreadable(member, error),
    );
    this.#opened.set(name, opened);
    opened.onClosed(() => this.#opened.delete(name));
    opened.open();
    return opened;
  }

  sendSignsOfLife(): void {
    for (const channel of this.#opened.values()) channel.signOfLife();
  }

  close(): void {
    this.#timer?.cancel();
    for (const channel of [...this.#opened.values()]) channel.close();
    for (const { channel } of [...this.#accepted.values()]) channel.close();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  #called(subject: string, frame: Uint8Array, accept: (channel: Channel) => void): void {
    const { other, number } = endsOf(subject);
    const { member, runtime, channel: cluster } = this.options;
    const answer = (bytes: Uint8Array, sent = 0) =>
      cluster.publish(
        `answer.${other}.${member}.${number}`,
        bytes,
        hasContent(bytes) ? `unheard.${member}.${other}.${number}.${sent}` : undefined,
      );
    if (isOpening(frame) && Number(number) > (this.#newestNumbers.get(other) ?? 0)) {
      this.#accepted.get(other)?.channel.close();
      this.#newestNumbers.set(other, Number(number));
      const channel = new MemberChannel(answer, (error) => this.#unreadable(other, error));
      const opened = { channel, heardMs: 0 };
      this.#accepted.set(other, opened);
      channel.isSilent = () => this.#isSilent(opened);
      channel.onClosed(() => this.#accepted.delete(other));
      accept(channel);
    }
    const accepted = this.#acceptedAs(other, number);
    if (accepted === undefined) {
      if (!isClosing(frame)) answer(closingFrame());
      return;
    }
    accepted.heardMs = runtime.monotonicMs();
    if (hasContent(frame)) this.options.onWork?.();
    accepted.channel.receive(frame);
  }

  /** Returns another process's channel of that number, if it is open. */
  #acceptedAs(other: string, number: string): Accepted | undefined {
    return Number(number) === this.#newestNumbers.get(other) ? this.#accepted.get(other) : undefined;
  }

  #isSilent({ heardMs }: Accepted): boolean {
    return this.options.runtime.monotonicMs() - heardMs >= GONE_AFTER_MS;
  }

  #unreadable(other: string, error: unknown): void {
    this.options.logger.error(
      { error, other },
      `A message of another process of the cluster could not be read: does it run another version? ${String(error)}`,
    );
  }

  #tick(): void {
    const { runtime } = this.options;
    this.sendSignsOfLife();
    for (const { channel, heardMs } of [...this.#accepted.values()]) {
      if (runtime.monotonicMs() - heardMs > CHANNEL_SILENCE_MS) channel.close();
    }
    this.#timer = afterAligned(runtime, CHANNEL_SIGN_MS, () => this.#tick());
  }
}

/** Parses the parts of a subject that follow its kind and its receiver. */
function endsOf(subject: string): { readonly other: string; readonly number: string; readonly sent: string } {
  const [, , other = '', number = '', sent = ''] = subject.split('.');
  return { other, number, sent };
}
