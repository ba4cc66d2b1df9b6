/** The requests that grant and revoke permissions. An owner has at most one authorization for a resource (spec 32 §3). */
import type { OwnerType } from '@grevy/protocol';
import { isDefaultAuthorizationKey } from '@grevy/identity/default-identities';
import type { AuthorizationResult } from '../resources/identities.js';
import { type Identity, isSameIdentity } from './kinds.js';
import { isTaskProperty } from './permission-words.js';

export interface Grant {
  readonly owner: Identity<OwnerType>;
  readonly resourceType: string;
  /** What the permissions apply to: a resource ID, `*` for all resources of the type, or the name of a user task property. */
  readonly resource: string;
  readonly permissions: readonly string[];
}

export interface AuthorizationRequest {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body?: object;
}

export function grantOf(authorization: AuthorizationResult): Grant {
  const { ownerType, ownerId, resourceType, resourceId, resourcePropertyName, permissionTypes } =
    authorization;
  const resource = resourcePropertyName ?? resourceId ?? '';
  return { owner: { type: ownerType, id: ownerId }, resourceType, resource, permissions: permissionTypes };
}

export function isBuiltInAuthorization({ authorizationKey }: AuthorizationResult): boolean {
  return isDefaultAuthorizationKey(authorizationKey);
}

/** Finds the stored authorization that has the grant's owner and resource. Built-in authorizations are ignored. */
export function storedFor(
  grant: Grant,
  all: readonly AuthorizationResult[],
): AuthorizationResult | undefined {
  return all.find((each) => {
    const { owner, resourceType, resource } = grantOf(each);
    const isSameResource = resourceType === grant.resourceType && resource === grant.resource;
    return !isBuiltInAuthorization(each) && isSameResource && isSameIdentity(owner, grant.owner);
  });
}

/** Returns the request that adds a grant's permissions to the permissions that its owner already has on the resource. */
export function requestToGrant(grant: Grant, all: readonly AuthorizationResult[]): AuthorizationRequest {
  const stored = storedFor(grant, all);
  if (stored === undefined) return { method: 'POST', path: '/authorizations', body: bodyOf(grant) };
  return requestToReplace(stored, [...new Set([...stored.permissionTypes, ...grant.permissions])]);
}

/** Returns the request that replaces an authorization's permissions, or that deletes the authorization if the list is empty. */
export function requestToReplace(
  stored: AuthorizationResult,
  permissions: readonly string[],
): AuthorizationRequest {
  const path = `/authorizations/${stored.authorizationKey}`;
  if (permissions.length === 0) return { method: 'DELETE', path };
  return { method: 'PUT', path, body: bodyOf({ ...grantOf(stored), permissions }) };
}

function bodyOf({ owner, resourceType, resource, permissions }: Grant): object {
  return {
    ownerType: owner.type,
    ownerId: owner.id,
    resourceType,
    [isTaskProperty(resourceType, resource) ? 'resourcePropertyName' : 'resourceId']: resource,
    permissionTypes: permissions,
  };
}
