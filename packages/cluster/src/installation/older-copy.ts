/**
 * Protects a cluster from a restored copy of itself whose configuration has format 2, which lacks `isIsolated` (ADR 76). Such a
 * copy has the original's NATS route password, and could connect to the original. So each broker of the copy checks where its
 * contact points lead before it starts its `nats-server`.
 */
import { randomBytes } from 'node:crypto';
import type { Restore } from '@grevy/scaling';
import { channelPrefix, natsChannel } from '../cluster-channel.js';
import { ClusterError } from '../cluster-error.js';
import type { MemberSettings } from '../cluster-settings.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { OLDER_COPY_LISTEN_MS } from '../limits.js';
import { createGatewayDirectory } from '../nats/gateway-directory.js';
import { startConnected } from '../nats/start-connected.js';
import { decodeHeartbeat, type NodeHeartbeat } from '../roles/node-heartbeat.js';
import { readGreetings } from './greetings.js';

/** This value makes `nats-server` choose a free port. */
const ANY_PORT = -1;

/**
 * Throws if this broker belongs to a restored copy of a cluster, and one of its contact points leads to the original cluster.
 * Contact points that are down cannot be checked.
 * @throws {ClusterError} SETTINGS
 */
export async function refuseOriginalOfOlderCopy(
  settings: MemberSettings,
  restore: Restore | undefined,
  waiting: Pick<WaitingOptions, 'runtime'>,
): Promise<void> {
  if (restore?.isCopy !== true || restore.isIsolated === true) return;
  const greetings = await readGreetings(settings, waiting.runtime);
  const open = greetings.filter(({ restoreId }) => restoreId === undefined);
  const check = async (contactPoint: string): Promise<void> => {
    const heartbeat = await firstHeartbeatAt(contactPoint, settings, waiting);
    if (heartbeat === undefined || heartbeat.layout?.restoreId === restore.id) return;
    throw new ClusterError(
      'SETTINGS',
      `This broker has the data of a restored copy, but its contact point ${contactPoint} leads to another installation, which ` +
        'it would damage. List only the brokers of the copy as contact points.',
    );
  };
  const results = await Promise.allSettled([...new Set(open.map((each) => each.contactPoint))].map(check));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

/**
 * Returns the first heartbeat from the cluster behind one contact point, received through a temporary NATS server. NATS servers
 * tell each other about their peers, so that server could accidentally join the original cluster and its copy. To prevent this,
 * it knows only the one contact point, and listens on a port that no broker uses.
 */
async function firstHeartbeatAt(
  contactPoint: string,
  settings: MemberSettings,
  { runtime }: Pick<WaitingOptions, 'runtime'>,
): Promise<NodeHeartbeat | undefined> {
  const { path: directory, remove } = await createGatewayDirectory(runtime);
  const internalApi = { host: settings.internalApi.host, port: ANY_PORT };
  const own = { ...settings, directory, internalApi, initialContactPoints: [contactPoint] };
  const name = `gateway-check-${randomBytes(8).toString('hex')}`;
  try {
    const server = await startConnected(own, { name, tags: [], hasStreams: false, brokers: 0 }, runtime);
    return await new Promise<NodeHeartbeat | undefined>((resolve) => {
      const timer = runtime.after(OLDER_COPY_LISTEN_MS, () => resolve(undefined));
      natsChannel(server.connection, channelPrefix(settings.clusterName)).subscribe('beat', ({ bytes }) => {
        timer.cancel();
        resolve(decodeHeartbeat(bytes));
      });
    }).finally(() => server.close());
  } finally {
    await remove();
  }
}
