/** The requests in which brokers ask each other about their replicas. */
import type { ConfigurationSource } from '@grevy/scaling';
import type { ClusterChannel } from '../cluster-channel.js';
import { SYSTEM_REQUEST_TIMEOUT_MS, VERIFICATION_BUDGET_MS } from '../limits.js';
import type { ReplicaStates } from './replica-states.js';

/** Asks a broker to verify the files of a replica before it responds. */
export interface VerifyRequest {
  readonly name: string;
  readonly budgetMs: number;
}

export interface VerifyResult {
  /** Whether no damage is known. That proves nothing about the files in `unchecked`. */
  readonly isIntact: boolean;
  /** The files that were not verified: the older blocks if the time budget ran out, or all files if their format is unknown. */
  readonly unchecked?: 'older-blocks' | 'all';
  readonly lastSequence: number;
}

export interface PeerReport {
  readonly nodeId: number;
  readonly states: ReplicaStates;
  /** Whether the broker's NATS server has JetStream running, and has caught up with all of its streams. */
  readonly isHealthy: boolean;
  readonly hasPendingRepairs: boolean;
  /** The result of a `VerifyRequest`; undefined if the broker has no such replica. */
  readonly verified?: VerifyResult | undefined;
}

export interface PeerReports {
  readonly reports: readonly PeerReport[];
  readonly silentNodeIds: readonly number[];
}

export class ReplicaPeers {
  constructor(
    readonly nodeId: number,
    private readonly channel: ClusterChannel,
    private readonly configuration: ConfigurationSource,
  ) {}

  respond(report: (verify: VerifyRequest | undefined) => Promise<PeerReport>): void {
    this.channel.subscribe(`replicas.${this.nodeId}`, (message) => {
      const answer = async (): Promise<void> =>
        message.answer(encode(await report(decode<{ verify?: VerifyRequest }>(message.bytes).verify)));
      answer().catch(() => message.answer(new Uint8Array()));
    });
  }

  async ask(verify?: VerifyRequest): Promise<PeerReports> {
    const others = this.configuration.current.brokers.map(({ id }) => id).filter((id) => id !== this.nodeId);
    const timeoutMs =
      verify === undefined ? SYSTEM_REQUEST_TIMEOUT_MS : VERIFICATION_BUDGET_MS + 2 * verify.budgetMs;
    const responses = await Promise.all(
      others.map((id) => this.channel.request(`replicas.${id}`, encode({ verify }), timeoutMs)),
    );
    const reports = responses.flatMap((response) =>
      response.kind === 'answer' && response.bytes.length > 0 ? [decode<PeerReport>(response.bytes)] : [],
    );
    return { reports, silentNodeIds: others.filter((id) => !reports.some(({ nodeId }) => nodeId === id)) };
  }
}

function encode(message: object): Uint8Array {
  return Buffer.from(JSON.stringify(message));
}

function decode<Message>(bytes: Uint8Array): Message {
  return JSON.parse(new TextDecoder().decode(bytes)) as Message;
}
