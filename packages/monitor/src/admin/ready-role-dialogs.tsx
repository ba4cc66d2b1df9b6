/**
 * The dialogs that grant a ready role (a predefined set of authorizations), and that revoke it entirely or for some processes.
 */
import type { HeldReadyRole } from '@grevy/api';
import {
  ALL_SCOPE,
  bodyOfReadyRole,
  formatIdentity,
  formatScopes,
  type Identity,
  OWNER_TYPES,
  ownerOfRole,
  type OwnerType,
  READY_ROLE_IDS,
  READY_ROLES,
  READY_ROLES_PATH,
  type ReadyRoleId,
  REVOCATION_PATH,
  type RoleScope,
  takesScope,
} from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Checkbox } from '../parts/checkbox.js';
import type { Needs } from '../sign-in/permissions.js';
import { Choice, IdentityChoice, trimmed } from './identity-choice.js';
import { change } from './identity-data.js';
import { IdChecklist } from './known-ids.js';
import { OwnerDialog } from './owner-dialog.js';
import { capitalized } from './words.js';

export const GRANTS: Needs = [['AUTHORIZATION', 'CREATE', '*']];
export const REVOKES: Needs = [['AUTHORIZATION', 'DELETE', '*']];

const CHECKLISTS = [
  {
    kind: 'process',
    resourceType: 'PROCESS_DEFINITION',
    legend: 'Processes',
    placeholder: 'Find or add a process ID',
  },
  {
    kind: 'decision',
    resourceType: 'DECISION_DEFINITION',
    legend: 'Decisions that they may see',
    placeholder: 'Find or add a decision ID',
  },
  {
    kind: 'message',
    resourceType: 'MESSAGE',
    legend: 'Messages that they may publish',
    placeholder: 'Add a message name',
  },
] as const;

/** The dialog that grants a ready role. The user chooses the owner or the role if it is not given. */
export function GrantRoleDialog(given: { owner?: Identity<OwnerType>; role?: ReadyRoleId }) {
  const [typedOwner, setOwner] = useState<Identity<OwnerType>>({ type: 'GROUP', id: '' });
  const [role, setRole] = useState(given.role ?? 'requester');
  const [extent, setExtent] = useState<'chosen' | 'all'>('chosen');
  const [chosen, setChosen] = useState<readonly RoleScope[]>([]);
  const owner = given.owner ?? trimmed(typedOwner);
  const isForAll = extent === 'all' || !takesScope(role, 'process');
  const scopes = isForAll ? [ALL_SCOPE] : chosen.filter(({ kind }) => takesScope(role, kind));
  const send = async () => {
    await change('POST', READY_ROLES_PATH, bodyOfReadyRole(role, owner, scopes));
    return { text: `Granted the ready role ${role} to the ${formatIdentity(owner)}.` };
  };
  return (
    <OwnerDialog
      owner={owner}
      onChoose={given.owner === undefined ? setOwner : undefined}
      title={
        given.role === undefined
          ? `Grant a ready role to the ${formatIdentity(owner)}`
          : `Grant the ready role ${role}`
      }
      action="Grant"
      isReady={owner.id !== '' && scopes.length > 0}
      send={send}
    >
      {given.role === undefined && (
        <Choice
          label="Ready role"
          options={READY_ROLE_IDS.map((id) => [id, READY_ROLES[id].name])}
          value={role}
          onChange={setRole}
        />
      )}
      <p class="summary" aria-live="polite">
        {READY_ROLES[role].summary}
      </p>
      {given.owner === undefined && (
        <IdentityChoice label="To a" types={OWNER_TYPES} value={typedOwner} onChange={setOwner} />
      )}
      {takesScope(role, 'process') && (
        <Choice
          label="For"
          options={[
            ['chosen', 'chosen processes'],
            ['all', 'all processes'],
          ]}
          value={extent}
          onChange={setExtent}
        />
      )}
      {CHECKLISTS.filter(({ kind }) => !isForAll && takesScope(role, kind)).map(({ kind, ...checklist }) => (
        <IdChecklist
          key={kind}
          {...checklist}
          chosen={chosen.filter((scope) => scope.kind === kind).map(({ id }) => id)}
          onChange={(ids) =>
            setChosen([...chosen.filter((scope) => scope.kind !== kind), ...ids.map((id) => ({ kind, id }))])
          }
        />
      ))}
    </OwnerDialog>
  );
}

export function RevokeRoleDialog({ held }: { held: HeldReadyRole }) {
  const { role, scopes } = held;
  const owner = ownerOfRole(held);
  const [ticked, setTicked] = useState(scopes);
  // The decisions and messages of a role end with its last process.
  const processes = scopes.filter(({ kind }) => kind === 'process');
  const isWhole = processes.length > 0 && processes.every((scope) => ticked.includes(scope));
  const revoked = isWhole ? scopes : ticked;
  // A role for all processes can only be revoked as a whole.
  const isForAll = scopes.some(({ kind }) => kind === 'all');
  const hasChoice = scopes.length > 1 && !isForAll;
  const send = async () => {
    const body = bodyOfReadyRole(role, owner, isForAll ? [ALL_SCOPE] : revoked);
    await change('POST', REVOCATION_PATH, { ...body, confirmedScopes: revoked });
    return {
      text: `Revoked the ready role ${role} for ${formatScopes(revoked)} from the ${formatIdentity(owner)}.`,
    };
  };
  return (
    <ActionDialog
      title={`Revoke the ready role ${role}`}
      subtitle={`From the ${formatIdentity(owner)}${hasChoice ? '' : `, for ${formatScopes(scopes)}`}`}
      action="Revoke"
      isDangerous
      isReady={revoked.length > 0}
      send={send}
    >
      <p>This removes the permissions of the role, except those that another of their ready roles needs.</p>
      {hasChoice && (
        <fieldset class="permissions">
          <legend>Revoke it for</legend>
          {scopes.map((scope) => (
            <Checkbox
              key={`${scope.kind} ${scope.id}`}
              isChecked={revoked.includes(scope)}
              isDisabled={isWhole && scope.kind !== 'process'}
              onChange={(isChecked) =>
                setTicked(isChecked ? [...ticked, scope] : ticked.filter((each) => each !== scope))
              }
            >
              {capitalized(formatScopes([scope]))}
            </Checkbox>
          ))}
          {isWhole && processes.length < scopes.length && (
            <p class="soft">Decisions and messages are revoked together with the last process.</p>
          )}
        </fieldset>
      )}
    </ActionDialog>
  );
}
