/** The settings of the stored identity data (spec 32 §1). */
import type { ChosenScopes, Container, MappingRule, Membership } from '@grevy/identity';
import type { OwnerType } from '@grevy/protocol';

export interface InitialUser {
  readonly username: string;
  readonly password: string;
  readonly name?: string | undefined;
  readonly email?: string | undefined;
}

/** An authorization as people write it: for a resource id, or for a property of user tasks. */
export interface RequestedAuthorization {
  readonly ownerType: OwnerType;
  readonly ownerId: string;
  readonly resourceType: string;
  readonly resourceId?: string | undefined;
  readonly resourcePropertyName?: string | undefined;
  readonly permissionTypes: readonly string[];
}

/** A ready role as people write it: for all processes, or for chosen processes, decisions and messages. */
export interface RequestedReadyRole extends ChosenScopes {
  readonly role: string;
  readonly ownerType: OwnerType;
  readonly ownerId: string;
}

/** A start creates the entries that are new. What exists is not changed, and what was deleted stays deleted. */
export interface InitialIdentityData {
  readonly users?: readonly InitialUser[];
  readonly groups?: readonly Container[];
  readonly roles?: readonly Container[];
  readonly tenants?: readonly Container[];
  readonly mappingRules?: readonly MappingRule[];
  readonly memberships?: readonly Membership[];
  readonly authorizations?: readonly RequestedAuthorization[];
  readonly readyRoles?: readonly RequestedReadyRole[];
  /** Any text. The first start with each new one also creates the entries that were deleted. */
  readonly restoreToken?: string | undefined;
}

export interface IdentityDataSettings {
  readonly initialData?: InitialIdentityData | undefined;
  /** A regular expression that the whole of every new id must match, instead of the default one. */
  readonly idPattern?: string | undefined;
  /** Whether the first administrator may be created from another machine. */
  readonly allowsRemoteSetup?: boolean | undefined;
  /** The minimum length of every new password. By default, only the pages and a change of one's own password demand one. */
  readonly minPasswordLength?: number | undefined;
  /** How long the directory of people keeps somebody after a sign-in at a provider; 180 days by default. */
  readonly peopleRetentionMs?: number | undefined;
  /** Whether notifications go to the address in a token even if the provider has not verified it. */
  readonly trustsUnverifiedEmail?: boolean | undefined;
  /** Whether every address in a token counts as verified, also for signing in and for mapping rules. */
  readonly ignoresEmailVerified?: boolean | undefined;
}
