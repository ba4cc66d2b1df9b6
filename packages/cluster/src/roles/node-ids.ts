/**
 * Refuses a broker that has the same node ID as another running broker. Their `nats-server`s would count as one server, and
 * acknowledge writes for each other. The two brokers cannot detect each other directly, because NATS servers with the same name
 * do not connect. So every broker remembers whose heartbeats it has received, and a starting broker asks the others about its ID.
 */
import type { Runtime } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import { ClusterError } from '../cluster-error.js';
import { isObject } from '../jetstream/jetstream-api.js';
import { HEARTBEAT_MS, GONE_AFTER_MS, NAMESAKE_TIMEOUT_MS } from '../limits.js';
import { alertBrokers } from './alerts.js';
import { decodeHeartbeat } from './node-heartbeat.js';

export interface NodeIdsOptions {
  readonly nodeId: number;
  readonly member: string;
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
}

interface Sighting {
  readonly member: string;
  readonly address: string;
  readonly agoMs: number;
}

export class NodeIds {
  readonly #heard = new Map<
    string,
    { readonly nodeId: number; readonly address: string; readonly atMs: number }
  >();
  /** The node IDs for which this broker responds to queries. */
  readonly #known = new Set<number>();
  readonly #startedMs: number;

  /** The subscriptions of this object last as long as the connection. */
  constructor(private readonly options: NodeIdsOptions) {
    this.#startedMs = options.runtime.monotonicMs();
    options.channel.subscribe('beat', ({ bytes }) => this.#heartbeat(bytes));
  }

  /**
   * Throws if another running broker has this node ID. Call this once the other brokers are reachable.
   * @throws {ClusterError} SETTINGS
   */
  async refuseTwin(): Promise<void> {
    const { nodeId, channel, runtime } = this.options;
    if ((await this.#twinSince(this.#startedMs)) === undefined) return;
    // Another process with this node ID has been seen. It may be this broker's previous process, whose last heartbeat arrived
    // late. So it counts as a duplicate only if it sends another heartbeat.
    const askedMs = runtime.monotonicMs();
    alertBrokers(channel);
    await new Promise<void>((resolve) => runtime.after(3 * HEARTBEAT_MS, resolve));
    const twin = await this.#twinSince(askedMs);
    if (twin === undefined) return;
    throw new ClusterError('SETTINGS', duplicateNodeIdMessage(nodeId, twin.address));
  }

  async #twinSince(sinceMs: number): Promise<Sighting | undefined> {
    const { nodeId, member, channel, runtime } = this.options;
    const answer = await channel.request(`who.${nodeId}`, new Uint8Array(0), NAMESAKE_TIMEOUT_MS);
    if (answer.kind !== 'answer') return undefined;
    const sightings: unknown = JSON.parse(new TextDecoder().decode(answer.bytes));
    const agoMs = runtime.monotonicMs() - sinceMs;
    return Array.isArray(sightings)
      ? sightings.filter(isSighting).find((each) => each.member !== member && each.agoMs < agoMs)
      : undefined;
  }

  #heartbeat(bytes: Uint8Array): void {
    const heartbeat = decodeHeartbeat(bytes);
    if (heartbeat === undefined) return;
    const atMs = this.options.runtime.monotonicMs();
    const { nodeId, member, host, port } = heartbeat;
    this.#respondFor(nodeId);
    this.#heard.set(member, { nodeId, address: `${host}:${port}`, atMs });
    for (const [each, sighting] of this.#heard) {
      if (atMs - sighting.atMs > GONE_AFTER_MS) this.#heard.delete(each);
    }
  }

  #respondFor(nodeId: number): void {
    if (nodeId === this.options.nodeId || this.#known.has(nodeId)) return;
    this.#known.add(nodeId);
    this.options.channel.subscribe(`who.${nodeId}`, ({ answer }) =>
      answer(new TextEncoder().encode(JSON.stringify(this.#sightings(nodeId)))),
    );
  }

  #sightings(nodeId: number): readonly Sighting[] {
    const nowMs = this.options.runtime.monotonicMs();
    return [...this.#heard].flatMap(([member, heard]) =>
      heard.nodeId === nodeId ? [{ member, address: heard.address, agoMs: nowMs - heard.atMs }] : [],
    );
  }
}

export function duplicateNodeIdMessage(nodeId: number, address: string): string {
  return `Another broker has node id ${nodeId}: ${address}. Give each broker an id of its own.`;
}

function isSighting(value: unknown): value is Sighting {
  if (!isObject(value)) return false;
  const { member, address, agoMs } = value;
  return typeof member === 'string' && typeof address === 'string' && typeof agoMs === 'number';
}
