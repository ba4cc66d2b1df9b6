/**
 * Partition metadata: small values that a partition stores next to its snapshots, so that later leaders and new replicas can read
 * them.
 */
import type { NatsConnection } from '@nats-io/transport-node';
import { channelPrefix } from '../cluster-channel.js';
import { readAnswer, requestJetStream } from '../jetstream/jetstream-api.js';
import { readFromLeader } from '../jetstream/read-subject.js';
import { REQUEST_TIMEOUT_MS } from '../limits.js';

export interface PartitionMetadata {
  /** Reads a value, or returns undefined if it has never been written. */
  read(name: string): Promise<Uint8Array | undefined>;
  /** Writes a value, and replaces any previous value. */
  write(name: string, bytes: Uint8Array): Promise<void>;
}

export function metadataSubject(clusterName: string, partitionId: number): string {
  return `${channelPrefix(clusterName)}snapshot.${partitionId}.note`;
}

export class JetStreamPartitionMetadata implements PartitionMetadata {
  constructor(
    private readonly connection: NatsConnection,
    private readonly stream: string,
    /** The subject prefix, to which the name of each value is appended. */
    private readonly subject: string,
  ) {}

  async read(name: string): Promise<Uint8Array | undefined> {
    const wanted = { last_by_subj: `${this.subject}.${name}` };
    return (await readFromLeader(this.connection, this.stream, wanted))?.bytes;
  }

  async write(name: string, bytes: Uint8Array): Promise<void> {
    const subject = `${this.subject}.${name}`;
    const { data } = await this.connection.request(subject, bytes, { timeout: REQUEST_TIMEOUT_MS });
    const seq = Number(readAnswer(data)['seq']);
    // Delete the older values with `seq`, and not with `keep: 1`. NATS skips a purge with `keep` when it replays its Raft log.
    // The replicas would then differ, which would be taken for damage (ADR 267).
    if (seq > 1)
      await requestJetStream(this.connection, `STREAM.PURGE.${this.stream}`, { filter: subject, seq });
  }
}
