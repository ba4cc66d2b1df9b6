/** The settings of the stored identity data (spec 32 §1). */
import type { ChosenScopes, Container, MappingRule, Membership } from '@grevy/identity';
import type { OwnerType } from '@grevy/protocol';

export interface InitialUser {
  readonly username: string;
  readonly password: string;
  readonly name?: string | undefined;
  readonly email?: string | undefined;
}

/** An authorization as given in a request or the settings. It applies to either a resource id or a property of user tasks. */
export interface RequestedAuthorization {
  readonly ownerType: OwnerType;
  readonly ownerId: string;
  readonly resourceType: string;
  readonly resourceId?: string | undefined;
  readonly resourcePropertyName?: string | undefined;
  readonly permissionTypes: readonly string[];
}

/**
 * A grant of a ready role as given in a request or the settings. It applies to all processes, or to chosen processes, decisions
 * and messages.
 */
export interface RequestedReadyRole extends ChosenScopes {
  readonly role: string;
  readonly ownerType: OwnerType;
  readonly ownerId: string;
}

/**
 * The identity data that the server creates at startup. Only new entries are created: existing ones are not changed, and deleted
 * ones stay deleted.
 */
export interface InitialIdentityData {
  readonly users?: readonly InitialUser[];
  readonly groups?: readonly Container[];
  readonly roles?: readonly Container[];
  readonly tenants?: readonly Container[];
  readonly mappingRules?: readonly MappingRule[];
  readonly memberships?: readonly Membership[];
  readonly authorizations?: readonly RequestedAuthorization[];
  readonly readyRoles?: readonly RequestedReadyRole[];
  /**
   * An arbitrary string. At the first startup after it changes, the server also recreates the initial entries that were deleted.
   */
  readonly restoreToken?: string | undefined;
}

export interface IdentityDataSettings {
  readonly initialData?: InitialIdentityData | undefined;
  /** A regular expression that the whole of every new id must match, instead of the default one. */
  readonly idPattern?: string | undefined;
  /** Whether the first administrator may be created from another machine. */
  readonly allowsRemoteSetup?: boolean | undefined;
  /**
   * The minimum length of every new password. By default, only the web pages and a change of one's own password enforce a
   * minimum.
   */
  readonly minPasswordLength?: number | undefined;
  /** How long a person stays in the directory of people after their last sign-in at an identity provider; 180 days by default. */
  readonly peopleRetentionMs?: number | undefined;
  /** Whether notifications go to the address in a token even if the provider has not verified it. */
  readonly trustsUnverifiedEmail?: boolean | undefined;
  /** Whether every e-mail address in a token counts as verified, even for signing in and for mapping rules. */
  readonly ignoresEmailVerified?: boolean | undefined;
}
