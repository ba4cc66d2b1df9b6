/**
 * Removes voters from JetStream that are not brokers of the cluster. Each of them raises the majority, and a broker with an
 * empty disk counts only when all voters answer (ADR 112).
 */
import { isObject, readAnswer, type JsonObject } from '../jetstream/jetstream-api.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { LEADERLESS_CHECKS_UNTIL_RESCUE, VOTER_CHECK_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { brokerName } from '../nats/server-configuration.js';
import type { SystemAccount } from '../nats/system-account.js';

export interface Voter {
  /** `nats-server` has a placeholder for a server that it has not met since its start. */
  readonly name: string;
  /** Raft id; undefined for the server that reports. */
  readonly peer: string | undefined;
  readonly isOffline: boolean;
}

/** The voters as one server sees them. */
export interface MetaGroup {
  readonly voters: readonly Voter[];
  readonly hasLeader: boolean;
  readonly quorum: number;
}

/**
 * Checks periodically, until it is closed. Every broker does, since the one that leads may be of an older version.
 * @param clusterSize as the cluster has confirmed it
 */
export function removeStrayVoters(system: SystemAccount, clusterSize: number, waiting: WaitingOptions): void {
  let leaderlessChecks = 0;
  repeatUntilClosed(VOTER_CHECK_PERIOD_MS, waiting, async () => {
    const group = await currentMetaGroup(system);
    const [stray] = strayVoters(group, clusterSize);
    leaderlessChecks = stray === undefined || group.hasLeader ? 0 : leaderlessChecks + 1;
    if (stray === undefined) return;
    if (group.hasLeader) {
      readAnswer(await system.request('$JS.API.SERVER.REMOVE', { peer: stray.name, peer_id: stray.peer }));
      waiting.onWaiting(
        `Removed a voter from JetStream that is not a broker of this cluster: ${stray.name}.`,
      );
      return;
    }
    const quorum = rescueQuorum(group, clusterSize);
    if (quorum === undefined || leaderlessChecks < LEADERLESS_CHECKS_UNTIL_RESCUE) return;
    leaderlessChecks = 0;
    waiting.onWaiting(
      `All ${clusterSize} brokers are running, but JetStream waits for a voter that is not a broker of this cluster. ` +
        'The brokers elect a leader without it.',
    );
    await system.request('$JS.API.META.RESCUE', { quorum_needed: quorum });
  });
}

/** A server with an empty disk learns the voters from a leader, so without one the others are asked as well. */
async function currentMetaGroup(system: SystemAccount): Promise<MetaGroup> {
  const own = metaGroupOf(await system.askOwnServer('VARZ'));
  if (own.hasLeader) return own;
  const views = (await system.askAllServers('VARZ')).map(metaGroupOf);
  return views.reduce((best, view) => (view.voters.length > best.voters.length ? view : best), own);
}

/** None as long as a broker is not identified: a voter without a known name could be that broker. */
export function strayVoters({ voters }: MetaGroup, clusterSize: number): readonly Voter[] {
  const brokers = brokerNames(clusterSize);
  const areAllIdentified = brokers.every((broker) => voters.some(({ name }) => name === broker));
  return areAllIdentified ? voters.filter(({ name }) => !brokers.includes(name)) : [];
}

/**
 * The votes that elect a leader without the strays: those of all brokers, or as many as are needed anyway. So the quorum never
 * falls below a majority of the brokers. Undefined while a broker is down, since it may have the newest log.
 */
export function rescueQuorum({ voters, quorum }: MetaGroup, clusterSize: number): number | undefined {
  const isOnline = (broker: string) => voters.some(({ name, isOffline }) => name === broker && !isOffline);
  return brokerNames(clusterSize).every(isOnline) ? Math.min(clusterSize, quorum) : undefined;
}

/** @param report the answer to `VARZ`: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring */
export function metaGroupOf(report: JsonObject): MetaGroup {
  const { jetstream, server_name: ownName } = report;
  const meta = isObject(jetstream) && isObject(jetstream['meta']) ? jetstream['meta'] : {};
  const { replicas, leader, quorum_needed: quorum } = meta;
  const others = (Array.isArray(replicas) ? replicas : [])
    .filter(isObject)
    .filter(({ name }) => name !== ownName)
    .map(({ name, peer, offline }) => ({
      name: String(name),
      peer: String(peer),
      isOffline: offline === true,
    }));
  return {
    voters: [{ name: String(ownName), peer: undefined, isOffline: false }, ...others],
    hasLeader: typeof leader === 'string' && leader !== '',
    quorum: Number(quorum),
  };
}

function brokerNames(clusterSize: number): readonly string[] {
  return Array.from({ length: clusterSize }, (_, nodeId) => brokerName(nodeId));
}
