/** Reads the state of the replicas from a running `nats-server`, and compares the states of two servers. */
import { objectOf, objectsOf } from '../jetstream/jetstream-api.js';
import type { SystemAccount } from '../nats/system-account.js';
import { META_GROUP } from './replica-files.js';

export interface ReplicaState {
  readonly group: string;
  readonly isLeader: boolean;
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly messages: number;
  /**
   * The replica's Raft index just before its message count and sequence numbers were read. `maxIndex` is the index just after
   * that, so the values belong to some index between the two.
   */
  readonly minIndex: number;
  readonly maxIndex: number;
}

/** The states of a server's replicas, by replica name. */
export type ReplicaStates = Readonly<Record<string, ReplicaState>>;

/**
 * Reads the state of each replica from the broker's own server.
 * @throws when the server does not respond
 */
export async function replicaStates(system: Pick<SystemAccount, 'askOwnServer'>): Promise<ReplicaStates> {
  const groupsOf = async (account: string) =>
    objectOf((await system.askOwnServer('RAFTZ', { account }))[account]);
  const before = await groupsOf('GREVY');
  const report = await system.askOwnServer('JSZ', { streams: true, raft: true });
  const after = { ...(await groupsOf('GREVY')), ...(await groupsOf('SYS')) };
  const stateOf = (group: string, state?: unknown): ReplicaState => ({
    group,
    isLeader: objectOf(after[group])['state'] === 'LEADER',
    firstSequence: Number(objectOf(state)['first_seq'] ?? 0),
    lastSequence: Number(objectOf(state)['last_seq'] ?? 0),
    messages: Number(objectOf(state)['messages'] ?? 0),
    minIndex: Number(objectOf(before[group])['applied'] ?? 0),
    maxIndex: Number(objectOf(after[group])['pindex'] ?? Number.MAX_SAFE_INTEGER),
  });
  const states: Record<string, ReplicaState> = { [META_GROUP]: stateOf(META_GROUP) };
  for (const account of objectsOf(report['account_details'])) {
    for (const { name, stream_raft_group: group, state } of objectsOf(account['stream_detail'])) {
      states[String(name)] = stateOf(String(group), state);
    }
  }
  return states;
}

/**
 * Returns the number of deleted or missing messages. Appends do not change this number, so it can be compared while the stream is
 * written.
 */
export function absentMessages({ lastSequence, messages }: ReplicaState): number {
  return lastSequence - messages;
}

/**
 * Whether this replica has lost messages, judged by a peer that is at least as far in the Raft log. That peer has applied all of
 * this replica's deletions. So if it has fewer absent messages, this replica must have lost some.
 */
export function hasLostMessages(own: ReplicaState, peer: ReplicaState): boolean {
  const isAsFar =
    peer.group === own.group && peer.minIndex >= own.maxIndex && peer.lastSequence >= own.lastSequence;
  return isAsFar && absentMessages(peer) < absentMessages(own);
}
