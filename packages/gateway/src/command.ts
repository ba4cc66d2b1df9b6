/**
 * Defines a command independently of its transport: its validation, record value, routing and required rights. gRPC and REST only
 * translate their requests into commands. Each command is a file in `commands/`, imported as `@grevy/gateway/commands/<name>`.
 */
import type { Bus, RequiredPermission, ResourceHistory, Runtime } from '@grevy/protocol';
import type { AuditReporter } from './audit/audit-reporter.js';
import type { RequiredAccess } from './auth/role-permissions.js';
import type { Caller } from './caller.js';
import type { IdentityDirectory } from './identity/identity-directory.js';
import type { PasswordHashing } from './identity/passwords.js';
import type { ClientJobStreams } from './jobs/client-job-streams.js';
import type { LongPolling } from './jobs/long-polling.js';
import type { UndeliveredJobs } from './jobs/undelivered-jobs.js';
import type { Logger } from './logger.js';
import type { People } from './people/people.js';
import type { Reader } from './reader/reader.js';
import type { CommandSender } from './routing/command-sender.js';
import type { Partitions } from './routing/partitions.js';
import type { ReportMasks } from './secrets/report-masks.js';
import type { SecretStore } from './secrets/secret-store.js';
import type { GatewaySettings } from './settings.js';
import type { Tenants } from './tenants.js';

/** The services that are available to every command. */
export interface CommandServices {
  readonly bus: Bus;
  readonly partitions: Partitions;
  readonly commands: CommandSender;
  readonly audit: AuditReporter;
  readonly longPolling: LongPolling;
  readonly jobStreams: ClientJobStreams;
  readonly undelivered: Pick<UndeliveredJobs, 'yieldJobs'>;
  readonly secrets: SecretStore;
  readonly reportMasks: ReportMasks;
  readonly resourceHistory: ResourceHistory;
  readonly reader: Reader;
  readonly tenants: Tenants;
  readonly identity: IdentityDirectory;
  readonly people: People;
  readonly passwords: PasswordHashing;
  readonly settings: GatewaySettings;
  readonly runtime: Runtime;
  readonly logger: Logger;
}

export interface GatewayCommand<Request, Result> extends RequiredAccess {
  /**
   * The permission that the command requires. It also determines the minimum role that the caller's token must have. A
   * `perResource` permission is checked later, either in `execute` through `authorize`, or by the partition (see
   * `compared-permissions.ts` in the protocol package).
   */
  readonly permission: RequiredPermission;
  /** Runs the command. It throws or rejects with a `GrpcError`, which each transport converts into its own kind of error. */
  readonly execute: (request: Request, caller: Caller, services: CommandServices) => Result;
}

/** A command that is answered once. */
export type UnaryCommand<Request, Result = unknown> = GatewayCommand<Request, Promise<Result>>;

/** A request that can have a client-chosen operation reference, which is copied to every resulting record. */
export interface Referenced {
  readonly operationReference?: bigint | undefined;
}

/** A request about a job, with the lease token if the job was activated with a lease (spec 36 §4). */
export interface Leased {
  readonly leaseToken?: string | undefined;
}
