/**
 * Computes the next step that moves a stream to its target servers. The order follows from how NATS behaves (ADR 165):
 *
 *  - NATS rejects an update that changes both the placement and the number of replicas.
 *  - A new placement moves the stream, even to a server that is down.
 *  - Additional replicas are placed by the tag that the stream already has.
 *  - When replicas are removed, tags are ignored: NATS keeps the leader and the followers that lag least.
 */
import type { StreamInfo } from './stream-info.js';

export interface WantedPlacement {
  readonly replicas: number;
  /** The target servers; undefined with an external NATS, which chooses the servers itself. */
  readonly place: WantedPlace | undefined;
}

export interface WantedPlace {
  readonly tag: string;
  /** The NATS server tag that selected the stream's previous servers. The target servers have this tag too. */
  readonly previousTag: string | undefined;
  readonly servers: readonly string[];
  /** The target servers that are down or run without streams. */
  readonly unavailableServers: readonly string[];
}

export type PlacementStep =
  /** The stream is on its target servers, but its followers may still be catching up. */
  | { readonly kind: 'none' }
  /** Nothing can be done yet. `what` names the awaited event, and follows "Waiting for" in the progress message. */
  | { readonly kind: 'wait'; readonly what: string }
  | { readonly kind: 'cancel-move' }
  | { readonly kind: 'transfer-leadership'; readonly server: string }
  | { readonly kind: 'scale'; readonly replicas: number }
  | { readonly kind: 'move'; readonly tag: string }
  /** Removes the stream's placement tag, so that NATS treats setting the tag again as a move. */
  | { readonly kind: 'clear-placement' };

export function nextPlacementStep(stream: string, info: StreamInfo, wanted: WantedPlacement): PlacementStep {
  const { reconfiguration, leader } = info;
  const { replicas, place } = wanted;
  if (reconfiguration !== undefined) {
    // NATS may still be moving a replica for a cluster change that has been cancelled. If the server that it moves to is offline,
    // the move would never end, so it is cancelled too.
    if (reconfiguration.offlineServers.some((server) => place?.servers.includes(server) === false)) {
      if (info.tag !== place?.tag && info.replicas <= replicas) return { kind: 'cancel-move' };
    }
    const status = reconfiguration.status === undefined ? '' : ` (${reconfiguration.status})`;
    return wait(`NATS to move the replicas of stream ${stream}${status}`);
  }
  if (leader === undefined) return wait(`a leader of stream ${stream}`);
  if (place === undefined) return info.replicas === replicas ? { kind: 'none' } : { kind: 'scale', replicas };

  const offline = info.followers.filter(({ isOffline }) => isOffline).map(({ server }) => server);
  const down = place.servers.find(
    (server) => place.unavailableServers.includes(server) || offline.includes(server),
  );
  if (down !== undefined) return wait(`${down}, which is to keep stream ${stream}, to be up`);
  if (info.replicas > replicas) return stepToFewerReplicas(stream, info, leader, place);

  const servers = [leader, ...info.followers.map(({ server }) => server)];
  const areAllWanted = servers.every((server) => place.servers.includes(server));
  const hasWantedTag = info.tag === place.tag;
  if (info.replicas < replicas) {
    const leadsToWantedServers = hasWantedTag || (info.tag !== undefined && info.tag === place.previousTag);
    return leadsToWantedServers ? { kind: 'scale', replicas } : { kind: 'move', tag: place.tag };
  }
  if (!hasWantedTag) return { kind: 'move', tag: place.tag };
  return areAllWanted && servers.length === replicas ? { kind: 'none' } : { kind: 'clear-placement' };
}

/**
 * Returns the next step for reducing the number of replicas. NATS chooses which followers it drops. If it keeps one on an
 * unwanted server, a later step moves that replica.
 */
function stepToFewerReplicas(
  stream: string,
  info: StreamInfo,
  leader: string,
  { servers }: WantedPlace,
): PlacementStep {
  if (servers.includes(leader)) return { kind: 'scale', replicas: servers.length };
  const staying = info.followers.filter(({ server }) => servers.includes(server));
  if (staying.length === 0) return { kind: 'scale', replicas: servers.length };
  const successor = staying.find(({ isCurrent }) => isCurrent);
  if (successor === undefined) return wait(`a replica of stream ${stream} that stays to catch up`);
  return { kind: 'transfer-leadership', server: successor.server };
}

function wait(what: string): PlacementStep {
  return { kind: 'wait', what };
}
