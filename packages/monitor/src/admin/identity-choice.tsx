/** The fields in which a user, a client, a group, a role, a tenant or a mapping rule is chosen. */
import { type Identity, IDENTITY_KINDS, type IdentityType } from '@grevy/api/identity';
import { SelectField, type SelectFieldProps } from '../parts/select.js';
import { useOfferedIdentities } from './offered-identities.js';
import { capitalized } from './words.js';

/** A select field that capitalizes its option labels. The labels are defined in lower case, because sentences use them too. */
export function Choice<Value extends string>({ options, ...field }: SelectFieldProps<Value>) {
  return <SelectField {...field} options={options.map(([value, text]) => [value, capitalized(text)])} />;
}

interface IdentityChoiceProps<Type extends IdentityType> {
  readonly label: string;
  readonly types: readonly Type[];
  readonly value: Identity<Type>;
  readonly onChange: (value: Identity<Type>) => void;
}

export function IdentityChoice<Type extends IdentityType>({
  label,
  types,
  value,
  onChange,
}: IdentityChoiceProps<Type>) {
  const { type, id } = value;
  const typed = id.trim();
  const { offered, exact } = useOfferedIdentities(type, typed);
  // The ID may exist although the person may not see it, so only the server can reject it.
  const isUnknown = typed !== '' && exact === null;
  return (
    <>
      <Choice
        label={label}
        options={types.map((each) => [each, IDENTITY_KINDS[each].noun])}
        value={type}
        onChange={(chosen) => onChange({ type: chosen, id: '' })}
      />
      <label class="field">
        <span>{IDENTITY_KINDS[type].id.label}</span>
        <input
          data-first
          list="suggested-ids"
          autocapitalize="none"
          autocomplete="off"
          value={id}
          onInput={({ currentTarget }) => onChange({ type, id: currentTarget.value })}
        />
        {exact && exact.label !== exact.id && (
          <em>
            <bdi>{exact.label}</bdi>
          </em>
        )}
        {isUnknown && (
          <em>
            There is no {IDENTITY_KINDS[type].noun} ‘{typed}’ that you may see.
          </em>
        )}
      </label>
      <datalist id="suggested-ids">
        {offered.map((each) => (
          <option key={each.id} value={each.id}>
            {each.label}
          </option>
        ))}
      </datalist>
    </>
  );
}

export function trimmed<Type extends IdentityType>({ type, id }: Identity<Type>): Identity<Type> {
  return { type, id: id.trim() };
}
