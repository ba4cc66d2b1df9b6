/**
 * A command without a transport: its validation, its record value, its routing and the rights that it needs. gRPC and REST only
 * translate into it. Each command is one file of `commands/`, imported as `@grevy/gateway/commands/<name>`.
 */
import type { Bus, RequiredPermission, ResourceHistory, Runtime } from '@grevy/protocol';
import type { AuditReporter } from './audit/audit-reporter.js';
import type { RequiredAccess } from './auth/role-permissions.js';
import type { Caller } from './caller.js';
import type { IdentityDirectory } from './identity/identity-directory.js';
import type { PasswordHashing } from './identity/passwords.js';
import type { ClientJobStreams } from './jobs/client-job-streams.js';
import type { LongPolling } from './jobs/long-polling.js';
import type { Logger } from './logger.js';
import type { People } from './people/people.js';
import type { Reader } from './reader/reader.js';
import type { CommandSender } from './routing/command-sender.js';
import type { Partitions } from './routing/partitions.js';
import type { ReportMasks } from './secrets/report-masks.js';
import type { SecretStore } from './secrets/secret-store.js';
import type { GatewaySettings } from './settings.js';
import type { Tenants } from './tenants.js';

/** What commands work with. */
export interface CommandServices {
  readonly bus: Bus;
  readonly partitions: Partitions;
  readonly commands: CommandSender;
  readonly audit: AuditReporter;
  readonly longPolling: LongPolling;
  readonly jobStreams: ClientJobStreams;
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
   * The role that may send the command follows from it. For one that is `perResource`, `execute` calls `authorize`, or the
   * partition compares it (`compared-permissions.ts` of the protocol).
   */
  readonly permission: RequiredPermission;
  /** Throws or rejects with a `GrpcError`, which each transport turns into its own kind of error. */
  readonly execute: (request: Request, caller: Caller, services: CommandServices) => Result;
}

/** A command that is answered once. */
export type UnaryCommand<Request, Result = unknown> = GatewayCommand<Request, Promise<Result>>;

/** Part of the requests that a client may give a reference of its own. Every resulting record carries it. */
export interface Referenced {
  readonly operationReference?: bigint | undefined;
}

/** Part of the requests about a job that may have been activated with a lease (spec 36 §4). */
export interface Leased {
  readonly leaseToken?: string | undefined;
}
