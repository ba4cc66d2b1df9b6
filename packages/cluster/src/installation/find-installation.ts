/**
 * A cluster and its restored copies count as different installations. A process that has no data of its own belongs to the
 * installation of its contact points, which this file determines (ADR 76).
 */
import { messageOf } from '@grevy/protocol/message-of';
import { ClusterError } from '../cluster-error.js';
import type { MemberSettings } from '../cluster-settings.js';
import { isObject } from '../jetstream/jetstream-api.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { GREETING_PERIOD_MS, ROUNDS_UNTIL_CALLERS_COUNT } from '../limits.js';
import { readServerLog, sinceLastStart } from '../nats/refusals.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { contactPointsOf } from '../nats/server-configuration.js';
import type { ConnectedServer } from '../nats/start-connected.js';
import { isBrokerServer } from '../secret/rotation-step.js';
import { type Greeting, readGreetings } from './greetings.js';
import { isUnfinished, refusedRestoreIds } from './restore-id.js';

interface Installation {
  readonly restoreId: string | undefined;
}

/**
 * Determines which installation (the original cluster or a restored copy) the contact points belong to. Each NATS server
 * announces a restore ID when a client connects. The IDs from the brokers' own servers take precedence. Other servers count only
 * if no broker's server responds; they may have learned the ID from a broker.
 * @returns undefined if the announcements are inconclusive
 * @throws {ClusterError} SETTINGS if the brokers belong to different installations
 */
export function installationOf(greetings: readonly Greeting[]): Installation | undefined {
  const finished = greetings.filter(({ restoreId }) => !isUnfinished(restoreId));
  const [member, ...others] = finished.filter(({ serverName }) => isBrokerServer(serverName));
  if (member === undefined) return onlyRestore(finished.map(({ restoreId }) => restoreId));
  const stranger = others.find(({ restoreId }) => restoreId !== member.restoreId);
  if (stranger === undefined) return member;
  throw new ClusterError(
    'SETTINGS',
    `The contact points ${member.contactPoint} and ${stranger.contactPoint} lead to different installations, such as a restored ` +
      'copy and its original. List only the brokers of one of them.',
  );
}

function onlyRestore(restoreIds: readonly (string | undefined)[]): Installation | undefined {
  const [restoreId, ...others] = new Set(restoreIds.filter((id) => id !== undefined));
  return restoreId === undefined || others.length > 0 ? undefined : { restoreId };
}

/**
 * Keeps polling the contact points for their installation while no broker is connected, because the brokers may start later or be
 * replaced by a restore.
 */
export class InstallationFollower {
  readonly #stopped = new AbortController();
  #moving: Promise<void> = Promise.resolve();
  #unconnectedRounds = 0;
  #lastProblem: string | undefined;

  constructor(
    private readonly settings: MemberSettings,
    private readonly connected: ConnectedServer,
    private readonly waiting: WaitingOptions,
  ) {
    const closed = this.#stopped.signal;
    repeatUntilClosed(GREETING_PERIOD_MS, { runtime: waiting.runtime, closed }, () => this.#round());
  }

  /** Stops polling, so that the server stays in its current installation. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#moving.catch(() => undefined);
  }

  async #round(): Promise<void> {
    const { routes } = await this.connected.system.askOwnServer('ROUTEZ');
    const peers = (Array.isArray(routes) ? routes : []).filter(isObject);
    const isConnected = peers.some((route) => isBrokerServer(String(route['remote_name'])));
    this.#unconnectedRounds = isConnected ? 0 : this.#unconnectedRounds + 1;
    if (isConnected) return;
    const found = await this.#find().catch((error: unknown) => this.#report(messageOf(error)));
    if (
      found === undefined ||
      found.restoreId === this.connected.server.restoreId ||
      this.#stopped.signal.aborted
    )
      return;
    this.waiting.onWaiting(
      `This process joins the ${found.restoreId === undefined ? 'cluster' : 'restored cluster'} that it has found.`,
    );
    this.#moving = this.connected.moveTo(found.restoreId);
    await this.#moving;
  }

  async #find(): Promise<Installation | undefined> {
    const { settings, connected, waiting } = this;
    const greetings = await readGreetings(settings, waiting.runtime);
    const isOwn = ({ serverName }: Greeting) => serverName === connected.connection.info?.server_name;
    const knowsOnlyItself =
      greetings.every(isOwn) &&
      contactPointsOf(settings).every((point) =>
        greetings.some(({ contactPoint }) => contactPoint === point),
      );
    if (!knowsOnlyItself) return installationOf(greetings);
    // If this process is the cluster's only contact point, it has nobody to ask for the installation. Instead it reads the
    // restore ID from the server's log, where the brokers that tried to connect have left refused logins.
    if (this.#unconnectedRounds < ROUNDS_UNTIL_CALLERS_COUNT) return undefined;
    return onlyRestore(refusedRestoreIds(sinceLastStart(await readServerLog(settings.directory))));
  }

  #report(problem: string): undefined {
    if (problem !== this.#lastProblem) this.waiting.onWaiting(problem);
    this.#lastProblem = problem;
    return undefined;
  }
}
