/** One request while it is answered: who makes it, and what operations work with. */
import {
  type AccessLifetime,
  authorize,
  type Caller,
  type GatewayCommand,
  type Profile,
  type Role,
} from '@grevy/gateway';
import {
  type Access,
  keyFromText,
  partitionOfKey,
  partitionsInUse,
  withAllPermissions,
} from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import type { RestResponse } from './response.js';
import { FOLLOW_UP_TIMEOUT_MS, POSITION_TIMEOUT_MS } from './limits.js';
import { notShownInTime, Positions } from './positions.js';
import { type Problem, unavailable } from './problem.js';
import type { PartitionState, RestServices } from './rest-services.js';

/** How the caller has proved who it is. */
export interface SignIn {
  readonly userName: string | undefined;
  /** What the candidate groups of a task are compared with. */
  readonly groups: readonly string[];
  /** Undefined if the token gives none of the roles of this server. */
  readonly role: Role | undefined;
  /** The bearer token, which was verified; undefined with a password. */
  readonly token: string | undefined;
  /** What the token says. */
  readonly claims: object;
  /** With the methods `basic` and `oidc`. */
  readonly profile: Profile | undefined;
}

export interface CallOrigin extends AccessLifetime {
  readonly access: Access;
  /** @throws Problem if the caller has a lesser role */
  readonly checkRole: (needed: Role) => void;
  /** Undefined if the caller has not signed in. */
  readonly signIn: SignIn | undefined;
  /** What the request wants to see. */
  readonly asked: Positions;
  /** How far the commands of the same client before it have come. */
  readonly followed: Positions;
  /** The last event that the client has heard; undefined unless the request names it. */
  readonly heard: number | undefined;
  /** What the request's own commands reach. */
  readonly reached: Positions;
  /** Under which URL the caller reaches this server, without a slash at its end. */
  readonly serverUrl: () => string;
  readonly isFromThisMachine: () => boolean;
  /** The cookies that keep this token in the caller's browser; an empty one deletes them. */
  readonly tokenCookies: (token: string) => string[];
  readonly isGone: () => boolean;
  readonly onGone: (listener: () => void) => void;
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

  /** What the caller is called; undefined without sign-in. */
  get userName(): string | undefined {
    return this.origin.signIn?.userName;
  }

  get serverUrl(): string {
    return this.origin.serverUrl();
  }

  /** For reading what belongs to something that the caller was found to be allowed. Tenants and masks stay. */
  withAllPermissions(): Call {
    const access = withAllPermissions(this.access);
    return access === this.access ? this : new Call(this.services, { ...this.origin, access });
  }

  get isFromThisMachine(): boolean {
    return this.origin.isFromThisMachine();
  }

  tokenCookies(token: string): string[] {
    return this.origin.tokenCookies(token);
  }

  get gone(): boolean {
    return this.origin.isGone();
  }

  onGone(listener: () => void): void {
    this.origin.onGone(listener);
  }

  answered(partitionId: number, position: number): void {
    this.origin.reached.reach(partitionId, position);
  }

  /** A response that was made for others, if the client has heard of nothing since; else that of `answered`. */
  shared(query: readonly unknown[], answered: () => Promise<RestResponse>): Promise<RestResponse> {
    const { heard, asked } = this.origin;
    const { responseCache } = this.services;
    // Who names a record wants to see that, whether an event has told of it or not.
    if (heard === undefined || !asked.isEmpty || responseCache === undefined) return answered();
    const { tenants, permissions, maskedVariables } = this.access;
    const name = JSON.stringify([query, tenants, permissions, maskedVariables], (_name, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    );
    return responseCache.to(name, heard, answered);
  }

  /** @throws Problem if the caller has a lesser role */
  checkRole(needed: Role): void {
    this.origin.checkRole(needed);
  }

  /** @throws GrpcError as the command does; Problem if the caller lacks its role */
  send<Request, Result>(command: GatewayCommand<Request, Result>, request: Request): Result {
    this.checkRole(command.needs);
    authorize(this.access, command.permission);
    return command.execute(request, this, this.services.gateway);
  }

  /**
   * The read model, when it shows what the request wants to see.
   * @throws Problem if there is none, or if it does not come so far in time
   */
  async readModel(): Promise<ReadModel> {
    const { readModel } = this.services;
    if (readModel === undefined) throw withoutReadModel();
    const { asked, followed } = this.origin;
    if (!asked.isEmpty && !(await asked.shownBy(readModel, POSITION_TIMEOUT_MS))) throw notShownInTime(asked);
    if (!followed.isEmpty) await followed.shownBy(readModel, FOLLOW_UP_TIMEOUT_MS);
    return readModel;
  }

  /**
   * The read model when it shows everything that has happened up to now, through whichever gateway or protocol.
   * @param processInstanceKey limits the wait to the partition of this instance
   * @throws Problem if it does not come so far in time, or if a partition cannot tell how far it is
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

  /** Waits a moment for the read model to show what any client has done up to now. A leader that is down or hangs is skipped. */
  async catchUp(): Promise<void> {
    const readModel = await this.readModel();
    const { server, runtime } = this.services;
    const partitions = await new Promise<readonly PartitionState[]>((resolve, reject) => {
      const timer = runtime.after(FOLLOW_UP_TIMEOUT_MS, () => resolve([]));
      void server
        .partitions(true)
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
    const now = new Positions();
    for (const { partitionId, position } of partitions) now.reach(partitionId, position);
    await now.shownBy(readModel, FOLLOW_UP_TIMEOUT_MS);
  }

  #partitionIdsOf(processInstanceKey: string | undefined): readonly number[] {
    const topology = this.services.gateway.bus.topology();
    const all = topology === undefined ? [1] : partitionsInUse(topology);
    if (processInstanceKey === undefined) return all;
    const key = keyFromText(processInstanceKey);
    return all.filter((partitionId) => key !== undefined && partitionOfKey(key) === partitionId);
  }

  /** Resolves to whether the read model shows what the call itself has done; false when that takes too long. */
  reachedBy(readModel: ReadModel, timeoutMs: number): Promise<boolean> {
    return this.origin.reached.shownBy(readModel, timeoutMs);
  }
}

function withoutReadModel(): Problem {
  return unavailable(
    'This server has no read model, so it accepts only single commands (setting grevy.readModel.enabled).',
  );
}
