/**
 * The confirmation dialogs for deleting an identity and for removing a member. They warn users who would lose their own `admin`
 * role.
 */
import type { SecuritySettings } from '@grevy/api';
import {
  endsAdminRole,
  formatIdentity,
  type Identity,
  OWN_ADMIN_WARNING,
  pathOf,
  type Removal,
} from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { go } from '../address.js';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Checkbox } from '../parts/checkbox.js';
import type { Notice } from '../parts/stage.js';
import { toList } from './address.js';
import { change } from './identity-data.js';

export function DeleteDialog({ identity, security }: { identity: Identity; security: SecuritySettings }) {
  const remove = async () => {
    await change('DELETE', pathOf(identity));
    go(toList(identity.type));
    return { text: `Deleted the ${formatIdentity(identity)}.` };
  };
  const effect =
    identity.type === 'TENANT'
      ? 'Its members lose access to it. Its processes and instances stay.'
      : 'Its memberships and authorizations are deleted with it.';
  return (
    <RemovalDialog
      title={`Delete the ${formatIdentity(identity)}`}
      text={`${effect} This cannot be undone.`}
      action="Delete"
      removal={{ removed: identity }}
      security={security}
      send={remove}
    />
  );
}

export function RemoveMemberDialog({
  container,
  member,
  security,
}: {
  container: Identity;
  member: Identity;
  security: SecuritySettings;
}) {
  const remove = async () => {
    await change('DELETE', pathOf(container, member));
    return { text: `Removed the ${formatIdentity(member)} from the ${formatIdentity(container)}.` };
  };
  return (
    <RemovalDialog
      title="Remove a member"
      text={`The ${formatIdentity(member)} loses what the ${formatIdentity(container)} gives.`}
      action="Remove"
      removal={{ removed: member, from: container }}
      security={security}
      send={remove}
    />
  );
}

interface RemovalDialogProps {
  readonly title: string;
  readonly text: string;
  readonly action: string;
  readonly removal: Removal;
  readonly security: SecuritySettings;
  readonly send: () => Promise<Notice>;
}

function RemovalDialog({ title, text, action, removal, security, send }: RemovalDialogProps) {
  const [isAccepted, setAccepted] = useState(false);
  const isOwnLoss = endsAdminRole(security.ownMemberships, removal);
  return (
    <ActionDialog title={title} action={action} isDangerous isReady={!isOwnLoss || isAccepted} send={send}>
      <p>{text}</p>
      {isOwnLoss && (
        <div class="error-box own-loss">
          <p class="message" role="alert">
            {OWN_ADMIN_WARNING}.
          </p>
          <Checkbox isChecked={isAccepted} onChange={setAccepted}>
            I want to give up the role
          </Checkbox>
        </div>
      )}
    </ActionDialog>
  );
}
