/** The addresses of the admin page: `/admin/groups`, `/admin/groups/ID`, `/admin/ready-roles` and `/admin/authorizations`. */
import { type Identity, IDENTITY_KINDS, type IdentityType } from '@grevy/api/identity';
import { BASE_PATH } from '../base-path.js';

export const ADMIN = `${BASE_PATH}/admin`;
export const AUTHORIZATIONS = 'authorizations';
export const READY_ROLES_SCREEN = 'ready-roles';

export const toList = (type: IdentityType) => `${ADMIN}/${IDENTITY_KINDS[type].plural}`;
export const toIdentity = ({ type, id }: Identity) => `${toList(type)}/${encodeURIComponent(id)}`;
