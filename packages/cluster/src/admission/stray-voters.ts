/**
 * Removes the voters of JetStream's Raft group that are not brokers of the cluster (ADR 163). Each such voter raises the number
 * of votes needed for a majority. It also blocks a broker with an empty disk, whose vote counts only if all voters respond.
 */
import { brokerOf } from '@grevy/scaling';
import type { ReplicatedConfiguration } from '../configuration/replicated-configuration.js';
import { isObject, readAnswer, type JsonObject } from '../jetstream/jetstream-api.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { CALM_VOTER_CHECKS, LEADERLESS_CHECKS_UNTIL_RESCUE, VOTER_CHECK_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import type { SystemAccount } from '../nats/system-account.js';

export interface Voter {
  /** The server's name. `nats-server` reports a placeholder for a server that it has not seen since its own start. */
  readonly name: string;
  /** The voter's Raft ID. It is undefined for the NATS server that sent the report. */
  readonly peer: string | undefined;
  readonly isOffline: boolean;
  /** Whether the voter has caught up. Only the leader knows this for the other voters. */
  readonly isCurrent: boolean;
}

/** The voters as one server sees them. */
export interface MetaGroup {
  readonly voters: readonly Voter[];
  readonly leader: string | undefined;
  readonly quorum: number;
}

export interface StrayVoterOptions {
  readonly system: SystemAccount;
  /** The configuration as the cluster has confirmed it. */
  readonly configuration: Pick<ReplicatedConfiguration, 'current' | 'refresh'>;
  readonly nodeId: number;
}

/**
 * Checks for stray voters periodically, until `waiting.closed` aborts. Every active broker runs the check, because it must also
 * run while JetStream has no leader.
 */
export function removeStrayVoters(
  { system, configuration, nodeId }: StrayVoterOptions,
  waiting: WaitingOptions,
): void {
  const serverNames = () => configuration.current.brokers.map(({ serverName }) => serverName);
  let leaderlessChecks = 0;
  let calmChecks = 0;
  void system.onConnectionChange(() => (calmChecks = 0));
  repeatUntilClosed(VOTER_CHECK_PERIOD_MS, waiting, async () => {
    // A server must connect before it can become a voter. So most checks are skipped while no server connects or disconnects.
    // That saves fetching the large report that lists the voters.
    calmChecks += 1;
    if (calmChecks > CALM_VOTER_CHECKS && calmChecks % CALM_VOTER_CHECKS !== 0) return;
    if (brokerOf(configuration.current, nodeId)?.state !== 'ACTIVE') return;
    const group = await currentMetaGroup(system);
    const hasLeader = group.leader !== undefined;
    // Before a voter is removed, the configuration is refreshed, because the voter may be a broker that has just been added. A
    // broker always enters the configuration before it becomes a voter.
    if (hasLeader && strayVoters(group, serverNames()).length > 0) await configuration.refresh();
    const brokers = serverNames();
    const [stray] = strayVoters(group, brokers);
    leaderlessChecks = stray === undefined || hasLeader ? 0 : leaderlessChecks + 1;
    if (stray !== undefined || !hasLeader) calmChecks = 0;
    if (stray === undefined) return;
    if (hasLeader) {
      readAnswer(await system.request('$JS.API.SERVER.REMOVE', { peer: stray.name, peer_id: stray.peer }));
      waiting.onWaiting(
        `Removed a voter from JetStream that is not a broker of this cluster: ${stray.name}.`,
      );
      return;
    }
    const quorum = rescueQuorum(group, brokers);
    if (quorum === undefined || leaderlessChecks < LEADERLESS_CHECKS_UNTIL_RESCUE) return;
    leaderlessChecks = 0;
    waiting.onWaiting(
      `All ${brokers.length} brokers are running, but JetStream waits for a voter that is not a broker of this cluster. ` +
        'The brokers elect a leader without it.',
    );
    await system.request('$JS.API.META.RESCUE', { quorum_needed: quorum });
  });
}

/**
 * Returns the voters of JetStream's Raft group. A server with an empty disk learns them only from a leader. If there is no
 * leader, all servers are therefore asked, and the longest list is used.
 */
async function currentMetaGroup(system: SystemAccount): Promise<MetaGroup> {
  const own = metaGroupOf(await system.askOwnServer('VARZ'));
  if (own.leader !== undefined) return own;
  const views = (await system.askAllServers('VARZ')).map(metaGroupOf);
  return views.reduce((best, view) => (view.voters.length > best.voters.length ? view : best), own);
}

/**
 * Returns the JetStream voters that are not brokers. The result is empty while any broker's name is missing among the voters,
 * because a voter whose name is not known yet could be that broker.
 */
export function strayVoters({ voters }: MetaGroup, brokers: readonly string[]): readonly Voter[] {
  const areAllIdentified = brokers.every((broker) => voters.some(({ name }) => name === broker));
  return areAllIdentified ? voters.filter(({ name }) => !brokers.includes(name)) : [];
}

/**
 * Returns a reduced quorum, with which the brokers can elect a JetStream leader even if all other voters are gone. It is the
 * number of brokers, or the current quorum if that is lower. Either is a majority of the brokers. Returns undefined while a
 * broker is down, because that broker may have the newest log entries.
 */
export function rescueQuorum({ voters, quorum }: MetaGroup, brokers: readonly string[]): number | undefined {
  const isOnline = (broker: string) => voters.some(({ name, isOffline }) => name === broker && !isOffline);
  return brokers.every(isOnline) ? Math.min(brokers.length, quorum) : undefined;
}

/**
 * Reads the voters of JetStream from a server's report.
 * @param report the response to `VARZ`: https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
 */
export function metaGroupOf(report: JsonObject): MetaGroup {
  const { jetstream, server_name: ownName } = report;
  const meta = isObject(jetstream) && isObject(jetstream['meta']) ? jetstream['meta'] : {};
  const { replicas, leader, quorum_needed: quorum } = meta;
  const others = (Array.isArray(replicas) ? replicas : [])
    .filter(isObject)
    .filter(({ name }) => name !== ownName)
    .map(({ name, peer, offline, current }) => ({
      name: String(name),
      peer: String(peer),
      isOffline: offline === true,
      isCurrent: current === true,
    }));
  return {
    voters: [
      { name: String(ownName), peer: undefined, isOffline: false, isCurrent: leader === ownName },
      ...others,
    ],
    leader: typeof leader === 'string' && leader !== '' ? leader : undefined,
    quorum: Number(quorum),
  };
}
