/** Discovers which other brokers are running, and responds to their discovery requests. It does not need JetStream. */
import type { Runtime } from '@grevy/protocol';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { ClusterChannel } from '../cluster-channel.js';
import { isObject } from '../jetstream/jetstream-api.js';
import { GONE_AFTER_MS } from '../limits.js';
import { isClusterDimensions } from '@grevy/scaling';
import { decodeHeartbeat } from '../roles/node-heartbeat.js';
import type { Candidate, Peer } from './admission-rules.js';

const SUBJECT = 'admission';

interface Sighting {
  readonly candidate: Candidate;
  readonly firstMs: number;
  readonly lastMs: number;
}

export class PeerDiscovery {
  /** The brokers that have been heard, by member ID. */
  readonly #sightings = new Map<string, Sighting>();
  #stopHeartbeats: (() => void) | undefined;

  /**
   * Responds to discovery requests for as long as the connection lasts.
   * @param own returns this broker's current description
   */
  constructor(
    private readonly own: () => Candidate,
    private readonly channel: ClusterChannel,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
  ) {
    channel.subscribe(SUBJECT, ({ bytes }) => this.#onAnnouncement(bytes));
  }

  /**
   * Asks the other brokers to announce themselves.
   * @returns the brokers that were heard recently
   */
  poll(): readonly Peer[] {
    // Heartbeats are read too, because a broker whose thread is blocked by a long command does not respond but still sends
    // heartbeats.
    this.#stopHeartbeats ??= this.channel.subscribe('beat', ({ bytes }) => this.#onHeartbeat(bytes));
    this.#announce();
    const nowMs = this.runtime.monotonicMs();
    return [...this.#sightings.values()]
      .filter(({ lastMs }) => nowMs - lastMs < GONE_AFTER_MS)
      .map(({ candidate, firstMs, lastMs }) => ({ ...candidate, heardForMs: lastMs - firstMs }));
  }

  stopListening(): void {
    this.#stopHeartbeats?.();
    this.#sightings.clear();
  }

  #announce(): void {
    this.channel.publish(SUBJECT, Buffer.from(JSON.stringify(this.own())));
  }

  #onAnnouncement(bytes: Uint8Array): void {
    const candidate = decodeCandidate(bytes);
    const own = this.own();
    if (candidate === undefined || candidate.member === own.member) return;
    if (own.isWaiting) this.#record(candidate);
    else if (candidate.isWaiting) this.#announce();
  }

  #onHeartbeat(bytes: Uint8Array): void {
    const heartbeat = decodeHeartbeat(bytes);
    if (heartbeat === undefined) return;
    const { nodeId, member, shape, layout, host, port, partitions } = heartbeat;
    // A heartbeat alone does not prove that a broker has data, because a new broker sends heartbeats before the cluster exists.
    // It has data only if the heartbeat lists partitions.
    const hasData = partitions.length > 0;
    const memberOfVersion = layout?.brokerIds.includes(nodeId) === true ? layout.version : undefined;
    this.#record({
      nodeId,
      member,
      shape,
      address: `${host}:${port}`,
      hasData,
      memberOfVersion,
      isWaiting: false,
    });
  }

  #record(candidate: Candidate): void {
    const lastMs = this.runtime.monotonicMs();
    const firstMs = this.#sightings.get(candidate.member)?.firstMs ?? lastMs;
    this.#sightings.set(candidate.member, { candidate, firstMs, lastMs });
  }
}

function decodeCandidate(bytes: Uint8Array): Candidate | undefined {
  const value = tryParseJson(new TextDecoder().decode(bytes));
  return isCandidate(value) ? value : undefined;
}

function isCandidate(value: unknown): value is Candidate {
  if (!isObject(value)) return false;
  const { nodeId, member, address, shape, hasData, isWaiting } = value;
  return (
    typeof nodeId === 'number' &&
    typeof member === 'string' &&
    typeof address === 'string' &&
    isClusterDimensions(shape) &&
    typeof hasData === 'boolean' &&
    typeof isWaiting === 'boolean'
  );
}
