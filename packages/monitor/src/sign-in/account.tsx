/** The account dialog, which shows the signed-in user's groups, roles and permissions. */
import type { SecuritySettings, SignedInUser } from '@grevy/api';
import {
  formatPermissions,
  formatResource,
  formatScopes,
  READY_ROLES,
  RESOURCE_WORDS,
  SECURITY_PATH,
} from '@grevy/api/identity';
import { OWN_ROOT } from '../address.js';
import { Dialog } from '../parts/dialog.js';
import { useNames } from '../people/names.js';
import { get } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';
import { WELCOME } from './pages.js';
import { ChangePasswordButton } from './password-dialog.js';
import { signOut } from './sign-out.js';

type Granted = NonNullable<SignedInUser['permissions']>;

/** The description of each role. A server that does not check fine-grained permissions decides access by these three roles. */
const MAY: Readonly<Record<SignedInUser['role'], string>> = {
  viewer: 'You have read-only access.',
  operator: 'You may start, repair and end instances.',
  admin: 'You may do everything, including deploying and deleting.',
};

export function Account({ user }: { user: SignedInUser }) {
  const { name, displayName, role, groups, permissions, repairedProcessIds } = user;
  const names = useNames();
  // If permissions are checked, sign-out leads to the welcome page, because the next user of this browser may not be allowed to
  // open this page.
  const afterSignOut = permissions === null ? OWN_ROOT : WELCOME;
  return (
    <Dialog
      title={displayName}
      subtitle={displayName === name ? undefined : name}
      foot={
        <>
          <ChangePasswordButton user={user} />
          <button type="button" onClick={() => void signOut(afterSignOut)}>
            Sign out
          </button>
        </>
      }
    >
      <div class="account">
        {groups.length > 0 && <p>Groups: {groups.map(names.group).join(', ')}</p>}
        {permissions === null ? <p>{MAY[role]}</p> : <Rights granted={permissions} />}
        {repairedProcessIds !== undefined && (
          <p>As support, you may also correct variables and retry failed steps.</p>
        )}
      </div>
    </Dialog>
  );
}

function Rights({ granted }: { granted: Granted }) {
  const security = useQuery(SECURITY_PATH, (signal) => get<SecuritySettings>(SECURITY_PATH, signal), never);
  if (hasEverything(granted)) return <p>{MAY.admin}</p>;
  const roles = security.value?.ownReadyRoles.filter(({ isComplete }) => isComplete) ?? [];
  return (
    <>
      {roles.length > 0 && <h3>Your roles</h3>}
      <dl>
        {roles.map(({ role, scopes, ownerType, ownerId }) => (
          <div key={`${role} ${ownerType} ${ownerId}`}>
            <dt>{role in READY_ROLES ? READY_ROLES[role].name : role}</dt>
            <dd>for {formatScopes(scopes)}</dd>
          </div>
        ))}
      </dl>
      <h3>What you may do</h3>
      <dl>
        {[...byResource(granted)].map(([resource, words]) => (
          <div key={resource}>
            <dt>{resource}</dt>
            <dd>{words}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function hasEverything(granted: Granted): boolean {
  const everywhere = granted.filter(({ resourceIds }) => resourceIds.includes('*'));
  const all = [...RESOURCE_WORDS.values()].flatMap(({ permissions }) => Object.keys(permissions));
  return everywhere.length === all.length;
}

/** Formats the granted permissions for display, as a map from a resource's description to its permissions. */
function byResource(granted: Granted): ReadonlyMap<string, string> {
  const rows = [...RESOURCE_WORDS.keys()].flatMap((type) => {
    const ofType = granted.filter(({ resourceType }) => resourceType === type);
    const resourcesOf = ({ resourceIds, properties }: Granted[number]) => [...resourceIds, ...properties];
    return [...new Set(ofType.flatMap(resourcesOf))].map((resource) => {
      const permissions = ofType.filter((each) => resourcesOf(each).includes(resource));
      const words = formatPermissions(
        type,
        permissions.map(({ permissionType }) => permissionType),
      );
      return [formatResource(type, resource), words] as const;
    });
  });
  return new Map(rows);
}
