/** The schemas for a page that stays open: the health of the server, its changes, and several queries in one request. */
import type { PermissionType, ResourceType, UserTaskProperty } from '@grevy/protocol';
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { choice, content, date, document, flag, int64, integer, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { holdPurpose } from './import.js';
import { missingHistory } from './missing-history.js';

const partitionStatus = object({
  partitionId: integer,
  health: text,
  hold: holdPurpose,
  position: int64,
  shownPosition: int64,
  behindMs: int64,
  historyCompleteSince: nullable(date),
  backPressure: nullable(object({ inFlight: integer, limit: integer })),
});

/** `tasksOf` and `instancesOf` have the IDs of processes, or `*` for all. */
const updatePermissions = object({
  tasksOf: listOf(text),
  tasksNamingUserIn: listOf(choice('assignee', 'candidateUsers', 'candidateGroups')),
  instancesOf: listOf(text),
});

/** Where one permission holds: for these IDs or `*`, and for the user tasks that name the user in one of these properties. */
const grantedPermission = object({
  resourceType: typedAs<ResourceType>(text),
  permissionType: typedAs<PermissionType>(text),
  resourceIds: listOf(text),
  properties: listOf(typedAs<UserTaskProperty>(text)),
});

export const serverHealth = object({
  /** The partitions that have a leader. */
  partitions: listOf(partitionStatus),
  partitionsCount: integer,
  /** Only while members of the cluster send no heartbeats. */
  downBrokerIds: optional(listOf(integer)),
  /** Only while history is missing that retention would still keep, and nobody has accepted the loss. */
  missingHistory: optional(listOf(missingHistory)),
  disk: nullable(object({ freeBytes: int64, neededBytes: int64 })),
  isReadOnly: flag,
  /** Whether the monitor offers Play. */
  hasPlay: flag,
  /** Whether variables are masked. If not, `(hidden)` is ordinary text. */
  hasMasks: flag,
  /** Null where nobody needs to sign in. `groups` has ids and names, since a task may name a group by either. */
  user: nullable(
    object({
      name: text,
      /** The stored name of the user, or the one in the token; else the same as `name`. */
      displayName: text,
      role: typedAs<'viewer' | 'operator' | 'admin'>(text),
      groups: listOf(text),
      /** The tenants that a command of this user may name. Without multi-tenancy, that is the default one. */
      tenantIds: listOf(text),
      mayUpdate: updatePermissions,
      /** Whether this server has stored their password, and takes changes. */
      canChangePassword: flag,
      /** Null where permissions are not checked. */
      permissions: nullable(listOf(grantedPermission)),
      /** The processes, or `*`, whose instances they may repair through the ready role `support`. Absent without it. */
      repairedProcessIds: optional(listOf(text)),
    }),
  ),
  /** The pages demand so many characters of a new password. */
  minPasswordLength: integer,
});

export type ServerHealth = Result<typeof serverHealth>;

export type SignedInUser = NonNullable<ServerHealth['user']>;

/** The data of the server-sent event `change`. */
export interface Change {
  readonly processInstanceKeys: readonly string[];
  readonly processDefinitionKeys: readonly string[];
  /** Whether the definition of everything that has changed is named, even if not all instances are. */
  readonly hasAllDefinitions: boolean;
  /** Any instance may have changed. */
  readonly isIncomplete: boolean;
}

export const batchedQuery = object({
  method: choice('GET', 'POST'),
  /** Below `/v2`, with its query. */
  path: text,
  /** JSON, as it would be sent alone. */
  body: optional(content, ''),
});

export const batchedResponse = object({
  /** 202 if the query has to be sent alone. */
  status: integer,
  answer: optional(document),
  /** Why there is none. */
  detail: optional(text),
});

export type BatchedResponse = Pick<Result<typeof batchedResponse>, 'status'> & {
  readonly answer?: unknown;
  readonly detail?: string;
};
