/** The dialogs that grant permissions, and that change or revoke the permissions of an existing authorization. */
import type { AuthorizationResult, OwnerAccess } from '@grevy/api';
import {
  accessPathOf,
  formatIdentity,
  formatResource,
  grantOf,
  type Identity,
  OWNER_TYPES,
  type OwnerType,
  requestToGrant,
  requestToReplace,
  RESOURCE_WORDS,
  storedFor,
  wellKnownResources,
} from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Checkbox } from '../parts/checkbox.js';
import { get } from '../server/request.js';
import { Choice, IdentityChoice, trimmed } from './identity-choice.js';
import { change } from './identity-data.js';
import { IdField } from './known-ids.js';
import { OwnerDialog } from './owner-dialog.js';
import { capitalized } from './words.js';

const ALL = '*';
/** The value of the option for a single resource. Choosing it shows a field for the resource's ID. */
const ONE = '';

/** The dialog that grants permissions to an owner. If no owner is given, the user chooses one in the dialog. */
export function GrantDialog({ owner: given }: { owner?: Identity<OwnerType> }) {
  const [owner, setOwner] = useState<Identity<OwnerType>>(given ?? { type: 'GROUP', id: '' });
  const [resourceType, setResourceType] = useState('PROCESS_DEFINITION');
  const [scope, setScope] = useState(ONE);
  const [id, setId] = useState('');
  const [permissions, setPermissions] = useState<readonly string[]>([]);
  const chooseType = (type: string) => {
    const names = Object.keys(RESOURCE_WORDS.get(type)?.permissions ?? {});
    setResourceType(type);
    setScope(scopesOf(type)[0]?.[0] ?? ALL);
    setId('');
    setPermissions(names.length === 1 ? names : []);
  };
  const grant = {
    owner: given ?? trimmed(owner),
    resourceType,
    resource: scope === ONE ? id.trim() : scope,
    permissions,
  };
  const send = async () => {
    const { authorizations } = await get<OwnerAccess>(accessPathOf(grant.owner));
    const { method, path, body } = requestToGrant(grant, authorizations);
    await change(method, path + conditionOf(storedFor(grant, authorizations)), body);
    return { text: `Granted the permissions to the ${formatIdentity(grant.owner)}.` };
  };
  const isReady = grant.owner.id !== '' && grant.resource !== '' && permissions.length > 0;
  return (
    <OwnerDialog
      owner={grant.owner}
      onChoose={given === undefined ? setOwner : undefined}
      title={given === undefined ? 'Grant permissions' : `Grant permissions to the ${formatIdentity(given)}`}
      action="Grant"
      isReady={isReady}
      send={send}
    >
      {given === undefined && (
        <IdentityChoice label="To a" types={OWNER_TYPES} value={owner} onChange={setOwner} />
      )}
      <Choice
        label="Kind of resource"
        options={[...RESOURCE_WORDS].map(([type, { plural }]) => [type, plural])}
        value={resourceType}
        onChange={chooseType}
      />
      <Choice label="Which" options={scopesOf(resourceType)} value={scope} onChange={setScope} />
      {scope === ONE && (
        <IdField
          resourceType={resourceType}
          label={RESOURCE_WORDS.get(resourceType)?.idLabel ?? ''}
          value={id}
          onChange={setId}
        />
      )}
      <Permissions resourceType={resourceType} chosen={permissions} onChange={setPermissions} />
    </OwnerDialog>
  );
}

export function ChangeGrantDialog({ authorization }: { authorization: AuthorizationResult }) {
  const { owner, resourceType, resource, permissions: before } = grantOf(authorization);
  const [permissions, setPermissions] = useState(before);
  const isRevoked = permissions.length === 0;
  const send = async () => {
    const { method, path, body } = requestToReplace(authorization, permissions);
    await change(method, path + conditionOf(authorization), body);
    return { text: `${isRevoked ? 'Revoked' : 'Changed'} the permissions of the ${formatIdentity(owner)}.` };
  };
  return (
    <ActionDialog
      title={capitalized(formatIdentity(owner))}
      subtitle={`On ${formatResource(resourceType, resource)}`}
      action={isRevoked ? 'Revoke all' : 'Save'}
      isDangerous={isRevoked}
      needs={[['AUTHORIZATION', isRevoked ? 'DELETE' : 'UPDATE', '*']]}
      send={send}
    >
      <Permissions resourceType={resourceType} chosen={permissions} onChange={setPermissions} />
    </ActionDialog>
  );
}

/** Returns the query with which a request replaces an authorization only as it was read. */
function conditionOf(read: AuthorizationResult | undefined): string {
  return read === undefined ? '' : `?expectedPermissionTypes=${read.permissionTypes.join(',')}`;
}

/** Returns the options for which resources of a type a grant covers, from the narrowest to all resources. */
function scopesOf(resourceType: string): readonly (readonly [string, string])[] {
  const words = RESOURCE_WORDS.get(resourceType);
  return [
    ...(wellKnownResources(resourceType) ?? []),
    ...(words?.idLabel === undefined ? [] : [[ONE, `one ${words.singular}`] as const]),
    [ALL, formatResource(resourceType, ALL)],
  ];
}

interface PermissionsProps {
  readonly resourceType: string;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: readonly string[]) => void;
}

function Permissions({ resourceType, chosen, onChange }: PermissionsProps) {
  const all = RESOURCE_WORDS.get(resourceType)?.permissions ?? {};
  return (
    <fieldset class="permissions">
      <legend>May</legend>
      {Object.entries(all).map(([name, words]) => (
        <Checkbox
          key={name}
          title={name}
          isChecked={chosen.includes(name)}
          onChange={(isChecked) =>
            onChange(isChecked ? [...chosen, name] : chosen.filter((each) => each !== name))
          }
        >
          {capitalized(words)}
        </Checkbox>
      ))}
      <button
        type="button"
        class="link"
        onClick={() => onChange(chosen.length === 0 ? Object.keys(all) : [])}
      >
        {chosen.length === 0 ? 'Select all' : 'Select none'}
      </button>
    </fieldset>
  );
}
