/**
 * Runs the `nats-server` beside a broker or a gateway as a child process.
 *
 * A server that exits is restarted on the same port, so that clients can reconnect. It logs to a file, so that it keeps running,
 * and keeps counting for majorities, if the broker is killed.
 */
import type { ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Runtime } from '@grevy/protocol';
import { ClusterError } from '../cluster-error.js';
import type { MemberSettings } from '../cluster-settings.js';
import { RESTART_PAUSES_MS, STOP_TIMEOUT_MS } from '../limits.js';
import type { RoutePasswords } from '../secret/route-passwords.js';
import { stopOrphan } from './orphaned-server.js';
import { reservePort, type ReservedPort } from './reserved-port.js';
import { dataOwnerOf } from './same-node.js';
import {
  serverConfiguration,
  withoutStreams,
  type ClientAccess,
  type ServerRole,
} from './server-configuration.js';
import { spawnServer } from './server-process.js';
import { findServerProgram } from './server-program.js';

const CONFIGURATION = 'server.conf';
/**
 * The configuration file for running the server without streams. It is written at startup, because the disk may be full by the
 * time it is needed.
 */
const CONFIGURATION_WITHOUT_STREAMS = 'server-without-streams.conf';

/** Keeps the server from opening damaged files. */
export interface StartGuard {
  /** Whether the latest `beforeStart` has put the server in quarantine, where it runs without streams. */
  readonly isQuarantined: boolean;
  /**
   * Called before each start of the server.
   * @throws {ClusterError} CLOSED
   */
  beforeStart(program: string, isPlannedRestart: boolean): Promise<void>;
  /** Called when a server with streams has been stopped for good, and has exited in good order. */
  afterShutdown(): Promise<void>;
}

export class NatsServer {
  /** How often the server was restarted because it had exited or had stopped working. */
  unplannedRestarts = 0;
  /** Called when the server has exited unexpectedly. */
  onExit: ((message: string) => void) | undefined;
  readonly client: ClientAccess;
  readonly #reserved: ReservedPort;
  readonly #program: string;
  readonly #directory: string;
  readonly #runtime: Runtime;
  /** The role that each configuration file was written for. */
  readonly #files = new Map<string, ServerRole>();
  #writing: Promise<void> = Promise.resolve();
  #settings: MemberSettings;
  #passwords: RoutePasswords | undefined;
  #role: ServerRole | undefined;
  #isKeepingStreams = true;
  /** The server's process; undefined once it has been asked to stop. */
  #child: ChildProcess | undefined;
  #ending: Promise<void> = Promise.resolve();
  #guard: StartGuard | undefined;
  #starting: Promise<void> | undefined;
  #restarts = 0;
  #isStopping = false;

  private constructor(program: string, settings: MemberSettings, reserved: ReservedPort, runtime: Runtime) {
    this.#program = program;
    this.#settings = settings;
    this.#directory = settings.directory;
    this.#reserved = reserved;
    this.client = { port: reserved.port, password: randomBytes(24).toString('base64url') };
    this.#runtime = runtime;
  }

  /**
   * Starts the server without waiting until it is ready, which only a successful connection shows.
   * @param isAdmitted whether the server starts with the streams of its role; otherwise it runs without streams until `admit`
   * @throws {ClusterError} NO_SERVER
   */
  static async start(
    settings: MemberSettings,
    role: ServerRole,
    runtime: Runtime,
    isAdmitted: boolean,
    passwords: RoutePasswords,
    guard?: StartGuard,
  ): Promise<NatsServer> {
    const { directory } = settings;
    const program = await findServerProgram(settings.natsServer);
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await stopOrphan(directory, runtime);
    const server = new NatsServer(program, settings, await reservePort(), runtime);
    server.#passwords = passwords;
    if (isAdmitted) server.#role = role;
    server.#guard = guard;
    try {
      await server.#configure(CONFIGURATION, role);
      if (role.hasStreams) await server.#configure(CONFIGURATION_WITHOUT_STREAMS, withoutStreams(role));
      await server.#start(false);
    } catch (error) {
      server.#reserved.release();
      throw error;
    }
    return server;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** The server's role; undefined while the server is not admitted. */
  get role(): ServerRole | undefined {
    return this.#role;
  }

  dataOwner(): Promise<string | undefined> {
    return dataOwnerOf(this.#directory);
  }

  /**
   * Throws if the server has ended during its start.
   * @throws {ClusterError} SERVER_FAILED if the server has exited unexpectedly, CLOSED if it was stopped
   */
  async refuseEnded(): Promise<void> {
    if (this.#isStopping) throw new ClusterError('CLOSED', 'nats-server was stopped during startup.');
    if (this.#restarts === 0) return;
    const log = await readFile(join(this.#directory, 'server.log'), 'utf8').catch(() => '');
    const reason = log
      .split('\n')
      .filter((line) => /\[(FTL|ERR)\]/.test(line))
      .at(-1);
    throw new ClusterError(
      'SERVER_FAILED',
      `nats-server exited during startup: ${reason ?? `see ${join(this.#directory, 'server.log')}`}`,
    );
  }

  /**
   * Restarts the server with or without its streams. Without streams, the server leaves their files untouched and only connects
   * its broker to the other brokers.
   */
  keepStreams(isKeeping: boolean): Promise<void> {
    this.#isKeepingStreams = isKeeping;
    return this.restart();
  }

  /**
   * Restarts the server with JetStream after the cluster has admitted it. If its directory has JetStream data from a server of
   * another name, that server was removed from the cluster, so the data is deleted.
   */
  async admit(role: ServerRole): Promise<void> {
    const owner = await this.dataOwner();
    if (owner !== undefined && owner !== role.name) {
      await rm(join(this.#directory, 'jetstream'), { recursive: true, force: true });
    }
    await this.#configure(CONFIGURATION, role);
    this.#role = role;
    await this.restart();
  }

  /**
   * Reverses the server's admission to the cluster, by restarting the server without JetStream streams. Does nothing if the
   * server has not been admitted.
   */
  async dismiss(): Promise<void> {
    if (this.#role === undefined) return;
    this.#role = undefined;
    await this.restart();
  }

  /** Changes the server's tags, which take effect at its next reload or start. */
  async retag(tags: readonly string[]): Promise<void> {
    if (this.#role !== undefined) await this.setRole({ ...this.#role, tags });
  }

  /** Changes the server's role, which takes effect at its next start. */
  async setRole(role: ServerRole): Promise<void> {
    this.#role = role;
    await this.#configure(CONFIGURATION, role);
  }

  /** Changes the route passwords, which take effect at the server's next reload or start. */
  async setPasswords(passwords: RoutePasswords): Promise<void> {
    this.#passwords = passwords;
    await Promise.all([...this.#files].map(([file, role]) => this.#configure(file, role)));
  }

  get restoreId(): string | undefined {
    return this.#settings.restoreId;
  }

  /**
   * Restarts the server as a member of another installation, which `restoreId` identifies. The server must be running without
   * streams.
   */
  async moveTo(restoreId: string | undefined, passwords: RoutePasswords): Promise<void> {
    this.#settings = { ...this.#settings, restoreId };
    await this.setPasswords(passwords);
    await this.restart();
  }

  async restart(): Promise<void> {
    await this.#end();
    this.#restarts = 0;
    // A concurrent restart may have waited for the same exit and started the server already.
    if (!this.#isStopping && this.#child === undefined) await this.#start(true);
  }

  /** Lets the server transfer the leadership of its streams, and then stops it. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const child = this.#child;
    await this.#end();
    await this.#starting?.catch(() => undefined);
    this.#reserved.release();
    if (child?.exitCode === 0 && this.hasRole) await this.#guard?.afterShutdown();
  }

  /** Whether the server runs in its assigned role. This is false while a broker's server runs without streams. */
  get hasRole(): boolean {
    return this.#role !== undefined && this.#isKeepingStreams && this.#guard?.isQuarantined !== true;
  }

  /** Writes a configuration file atomically, because the server may restart at any time and must never read a partial file. */
  #configure(file: string, role: ServerRole): Promise<void> {
    this.#files.set(file, role);
    const path = join(this.#directory, file);
    const text = serverConfiguration(this.#settings, role, this.client, this.#passwords);
    const write = async (): Promise<void> => {
      await writeFile(`${path}.new`, text, { mode: 0o600 });
      await rename(`${path}.new`, path);
    };
    // Writes are serialized, because tags and passwords may change concurrently.
    this.#writing = this.#writing.then(write, write);
    return this.#writing;
  }

  #end(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return this.#ending;
    const timer = this.#runtime.after(STOP_TIMEOUT_MS, () => child.kill('SIGKILL'));
    this.#ending = once(child, 'exit').then(() => timer.cancel());
    child.kill('SIGTERM');
    return this.#ending;
  }

  #start(isPlannedRestart: boolean): Promise<void> {
    this.#starting ??= Promise.resolve(this.#guard?.beforeStart(this.#program, isPlannedRestart)).then(() => {
      this.#starting = undefined;
      if (!this.#isStopping) this.#spawn();
    });
    return this.#starting;
  }

  #spawn(): void {
    const file = this.hasRole ? CONFIGURATION : CONFIGURATION_WITHOUT_STREAMS;
    const child = spawnServer(this.#program, join(this.#directory, file), this.#role?.tags.length ?? 0);
    this.#child = child;
    child.once('error', () => this.#respawn(child));
    child.once('exit', () => this.#respawn(child));
  }

  #respawn(ended: ChildProcess): void {
    if (this.#child !== ended) return;
    const pauseMs = RESTART_PAUSES_MS[this.#restarts] ?? RESTART_PAUSES_MS.at(-1) ?? 0;
    this.#restarts += 1;
    this.unplannedRestarts += 1;
    const how = ended.signalCode ?? `code ${ended.exitCode}`;
    this.onExit?.(
      `nats-server has exited with ${how} and is restarted. See ${join(this.#directory, 'server.log')}.`,
    );
    this.#runtime.after(pauseMs, () => {
      // The error is ignored, because the restart fails only when the broker is stopping.
      if (this.#child === ended) this.#start(false).catch(() => undefined);
    });
  }
}
