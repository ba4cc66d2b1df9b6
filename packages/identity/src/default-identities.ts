/** The roles and the tenant that every cluster has (spec 32 §3.3). They are not stored, and cannot be changed or deleted. */
import type { ContainerType } from '@grevy/protocol';
import { DEFAULT_TENANT_ID } from '@grevy/protocol/enums';

export const DEFAULT_ROLE_IDS = [
  'admin',
  'readonly-admin',
  'connectors',
  'rpa',
  'app-integrations',
  'task-worker',
] as const;
export type DefaultRoleId = (typeof DEFAULT_ROLE_IDS)[number];

export const ADMIN_ROLE_ID: DefaultRoleId = 'admin';

/** The partition that stores the identity data. */
export const IDENTITY_PARTITION_ID = 1;

export function isDefaultContainer(containerType: ContainerType, id: string): boolean {
  if (containerType === 'TENANT') return id === DEFAULT_TENANT_ID;
  return containerType === 'ROLE' && DEFAULT_ROLE_IDS.some((roleId) => roleId === id);
}

/** The lowest key that any partition generates. */
const FIRST_STORED_KEY = 2 ** 51;

/** Returns whether the key belongs to an authorization of a default role. These are numbered from 1, below all generated keys. */
export function isDefaultAuthorizationKey(authorizationKey: string): boolean {
  return Number(authorizationKey) < FIRST_STORED_KEY;
}

/** The pattern that new IDs must match unless a setting names another. */
export const DEFAULT_ID_PATTERN = '^[a-zA-Z0-9_@.+-]+$';
