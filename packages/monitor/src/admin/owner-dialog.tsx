/** A dialog that gives a role, a membership or permissions. A username with which nobody has signed in has to be confirmed. */
import type { SecuritySettings } from '@grevy/api';
import {
  formatNameAndAddress,
  type Identity,
  type OwnerType,
  SECURITY_PATH,
  type UnknownUsername,
  unknownUsername,
} from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { go } from '../address.js';
import { ActionDialog, type ActionDialogProps } from '../dialogs/action-dialog.js';
import { get } from '../server/request.js';
import { AcceptedRisk } from './accepted-risk.js';
import { toIdentity } from './address.js';
import { searchPeople } from './identity-data.js';
import { isExternal } from './words.js';

interface OwnerDialogProps extends ActionDialogProps {
  readonly owner: Identity<OwnerType>;
  /** Replaces the owner with a suggested person. Without it, a suggestion opens that person's page. */
  readonly onChoose?: ((owner: Identity<OwnerType>) => void) | undefined;
}

interface Doubt extends UnknownUsername {
  readonly username: string;
  readonly isAccepted: boolean;
}

export function OwnerDialog(props: OwnerDialogProps) {
  const { owner, onChoose = openPageOf, isReady = true, send, children, ...dialog } = props;
  const [lastDoubt, setDoubt] = useState<Doubt>();
  const doubt = owner.type === 'USER' && owner.id === lastDoubt?.username ? lastDoubt : undefined;
  const sendUnlessUnknown = async () => {
    const unknown = doubt?.isAccepted === true ? undefined : await unknownUserOf(owner);
    if (unknown === undefined) return send();
    setDoubt({ ...unknown, username: owner.id, isAccepted: false });
    return undefined;
  };
  return (
    <ActionDialog {...dialog} isReady={isReady && doubt?.isAccepted !== false} send={sendUnlessUnknown}>
      {children}
      {doubt !== undefined && (
        <AcceptedRisk
          warning={doubt.warning}
          acceptance="This is the username of a program, or of somebody who has yet to sign in"
          isAccepted={doubt.isAccepted}
          onChange={(isAccepted) => setDoubt({ ...doubt, isAccepted })}
        >
          {doubt.suggested.map((person) => (
            <button
              key={person.username}
              type="button"
              class="link"
              onClick={() => onChoose({ type: 'USER', id: person.username })}
            >
              <span>
                Did you mean <bdi>{formatNameAndAddress(person) || person.username}</bdi>?
              </span>
            </button>
          ))}
        </AcceptedRisk>
      )}
    </ActionDialog>
  );
}

function openPageOf(owner: Identity): void {
  go(toIdentity(owner));
}

/** Checks only the users of a provider, because the server itself rejects an unknown user if it stores them. */
async function unknownUserOf({ type, id }: Identity): Promise<UnknownUsername | undefined> {
  if (type !== 'USER' || !isExternal(type, await get<SecuritySettings>(SECURITY_PATH))) return undefined;
  return unknownUsername(id, (await searchPeople({ search: id })).items);
}
