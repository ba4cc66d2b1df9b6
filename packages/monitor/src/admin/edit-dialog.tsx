/** Creates or changes a user, a group, a role, a tenant or a mapping rule. */
import type { SecuritySettings } from '@grevy/api';
import {
  fieldsOf,
  formatIdentity,
  IDENTITY_KINDS,
  type IdentityItem,
  idOf,
  mayEndAdminRole,
  OWN_RULE_WARNING,
  pathOf,
  type StoredType,
} from '@grevy/api/identity';
import { useState } from 'preact/hooks';
import { go } from '../address.js';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Checkbox } from '../parts/checkbox.js';
import { Field } from '../parts/field.js';
import { usePasswordProblem } from '../sign-in/pages.js';
import type { Needs } from '../sign-in/permissions.js';
import { AcceptedRisk } from './accepted-risk.js';
import { toIdentity } from './address.js';
import { change } from './identity-data.js';

interface EditDialogProps {
  readonly type: StoredType;
  readonly item?: IdentityItem;
  readonly security: SecuritySettings;
}

/** The dialog that edits `item`, or creates a new entity if `item` is undefined. */
export function EditDialog({ type, item, security }: EditDialogProps) {
  const { noun, plural, id: idField, fields } = IDENTITY_KINDS[type];
  const [values, setValues] = useState<IdentityItem>(item ?? {});
  const [password, setPassword] = useState('');
  const [repeated, setRepeated] = useState('');
  const [isSame, setSame] = useState(false);
  const [isRiskAccepted, setRiskAccepted] = useState(false);
  const isNew = item === undefined;
  const isUser = type === 'USER';
  const identity = { type, id: idOf(type, values).trim() };
  const isBlank = (name: string) => (values[name] ?? '').trim() === '';
  const passwordProblem = usePasswordProblem(password);
  const setsPassword = isUser && (isNew || password !== '');
  const mayLockOut = !isNew && mayEndAdminRole(security.ownMemberships, identity, item, values);
  const isReady =
    (!mayLockOut || isRiskAccepted) &&
    identity.id !== '' &&
    fields.every(({ name, isRequired }) => isRequired !== true || !isBlank(name)) &&
    password === repeated &&
    (!setsPassword || passwordProblem === undefined);
  const needs: Needs = [[type, isNew ? 'CREATE' : 'UPDATE', identity.id === '' ? undefined : identity.id]];
  const save = async () => {
    const body = { ...fieldsOf(identity, values), ...(isUser && { password }) };
    if (isNew) {
      await change('POST', `/${plural}`, {
        ...body,
        [idField.name]: identity.id,
        ...(isSame && { [isUser ? 'isSamePerson' : 'isSameTenant']: true }),
      });
      go(toIdentity(identity));
    } else {
      const expected = Object.fromEntries(fields.map(({ name }) => [name, item[name] ?? '']));
      const clearedFields = Object.keys(expected).filter((name) => isBlank(name) && expected[name] !== '');
      await change('PUT', pathOf(identity), { ...body, expected, ...(isUser && { clearedFields }) });
    }
    return { text: `${isNew ? 'Created' : 'Updated'} the ${formatIdentity(identity)}.` };
  };
  return (
    <ActionDialog
      title={isNew ? `New ${noun}` : `Edit the ${formatIdentity(identity)}`}
      action={isNew ? 'Create' : 'Save'}
      isReady={isReady}
      needs={needs}
      send={save}
    >
      {(isNew ? [idField, ...fields] : fields).map(({ name, label }) => (
        <Field
          key={name}
          label={label}
          value={values[name] ?? ''}
          onChange={(value) => setValues((others) => ({ ...others, [name]: value }))}
        />
      ))}
      {isUser && (
        <>
          <Field
            label={isNew ? 'Password' : 'New password'}
            kind="new-password"
            hint={
              setsPassword
                ? passwordProblem
                : 'Leave it blank to keep the password. A new one ends the user’s sessions.'
            }
            value={password}
            onChange={setPassword}
          />
          <Field
            label="Repeat the password"
            kind="new-password"
            hint={repeated === '' || repeated === password ? undefined : 'The two passwords differ.'}
            value={repeated}
            onChange={setRepeated}
          />
        </>
      )}
      {isNew && (isUser || type === 'TENANT') && (
        <Checkbox isChecked={isSame} onChange={setSame}>
          {isUser
            ? 'The same person as a deleted user, who gets their tasks and requests back'
            : 'The same tenant as a deleted one, which gets its processes and instances back'}
        </Checkbox>
      )}
      {mayLockOut && (
        <AcceptedRisk
          warning={`${OWN_RULE_WARNING}.`}
          acceptance="I accept that I may lose the role"
          isAccepted={isRiskAccepted}
          onChange={setRiskAccepted}
        />
      )}
    </ActionDialog>
  );
}
