/** The dialog in which users change their own password. They stay signed in afterwards. */
import type { SignedInUser } from '@grevy/api';
import { PASSWORD_PATH } from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Field } from '../parts/field.js';
import { openDialog } from '../parts/stage.js';
import { Rejection, send } from '../server/request.js';
import { texts } from '../texts/texts.js';
import { usePasswordProblem } from './pages.js';
import { whileSessionIsReplaced } from './signed-in.js';

/** The "Change password" button of the account dialog. It is hidden if an identity provider manages the passwords. */
export function ChangePasswordButton({ user }: { user: SignedInUser | null | undefined }) {
  if (user?.canChangePassword !== true) return null;
  return (
    <button type="button" onClick={() => openDialog(<PasswordDialog username={user.name} />)}>
      {texts.signIn.newPassword.title}…
    </button>
  );
}

function PasswordDialog({ username }: { username: string }) {
  const words = texts.signIn.newPassword;
  const [currentPassword, setCurrentPassword] = useState('');
  const [newPassword, setNewPassword] = useState('');
  const [repeated, setRepeated] = useState('');
  const change = async () => {
    await whileSessionIsReplaced(send('PUT', PASSWORD_PATH, { currentPassword, newPassword })).catch(
      (error: unknown) => {
        throw new Error(formatFailure(error), { cause: error });
      },
    );
    return { text: words.done };
  };
  const problem = usePasswordProblem(newPassword);
  const isReady =
    problem === undefined && currentPassword !== '' && newPassword.trim() !== '' && newPassword === repeated;
  const differs = !newPassword.startsWith(repeated);
  return (
    <ActionDialog
      title={words.title}
      effect={words.effect}
      action={words.title}
      isReady={isReady}
      send={change}
    >
      <Field
        label={words.current}
        kind="current-password"
        value={currentPassword}
        onChange={setCurrentPassword}
      />
      <Field
        label={words.next}
        kind="new-password"
        hint={problem}
        value={newPassword}
        onChange={setNewPassword}
      />
      <Field
        label={words.repeat}
        kind="new-password"
        hint={differs ? words.differ : undefined}
        value={repeated}
        onChange={setRepeated}
      />
      {/* This hidden username tells a password manager which of its entries to update. */}
      <input hidden readOnly autocomplete="username" value={username} />
    </ActionDialog>
  );
}

function formatFailure(error: unknown): string {
  const { newPassword, problems } = texts.signIn;
  const status = error instanceof Rejection ? error.status : undefined;
  if (status === 403) return newPassword.wrong;
  if (status === 429) return problems.tooManyAttempts;
  return status === 400 ? newPassword.tooLong : newPassword.failed;
}
