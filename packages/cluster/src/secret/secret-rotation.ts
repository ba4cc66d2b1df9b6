/**
 * Switches the `nats-server` of one process to a new cluster secret (ADR 163). A server accepts only one password at a time, and
 * the servers switch one by one. They stay connected meanwhile, because every process dials each broker with the password that
 * this broker currently accepts, and a route works if either side can dial the other.
 */
import type { Runtime } from '@grevy/protocol';
import type { NatsConnection } from '@nats-io/transport-node';
import { channelPrefix } from '../cluster-channel.js';
import type { MemberSettings } from '../cluster-settings.js';
import { isObject } from '../jetstream/jetstream-api.js';
import {
  CONNECT_PAUSE_MS,
  NATS_SERVER_LIMITS,
  ROTATION_ANNOUNCEMENT_MS,
  ROTATION_PROBES_AFTER_SWITCH,
  ROTATION_ROUND_MS,
  ROTATION_STEADY_ROUNDS,
} from '../limits.js';
import type { NatsServer } from '../nats/nats-server.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { advertisedAddress, contactPointsOf, hostAndPort } from '../nats/server-configuration.js';
import type { SystemAccount } from '../nats/system-account.js';
import { BrokerRoutes } from './broker-routes.js';
import { maskServerLog } from './mask-server-log.js';
import { probeRoute } from './probe-route.js';
import { decodeAnnouncement, fingerprintOf, type RotationAnnouncement } from './rotation-announcement.js';
import { absentMembers, isBrokerServer, nextRotationStep, type RotationStep } from './rotation-step.js';
import type { RoutePasswords } from './route-passwords.js';

export interface RotatedServer {
  readonly server: Pick<NatsServer, 'setPasswords'>;
  readonly connection: NatsConnection;
  readonly system: SystemAccount;
  /** Returns the `nats-server` names of the cluster's brokers. The list is empty on a gateway. */
  readonly members: () => readonly string[];
  readonly log: (message: string) => void;
}

export interface SecretRotationOptions {
  readonly settings: MemberSettings;
  readonly runtime: Runtime;
  /** The NATS password that belongs to the new cluster secret. */
  readonly wanted: string;
  /** The former passwords that other servers may still accept. This process's own server accepts the first of them. */
  readonly former: readonly [string, ...string[]];
}

interface ConnectedPeer {
  readonly serverId: string;
  readonly name: string;
  readonly ip: string;
}

export class SecretRotation {
  readonly #options: SecretRotationOptions;
  readonly #routes: BrokerRoutes;
  readonly #subject: string;
  readonly #ended = new AbortController();
  readonly #heard = new Map<string, RotationAnnouncement & { readonly heardMs: number }>();
  #accepted: string;
  #fingerprint: string | undefined;
  /** The passwords that the server has loaded, as text. */
  #loaded: string | undefined;
  #lastStep: { readonly text: string; readonly rounds: number } | undefined;
  #isFinished = false;

  constructor(options: SecretRotationOptions) {
    const { settings, runtime, wanted, former } = options;
    this.#options = options;
    [this.#accepted] = former;
    this.#subject = `${channelPrefix(settings.clusterName)}secret-rotation`;
    this.#routes = new BrokerRoutes(contactPointsOf(settings), (address) =>
      probeRoute(address, [wanted, ...former], settings, runtime),
    );
  }

  get accepted(): string {
    return this.#accepted;
  }

  /** Whether this process and all connected processes accept only the new secret. */
  get isFinished(): boolean {
    return this.#isFinished;
  }

  /**
   * Returns the passwords for a server that has not started yet. If the rotation has already begun, that server never accepts the
   * old secret.
   */
  async initialPasswords(): Promise<RoutePasswords> {
    await this.#routes.refresh([], new Set());
    if (this.#hasBegun) this.#accepted = this.#options.wanted;
    return { accepted: this.#accepted, dialled: this.#routes.dialled(undefined) };
  }

  start(rotated: RotatedServer): void {
    const subscription = rotated.connection.subscribe(this.#subject, {
      callback: (error, message) => {
        const announcement = error === null ? decodeAnnouncement(message.string()) : undefined;
        // A failure is ignored, because the next round retries.
        if (announcement !== undefined) this.#hear(announcement, rotated).catch(() => undefined);
      },
    });
    const closed = this.#ended.signal;
    closed.addEventListener('abort', () => subscription.unsubscribe());
    repeatUntilClosed(ROTATION_ROUND_MS, { ...this.#options, closed }, () => this.#round(rotated));
  }

  close(): void {
    this.#ended.abort();
  }

  get #hasSwitched(): boolean {
    return this.#accepted === this.#options.wanted;
  }

  get #hasBegun(): boolean {
    return (
      this.#hasSwitched ||
      this.#routes.isAcceptedByAny(this.#options.wanted) ||
      [...this.#heard.values()].some(({ hasSwitched }) => hasSwitched)
    );
  }

  async #round(rotated: RotatedServer): Promise<void> {
    const { settings, runtime, wanted } = this.#options;
    const { connection, system } = rotated;
    const fingerprint = (this.#fingerprint ??= await fingerprintOf(wanted, settings.clusterName));
    const connected = await connectedPeers(system);
    const isHealthy = (await system.healthProblem()) === undefined;
    if (connection.info === undefined || this.#ended.signal.aborted) return;
    const { server_id: serverId, server_name: name } = connection.info;
    for (const [id, { heardMs }] of this.#heard) {
      if (runtime.monotonicMs() - heardMs > ROTATION_ANNOUNCEMENT_MS) this.#heard.delete(id);
    }

    const peers = new Map(connected.map((peer) => [peer.name, this.#heard.get(peer.serverId)]));
    const seen = { name, peers, members: rotated.members() };
    const own = { hasSwitched: this.#hasSwitched, isSettled: isHealthy && absentMembers(seen).length === 0 };
    const step = this.#steadyStep(nextRotationStep({ ...seen, own, hasBegun: this.#hasBegun }));
    if (step?.kind === 'switch') this.#accepted = wanted;

    const brokers = connected
      .filter((peer) => isBrokerServer(peer.name))
      .flatMap((peer) => this.#addressOf(peer));
    const address = { advertised: advertisedAddress(settings), port: settings.internalApi.port };
    const announcement = { ...own, hasSwitched: this.#hasSwitched, serverId, fingerprint, address, brokers };
    connection.publish(this.#subject, JSON.stringify(announcement satisfies RotationAnnouncement));
    // The announcement is flushed first, because the reload closes routes and the other processes must know of the switch before
    // that.
    await connection.flush();
    await this.#load(rotated);
    if (step !== undefined) rotated.log(messageOf(step));
    if (step?.kind === 'finish') {
      this.#isFinished = true;
      this.close();
      return;
    }

    const announced = [...brokers, ...[...this.#heard.values()].flatMap((each) => each.brokers)];
    await this.#routes.refresh(announced, new Set([serverId, ...connected.map((peer) => peer.serverId)]));
    await this.#load(rotated);
  }

  /**
   * Returns the next step of the password rotation, but only after the same step has been computed in several consecutive rounds.
   * Acting sooner could overlook a process that has just connected and has not announced itself yet.
   */
  #steadyStep(step: RotationStep): RotationStep | undefined {
    const text = messageOf(step);
    const rounds = this.#lastStep?.text === text ? this.#lastStep.rounds + 1 : 1;
    this.#lastStep = { text, rounds };
    // A `wait` step is returned only once, so that it is logged only once. Any other step is returned in every round, so that it
    // is retried after a failure.
    const isDue = step.kind === 'wait' ? rounds === ROTATION_STEADY_ROUNDS : rounds >= ROTATION_STEADY_ROUNDS;
    return isDue ? step : undefined;
  }

  #addressOf({ serverId, ip }: ConnectedPeer): readonly string[] {
    const address = this.#heard.get(serverId)?.address;
    return address === undefined ? [] : [address.advertised ?? hostAndPort(ip, address.port)];
  }

  /**
   * Handles another process's announcement about the rotation of the cluster's password. A broker announces its switch to the new
   * password shortly before it accepts that password. This method therefore probes the broker until it does, and then updates the
   * NATS route to the broker.
   */
  async #hear(announcement: RotationAnnouncement, rotated: RotatedServer): Promise<void> {
    const { runtime, wanted } = this.#options;
    const { serverId, fingerprint, hasSwitched } = announcement;
    if (fingerprint !== this.#fingerprint || serverId === rotated.connection.info?.server_id) return;
    this.#heard.set(serverId, { ...announcement, heardMs: runtime.monotonicMs() });
    if (!hasSwitched) return;
    for (const address of this.#routes.outdatedAddresses(serverId, wanted)) {
      for (let probes = 0; probes < ROTATION_PROBES_AFTER_SWITCH && !this.#ended.signal.aborted; probes++) {
        if ((await this.#routes.update(address))?.password === wanted) break;
        await new Promise<void>((resolve) => runtime.after(CONNECT_PAUSE_MS, resolve));
      }
      await this.#load(rotated);
    }
  }

  /**
   * Loads the current passwords and routes into the `nats-server`, but only once the password rotation has begun. Loading can
   * change the number of configured routes, and a cluster that is still bootstrapping relies on that number.
   */
  async #load({ server, system, connection }: RotatedServer): Promise<void> {
    if (!this.#hasBegun || this.#ended.signal.aborted) return;
    const passwords = { accepted: this.#accepted, dialled: this.#routes.dialled(connection.info?.server_id) };
    const text = JSON.stringify([passwords.accepted, ...passwords.dialled]);
    if (text === this.#loaded) return;
    await server.setPasswords(passwords);
    await system.reloadOwnServer().finally(() => maskServerLog(this.#options.settings.directory));
    this.#loaded = text;
  }
}

/**
 * Returns the servers to which all connections are open: the connections of the route pool, and the connection for the system
 * account.
 */
async function connectedPeers(system: SystemAccount): Promise<readonly ConnectedPeer[]> {
  const { routes } = await system.askOwnServer('ROUTEZ');
  const connections = (Array.isArray(routes) ? routes : []).filter(isObject).map((route) => ({
    serverId: String(route['remote_id']),
    name: String(route['remote_name']),
    ip: String(route['ip']),
  }));
  const countOf = (serverId: string) => connections.filter((each) => each.serverId === serverId).length;
  const peers = new Map(connections.map((peer) => [peer.serverId, peer]));
  return [...peers.values()].filter(({ serverId }) => countOf(serverId) > NATS_SERVER_LIMITS.routePoolSize);
}

function messageOf(step: RotationStep): string {
  switch (step.kind) {
    case 'wait':
      return `The rotation of the cluster secret waits for ${step.reason}.`;
    case 'switch':
      return 'This process has switched to the new cluster secret.';
    case 'finish':
      return 'The rotation of the cluster secret is complete on this process and those that it is connected to.';
  }
}
