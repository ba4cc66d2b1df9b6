/**
 * Simulates core NATS between processes: messages arrive in order for each pair of processes and at most once, and a sender
 * learns if there is no subscriber. Brokers are notified when a process connects or is killed, unless they are cut off from it.
 */
import { alertBrokers, type ChannelAnswer, type ClusterChannel, type ReceivedMessage } from '@grevy/cluster';
import { NO_BYTES, type Runtime } from '@grevy/protocol';
import type { SimulatedProcess } from './simulated-process.js';

interface Subscription {
  readonly process: SimulatedProcess;
  readonly listener: (message: ReceivedMessage) => void;
}

type Receivers = readonly {
  readonly process: SimulatedProcess;
  readonly subscriptions: readonly Subscription[];
}[];

interface DeliveryOptions {
  /** Whether the message is a notification to the sender that its own message had no subscriber. */
  readonly isLost?: boolean;
  readonly answer?: (bytes: Uint8Array, receiver: SimulatedProcess) => void;
}

export class SimulatedNetwork {
  /** Longest time that a message takes. */
  maxDelayMs = 2;
  /** The subscriptions by subject. A wildcard subject includes its trailing `>`. */
  readonly #subscriptions = new Map<string, Set<Subscription>>();
  /** Caches the receivers of each subject, until a subscription changes or one of the receivers is killed. */
  readonly #receivers = new Map<string, Receivers>();
  /** For each process, the processes that its messages do not reach. */
  readonly #cuts = new Map<SimulatedProcess, Set<SimulatedProcess>>();
  /** For each sender and receiver, the arrival time of the last message, which later messages must not overtake. */
  readonly #arrivals = new Map<SimulatedProcess, Map<SimulatedProcess, number>>();

  constructor(private readonly runtime: Runtime) {}

  connect(process: SimulatedProcess): ClusterChannel {
    const alert = () =>
      alertBrokers({
        publish: (subject, bytes) => this.#deliver(process, subject, bytes, this.#receiversOf(subject)),
      });
    alert();
    process.onKill(alert);
    return {
      publish: (subject, bytes, undelivered) => {
        // A killed process may still run pending promise callbacks, but must not send anything.
        if (process.isKilled) return;
        const receivers = this.#receiversOf(subject);
        const isLost = receivers.length === 0 && undelivered !== undefined;
        if (isLost) this.#deliver(process, undelivered, NO_BYTES, this.#receiversOf(undelivered), { isLost });
        // An empty message only probes for subscribers, so it is not delivered.
        else if (undelivered === undefined || bytes.length > 0) {
          this.#deliver(process, subject, bytes, receivers);
        }
      },
      request: (subject, bytes, timeoutMs) => this.#request(process, subject, bytes, timeoutMs),
      subscribe: (subject, listener) => {
        const subscription = { process, listener };
        const alike = this.#subscriptions.get(subject) ?? new Set();
        this.#subscriptions.set(subject, alike.add(subscription));
        this.#receivers.clear();
        return () => {
          alike.delete(subscription);
          this.#receivers.clear();
        };
      },
    };
  }

  /** Drops all further messages from one process to another. The opposite direction is not affected. */
  cut(from: SimulatedProcess, to: SimulatedProcess): void {
    const cuts = this.#cuts.get(from) ?? new Set();
    this.#cuts.set(from, cuts.add(to));
  }

  heal(): void {
    this.#cuts.clear();
  }

  #request(
    sender: SimulatedProcess,
    subject: string,
    bytes: Uint8Array,
    timeoutMs: number,
  ): Promise<ChannelAnswer> {
    return new Promise((resolve) => {
      const timer = sender.after(timeoutMs, () => resolve({ kind: 'unknown', why: 'no answer' }));
      const settle = (answer: ChannelAnswer, delayMs: number) => {
        sender.after(delayMs, () => {
          timer.cancel();
          resolve(answer);
        });
      };
      if (sender.isKilled) return;
      const receivers = this.#receiversOf(subject);
      if (receivers.length === 0) settle({ kind: 'nobody' }, this.#delayMs());
      this.#deliver(sender, subject, bytes, receivers, {
        answer: (answer, receiver) => {
          if (!this.#isCut(receiver, sender))
            settle({ kind: 'answer', bytes: answer }, this.#arrivalInMs(receiver, sender));
        },
      });
    });
  }

  #receiversOf(subject: string): Receivers {
    const known = this.#receivers.get(subject);
    if (known?.every(({ process }) => !process.isKilled) === true) return known;
    const found = this.#findReceivers(subject);
    this.#receivers.set(subject, found);
    return found;
  }

  #findReceivers(subject: string): Receivers {
    const receivers = new Map<SimulatedProcess, Subscription[]>();
    for (const wanted of wantedSubjects(subject)) {
      const alike = this.#subscriptions.get(wanted);
      for (const subscription of alike ?? []) {
        const { process } = subscription;
        const own = receivers.get(process);
        if (process.isKilled) alike?.delete(subscription);
        else if (own === undefined) receivers.set(process, [subscription]);
        else own.push(subscription);
      }
    }
    return [...receivers].map(([process, subscriptions]) => ({ process, subscriptions }));
  }

  #deliver(
    sender: SimulatedProcess,
    subject: string,
    bytes: Uint8Array,
    receivers: Receivers,
    { isLost = false, answer }: DeliveryOptions = {},
  ): void {
    for (const { process, subscriptions } of receivers) {
      if (this.#isCut(sender, process)) continue;
      const message: ReceivedMessage = {
        bytes,
        subject,
        isUndelivered: isLost,
        answer: (given) => answer?.(given, process),
      };
      process.after(this.#arrivalInMs(sender, process), () => {
        for (const { listener } of subscriptions) listener(message);
      });
    }
  }

  #isCut(from: SimulatedProcess, to: SimulatedProcess): boolean {
    return this.#cuts.get(from)?.has(to) === true;
  }

  #arrivalInMs(from: SimulatedProcess, to: SimulatedProcess): number {
    const nowMs = this.runtime.monotonicMs();
    const arrivals = this.#arrivals.get(from) ?? new Map<SimulatedProcess, number>();
    const arrivalMs = Math.max(arrivals.get(to) ?? 0, nowMs + this.#delayMs());
    this.#arrivals.set(from, arrivals.set(to, arrivalMs));
    return arrivalMs - nowMs;
  }

  #delayMs(): number {
    return this.runtime.random() * this.maxDelayMs;
  }
}

/** Yields the subscription subjects that match a subject. For `a.b.c`, these are `a.b.c`, `a.b.>` and `a.>`. */
function* wantedSubjects(subject: string): Generator<string> {
  yield subject;
  for (let dot = subject.lastIndexOf('.'); dot > 0; dot = subject.lastIndexOf('.', dot - 1)) {
    yield `${subject.slice(0, dot)}.>`;
  }
}
