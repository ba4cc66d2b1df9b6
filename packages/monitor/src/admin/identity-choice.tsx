/** The fields in which a user, a client, a group, a role, a tenant or a mapping rule is chosen. */
import {
  type Identity,
  IDENTITY_KINDS,
  type IdentityItem,
  type IdentityType,
  idOf,
  searchPathOf,
} from '@grevy/api/identity';
import { containsWords } from '@grevy/api/search';
import { SelectField, type SelectFieldProps } from '../parts/select.js';
import { searchAll, useIdentityData, useSecurity } from './identity-data.js';
import { capitalized, isExternal } from './words.js';

const SUGGESTIONS = 50;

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
  const security = useSecurity().value;
  const path = security === undefined || isExternal(type, security) ? undefined : searchPathOf(type);
  const items = useIdentityData(path, (signal) => searchAll<IdentityItem>(path ?? '', signal)).value;
  const typed = id.trim();
  const hasWords = containsWords(typed);
  const suggested = (items ?? []).filter((item) => hasWords(Object.values(item).join(' ')));
  // The ID may exist although the person may not see it, so only the server can reject it.
  const isUnknown = typed !== '' && items?.some((item) => idOf(type, item) === typed) === false;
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
        {isUnknown && (
          <em>
            There is no {IDENTITY_KINDS[type].noun} ‘{typed}’ that you may see.
          </em>
        )}
      </label>
      <datalist id="suggested-ids">
        {suggested.slice(0, SUGGESTIONS).map((item) => (
          <option key={idOf(type, item)} value={idOf(type, item)}>
            {item['name']}
          </option>
        ))}
      </datalist>
    </>
  );
}

export function trimmed<Type extends IdentityType>({ type, id }: Identity<Type>): Identity<Type> {
  return { type, id: id.trim() };
}
