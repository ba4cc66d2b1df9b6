/**
 * The `nats-server` beside a broker or a gateway, as its child.
 *
 * It is started again when it ends by itself, on the same port, so that connections find it again. It writes its log to a
 * file: when the broker is killed, it goes on, and so does the majority that it belongs to.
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
/** This file is written at the start, because the disk may be full by the time it is needed. */
const CONFIGURATION_WITHOUT_STREAMS = 'server-without-streams.conf';

/** Keeps the server from opening damaged files. */
export interface StartGuard {
  /** As of the latest `beforeStart`. A server in quarantine runs without streams. */
  readonly isQuarantined: boolean;
  /** @throws {ClusterError} CLOSED */
  beforeStart(program: string, isPlannedRestart: boolean): Promise<void>;
  /** Called when a server with streams has been stopped for good, and has exited in good order. */
  afterShutdown(): Promise<void>;
}

export class NatsServer {
  /** How often the server was restarted because it had exited or had stopped working. */
  unplannedRestarts = 0;
  /** Is told when it has exited by itself. */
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
  /** Undefined once it is told to end. */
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
   * Starts it; whether it is ready, a connection tells.
   * @param isAdmitted whether it begins with the streams of its role; otherwise they wait for `admit`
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

  /** Undefined while it is not admitted. */
  get role(): ServerRole | undefined {
    return this.#role;
  }

  dataOwner(): Promise<string | undefined> {
    return dataOwnerOf(this.#directory);
  }

  /** @throws {ClusterError} SERVER_FAILED when it has ended although nobody stopped it, CLOSED when somebody has */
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
   * Starts a server that has streams anew, with them or without. Without, it leaves their files alone, and only connects its
   * broker with the others.
   */
  keepStreams(isKeeping: boolean): Promise<void> {
    this.#isKeepingStreams = isKeeping;
    return this.restart();
  }

  /** Starts a server that is not admitted anew, with streams. What it stored under another name is of a removed voter. */
  async admit(role: ServerRole): Promise<void> {
    const owner = await this.dataOwner();
    if (owner !== undefined && owner !== role.name) {
      await rm(join(this.#directory, 'jetstream'), { recursive: true, force: true });
    }
    await this.#configure(CONFIGURATION, role);
    this.#role = role;
    await this.restart();
  }

  /** Starts it anew without streams, unless it is not admitted anyway. */
  async dismiss(): Promise<void> {
    if (this.#role === undefined) return;
    this.#role = undefined;
    await this.restart();
  }

  /** The server has the tags after its next reload or start. */
  async retag(tags: readonly string[]): Promise<void> {
    if (this.#role !== undefined) await this.setRole({ ...this.#role, tags });
  }

  /** The server has the role after its next start. */
  async setRole(role: ServerRole): Promise<void> {
    this.#role = role;
    await this.#configure(CONFIGURATION, role);
  }

  /** The server has the passwords after its next reload or start. */
  async setPasswords(passwords: RoutePasswords): Promise<void> {
    this.#passwords = passwords;
    await Promise.all([...this.#files].map(([file, role]) => this.#configure(file, role)));
  }

  get restoreId(): string | undefined {
    return this.#settings.restoreId;
  }

  /** Starts a server without streams anew, in another installation. */
  async moveTo(restoreId: string | undefined, passwords: RoutePasswords): Promise<void> {
    this.#settings = { ...this.#settings, restoreId };
    await this.setPasswords(passwords);
    await this.restart();
  }

  async restart(): Promise<void> {
    await this.#end();
    this.#restarts = 0;
    // Another restart may have waited for the same end.
    if (!this.#isStopping && this.#child === undefined) await this.#start(true);
  }

  /** Lets it transfer the leadership of its streams, then ends it. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const child = this.#child;
    await this.#end();
    await this.#starting?.catch(() => undefined);
    this.#reserved.release();
    if (child?.exitCode === 0 && this.hasRole) await this.#guard?.afterShutdown();
  }

  /** False while the server of a broker runs without streams. */
  get hasRole(): boolean {
    return this.#role !== undefined && this.#isKeepingStreams && this.#guard?.isQuarantined !== true;
  }

  /** The server may be restarted at any moment, so it must never find half a file. */
  #configure(file: string, role: ServerRole): Promise<void> {
    this.#files.set(file, role);
    const path = join(this.#directory, file);
    const text = serverConfiguration(this.#settings, role, this.client, this.#passwords);
    const write = async (): Promise<void> => {
      await writeFile(`${path}.new`, text, { mode: 0o600 });
      await rename(`${path}.new`, path);
    };
    // Tags and passwords change independently of each other.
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
      // The start fails only when the broker stops.
      if (this.#child === ended) this.#start(false).catch(() => undefined);
    });
  }
}
