/** One request while it is being answered, with its caller and the services that operations use. */
import { setMaxListeners } from 'node:events';
import {
  type AccessLifetime,
  authorize,
  type Caller,
  type GatewayCommand,
  leastRoleFor,
  noReadModel,
  type Peer,
  type Profile,
  requestMemoryExhausted,
  type Role,
} from '@grevy/gateway';
import type { ChangedPassword } from '@grevy/gateway/commands/change-own-password';
import {
  type Access,
  keyFromText,
  partitionOfKey,
  partitionsInUse,
  withAllPermissions,
} from '@grevy/protocol';
import { type Queries, type ReadModel, untilAborted } from '@grevy/read-model';
import { withTimeout } from '@grevy/runtime';
import type { Reservation } from '@grevy/runtime/memory';
import type { RestResponse } from './response.js';
import { FOLLOW_UP_TIMEOUT_MS, POSITION_TIMEOUT_MS } from './limits.js';
import { notShownInTime, Positions } from './positions.js';
import { unavailable } from './problem.js';
import type { PartitionState, RestServices } from './rest-services.js';

/** The result of the caller's authentication. */
export interface SignIn {
  readonly userName: string | undefined;
  /** The caller's groups, which are compared with the candidate groups of a task. */
  readonly groups: readonly string[];
  /** The caller's role, or undefined if the token grants none of this server's roles. */
  readonly role: Role | undefined;
  /** The verified bearer token, or undefined after a sign-in with a password. */
  readonly token: string | undefined;
  /** The claims of the token. */
  readonly claims: object;
  /** The caller's profile. Only the authentication methods `basic` and `oidc` provide one. */
  readonly profile: Profile | undefined;
}

export interface CallOrigin extends AccessLifetime {
  readonly access: Access;
  /**
   * Checks the caller's role.
   * @throws Problem if the role is lower than `needed`
   */
  readonly checkRole: (needed: Role) => void;
  /** The caller's authentication, or undefined if the caller has not signed in. */
  readonly signIn: SignIn | undefined;
  /** The log positions that the read model must reach before this request reads it, from the header `Grevy-Position`. */
  readonly asked: Positions;
  /** The log positions of the commands that the same client has sent in earlier requests. */
  readonly followed: Positions;
  /** The number of the last change notification that the client has received, or undefined if the request names none. */
  readonly heard: number | undefined;
  /** The log positions of the commands that this request has sent. */
  readonly reached: Positions;
  readonly idempotencyHeader: string | undefined;
  readonly traceparentHeader: string | undefined;
  /** The URL at which the caller reaches this server, without a trailing slash. */
  readonly serverUrl: () => string;
  readonly isFromThisMachine: () => boolean;
  readonly isFromPage: boolean;
  /**
   * Whether the request comes from the command line for a human reader. It is false with `--json`, which the user agent
   * indicates.
   */
  readonly isFromCommandLine: boolean;
  /** Returns the cookies that store the token in the caller's browser. An empty token gives cookies that delete it. */
  readonly tokenCookies: (token: string) => string[];
  readonly peer: Peer;
  /** Returns the cookies that keep this request's session valid after a password change, or none if there is no session. */
  readonly sessionCookiesAfter: (change: ChangedPassword) => Promise<string[]>;
  /** The heap memory that is reserved for the request until it is answered. */
  readonly memory: Reservation;
  readonly isGone: () => boolean;
  readonly onGone: (listener: () => void) => void;
  /** Aborts the call's queries. It is undefined if they must finish even after the client has left, as during a change. */
  readonly signal?: AbortSignal | undefined;
}

export class Call implements Caller {
  constructor(
    readonly services: RestServices,
    private readonly origin: CallOrigin,
  ) {}

  get access(): Access {
    return this.origin.access;
  }

  get expiresAtMs(): number | undefined {
    return this.origin.expiresAtMs;
  }

  get onAccessChange(): AccessLifetime['onAccessChange'] {
    return this.origin.onAccessChange;
  }

  get signIn(): SignIn | undefined {
    return this.origin.signIn;
  }

  /** The name of the caller. Undefined without sign-in. */
  get userName(): string | undefined {
    return this.origin.signIn?.userName;
  }

  get serverUrl(): string {
    return this.origin.serverUrl();
  }

  /**
   * Returns a call without permission checks, for reading the parts of an entity that the caller is known to have access to.
   * Tenants and masks still apply.
   */
  withAllPermissions(): Call {
    const access = withAllPermissions(this.access);
    return access === this.access ? this : new Call(this.services, { ...this.origin, access });
  }

  get traceparentHeader(): string | undefined {
    return this.origin.traceparentHeader;
  }

  get idempotencyHeader(): string | undefined {
    return this.origin.idempotencyHeader;
  }

  /**
   * Returns a copy of this call with the given idempotency key. An MCP tool needs this, because it gets the key as an argument
   * and not as a header.
   */
  withIdempotencyHeader(idempotencyHeader: string): Call {
    return new Call(this.services, { ...this.origin, idempotencyHeader });
  }

  get isFromThisMachine(): boolean {
    return this.origin.isFromThisMachine();
  }

  /** Whether a person has made the request in one of the web pages. */
  get isFromPage(): boolean {
    return this.origin.isFromPage;
  }

  /**
   * Whether an approximate total is enough. The web pages and the command line only display totals, and request an exact count
   * before a change.
   */
  get isTotalOptional(): boolean {
    return this.origin.isFromPage || this.origin.isFromCommandLine;
  }

  tokenCookies(token: string): string[] {
    return this.origin.tokenCookies(token);
  }

  get peer(): Peer {
    return this.origin.peer;
  }

  sessionCookiesAfter(change: ChangedPassword): Promise<string[]> {
    return this.origin.sessionCookiesAfter(change);
  }

  /**
   * Reserves more memory for this request.
   * @throws GrpcError if the caller's open requests would then take too much memory
   */
  holdMemory(bytes: number): void {
    if (!this.origin.memory.grow(bytes)) throw requestMemoryExhausted();
  }

  get gone(): boolean {
    return this.origin.isGone();
  }

  onGone(listener: () => void): void {
    this.origin.onGone(listener);
  }

  /** Returns a copy of this call whose queries are aborted by the given signal. */
  until(signal: AbortSignal | undefined): Call {
    if (signal === this.origin.signal) return this;
    // A query adds one listener for each partition, so the default limit of listeners is too low.
    if (signal !== undefined) setMaxListeners(0, signal);
    return new Call(this.services, { ...this.origin, signal });
  }

  /** Returns a copy of this call whose queries are aborted when the client disconnects. */
  untilGone(): Call {
    if (this.origin.signal !== undefined) return this;
    const leaving = new AbortController();
    if (this.gone) leaving.abort();
    else this.onGone(() => leaving.abort());
    return this.until(leaving.signal);
  }

  answered(partitionId: number, position: number): void {
    this.origin.reached.reach(partitionId, position);
  }

  /**
   * Returns the cached response to a query, unless it is older than the last change notification that the client has received.
   * Otherwise it calls `answered` to compute a new response.
   */
  shared(query: readonly unknown[], answered: (call: Call) => Promise<RestResponse>): Promise<RestResponse> {
    const { heard, asked, signal } = this.origin;
    const { responseCache } = this.services;
    // A request that names a position must see that record, even if no notification has announced it, so it bypasses the cache.
    if (heard === undefined || !asked.isEmpty || responseCache === undefined) return answered(this);
    const { tenants, permissions, maskedVariables } = this.access;
    const name = JSON.stringify(
      [query, tenants, permissions, maskedVariables, this.isTotalOptional],
      (_name, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
    );
    return responseCache.to(name, heard, (allGone) => answered(this.until(allGone)), signal);
  }

  /**
   * Checks the caller's role.
   * @throws Problem if the role is lower than `needed`
   */
  checkRole(needed: Role): void {
    this.origin.checkRole(needed);
  }

  /**
   * Authorizes and executes a gateway command.
   * @throws GrpcError if the command fails, Problem if the caller lacks the required role
   */
  send<Request, Result>(command: GatewayCommand<Request, Result>, request: Request): Result {
    this.checkRole(leastRoleFor(command));
    authorize(this.access, command.permission);
    return command.execute(request, this, this.services.gateway);
  }

  /**
   * Waits until the read model shows the positions that the request names.
   * @throws GrpcError if there is no read model; Problem if it does not reach those positions in time
   */
  async readModel(): Promise<ReadModel> {
    const { readModel } = this.services;
    if (readModel === undefined) throw noReadModel();
    const { asked, followed, signal } = this.origin;
    if (!asked.isEmpty && !(await asked.shownBy(readModel, POSITION_TIMEOUT_MS))) throw notShownInTime(asked);
    if (!followed.isEmpty) await followed.shownBy(readModel, FOLLOW_UP_TIMEOUT_MS);
    if (signal === undefined) return readModel;
    return {
      ...untilAborted(readModel, signal),
      onChange: (listener) => readModel.onChange(listener),
      close: () => readModel.close(),
    };
  }

  /** Runs a query of the read model, by default with the caller's access, after the wait of `readModel`. */
  async ask<Name extends keyof Queries>(
    name: Name,
    query: Queries[Name]['query'],
    access = this.access,
  ): Promise<Queries[Name]['result']> {
    return (await this.readModel()).ask(name, query, access);
  }

  /**
   * Waits until the read model shows everything that has happened up to now, through whichever gateway or protocol.
   * @param processInstanceKey limits the wait to the partition of this instance
   * @throws Problem if the read model does not catch up in time, or if a partition cannot report its position
   */
  async currentReadModel(processInstanceKey?: string): Promise<ReadModel> {
    const readModel = await this.readModel();
    const partitions = await this.services.server.partitions(true);
    const now = new Positions();
    for (const partitionId of this.#partitionIdsOf(processInstanceKey)) {
      const partition = partitions.find((each) => each.partitionId === partitionId);
      if (partition === undefined) {
        throw unavailable(`Partition ${partitionId} has no leader at present. Please try again later.`);
      }
      now.reach(partitionId, partition.position);
    }
    if (!(await now.shownBy(readModel, POSITION_TIMEOUT_MS))) throw notShownInTime(now);
    return readModel;
  }

  /** Waits briefly for the read model to show all commands processed so far. It skips a leader that is down or hangs. */
  async catchUp(): Promise<void> {
    const readModel = await this.readModel();
    const partitions = await this.#partitionsInTime(true);
    const now = new Positions();
    for (const { partitionId, position } of partitions) now.reach(partitionId, position);
    await now.shownBy(readModel, FOLLOW_UP_TIMEOUT_MS);
  }

  /**
   * Returns the reason why the server is on hold, that is, paused for an import or an export, as the partition leaders last
   * reported it. Returns undefined if it is not on hold.
   */
  async hold(): Promise<PartitionState['hold']> {
    return (await this.#partitionsInTime(false)).find(({ hold }) => hold !== undefined)?.hold;
  }

  async #partitionsInTime(isFresh: boolean): Promise<readonly PartitionState[]> {
    const { server, runtime } = this.services;
    return (await withTimeout(server.partitions(isFresh), runtime, FOLLOW_UP_TIMEOUT_MS)) ?? [];
  }

  #partitionIdsOf(processInstanceKey: string | undefined): readonly number[] {
    const topology = this.services.gateway.bus.topology();
    const all = topology === undefined ? [1] : partitionsInUse(topology);
    if (processInstanceKey === undefined) return all;
    const key = keyFromText(processInstanceKey);
    return all.filter((partitionId) => key !== undefined && partitionOfKey(key) === partitionId);
  }

  /**
   * Waits until the read model shows the commands that this call has sent. Resolves to false if that takes longer than
   * `timeoutMs`.
   */
  reachedBy(readModel: ReadModel, timeoutMs: number): Promise<boolean> {
    return this.origin.reached.shownBy(readModel, timeoutMs);
  }
}
