/** The inputs for editing variable values. Each value has its own input and a selector for its type. */
import { type ComponentChildren, Fragment } from 'preact';
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks';
import { isMultiline } from '../dialogs/json-input.js';
import { HIDDEN } from '../format/json.js';
import { counted } from '../format/numbers.js';
import { MAX_SHOWN_FIELDS } from '../limits.js';
import { rowChecksOf } from './row-checks.js';
import {
  type Edit,
  editOf,
  type Entry,
  type Field,
  idOf,
  initialEntryOf,
  INPUT_TYPES,
  type StoredVariable,
  validationErrorOfEntry,
} from './value-edits.js';

/** The filter is shown if there are at least this many fields. */
const MANY = 12;

export interface Entries {
  readonly edits: readonly Edit[];
  /** The edits to send: those of the entries, the added ones, and the checks of their rows. */
  readonly request: readonly Edit[];
  readonly isValid: boolean;
  of(field: Field): Entry;
  set(entry: Entry): void;
  clear(): void;
}

/**
 * Manages the user's entries for these fields. An entry is ignored once its field is no longer among `fields`.
 * @param variables the variables that contain the fields, or at least those with lists
 * @param added the edits that add variables or fields
 */
export function useEntries(
  fields: readonly Field[],
  variables: readonly StoredVariable[] | undefined,
  added: readonly Edit[],
): Entries {
  const [entries, setEntries] = useState<ReadonlyMap<string, Entry>>(new Map());
  const typed = entries.size === 0 ? [] : fields.flatMap((field) => entries.get(idOf(field)) ?? []);
  const edits = typed.flatMap((entry) => editOf(entry) ?? []);
  const all = [...edits, ...added];
  // An entry outlasts a reload of the variables, so its row must also be as it was when the user began to type.
  const first = useRef(variables);
  if (entries.size === 0) first.current = variables;
  const checks = useMemo(
    () => rowChecksOf(all, [...new Set([first.current ?? [], variables ?? []].flat())]),
    [all.map(idOf).join(), first.current, variables],
  );
  return {
    edits,
    request: [...all, ...checks],
    isValid: typed.every((entry) => validationErrorOfEntry(entry) === undefined),
    of: (field) => entries.get(idOf(field)) ?? initialEntryOf(field),
    set: (entry) => setEntries((earlier) => new Map(earlier).set(idOf(entry.field), entry)),
    clear: () => setEntries(new Map()),
  };
}

interface ValueFieldsProps {
  readonly fields: readonly Field[];
  readonly entries: Entries;
  /** The field that is mentioned in the error message. It is listed first, and gets the focus. */
  readonly named?: Field | undefined;
  readonly headingOf?: (field: Field, previous: Field | undefined) => ComponentChildren;
}

export function ValueFields({ fields, entries, named, headingOf }: ValueFieldsProps) {
  const [filter, setFilter] = useState('');
  const wanted = filter.trim().toLowerCase();
  const ordered = named === undefined ? fields : [named, ...fields.filter((field) => field !== named)];
  const matching = ordered.filter(({ path, value }) =>
    `${path} ${value ?? ''}`.toLowerCase().includes(wanted),
  );
  const shown = matching.slice(0, MAX_SHOWN_FIELDS);
  return (
    <>
      {(fields.length >= MANY || filter !== '') && (
        <input
          class="field-filter"
          value={filter}
          placeholder="Filter"
          aria-label="Filter fields"
          onInput={({ currentTarget }) => setFilter(currentTarget.value)}
          // Enter submits the dialog from the other inputs, but must not do so from the filter.
          onKeyDown={(event) => event.key === 'Enter' && event.stopPropagation()}
        />
      )}
      {shown.map((field, index) => (
        <Fragment key={idOf(field)}>
          {headingOf?.(field, shown[index - 1])}
          <ValueField
            entry={entries.of(field)}
            isNamed={field === named}
            onChange={(entry) => entries.set(entry)}
          />
        </Fragment>
      ))}
      {matching.length > shown.length && (
        <p class="soft">Use the filter to find {counted(matching.length - shown.length, 'further field')}.</p>
      )}
      {fields.length > 0 && matching.length === 0 && <p class="soft">No field matches the filter.</p>}
    </>
  );
}

interface ValueFieldProps {
  readonly entry: Entry;
  readonly isNamed: boolean;
  readonly onChange: (entry: Entry) => void;
}

function ValueField({ entry, isNamed, onChange }: ValueFieldProps) {
  const { field, type, text } = entry;
  const id = useId();
  const row = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const control = isNamed ? row.current?.querySelector<HTMLElement>('input, textarea, select') : undefined;
    control?.focus();
    if (control instanceof HTMLInputElement) control.select();
  }, []);
  const validationError = validationErrorOfEntry(entry);
  const note = validationError ?? noteOf(entry, isNamed);
  const hasNoText = type === 'NULL' || type === 'REMOVED';
  const control = {
    id,
    value: hasNoText ? '' : text,
    disabled: hasNoText,
    'aria-invalid': validationError !== undefined,
    ...(note !== undefined && { 'aria-describedby': `${id}-note` }),
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) =>
      onChange({ ...entry, text: currentTarget.value }),
  };
  const placeholder = hasNoText ? '' : field.isMasked ? 'hidden' : field.value === 'null' ? 'null' : '';
  const typing = {
    ...control,
    placeholder,
    spellcheck: false,
    autocapitalize: 'none',
    autocomplete: 'off',
  } as const;
  return (
    <div ref={row} class={`field value-field${validationError === undefined ? '' : ' wrong'}`}>
      <label for={id}>
        <bdi>{field.path}</bdi>
      </label>
      {type === 'BOOLEAN' ? (
        <select {...control}>
          {text !== 'true' && text !== 'false' && <option value={text}>{placeholder}</option>}
          <option>true</option>
          <option>false</option>
        </select>
      ) : isMultiline(initialEntryOf(field).text) ? (
        <textarea {...typing} class="variable" rows={4} />
      ) : (
        <input {...typing} />
      )}
      <select
        aria-label="Type"
        aria-describedby={id}
        value={type ?? ''}
        onChange={({ currentTarget }) =>
          onChange({ ...entry, type: (currentTarget.value || undefined) as Entry['type'] })
        }
      >
        {initialEntryOf(field).type === undefined && <option value="">Type…</option>}
        {Object.entries(INPUT_TYPES).map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
      {note !== undefined && <em id={`${id}-note`}>{note}</em>}
    </div>
  );
}

function noteOf(entry: Entry, isNamed: boolean): string | undefined {
  const { value, isMasked } = entry.field;
  if (value === null) return 'The step reads this value, but it is missing.';
  if (editOf(entry) !== undefined)
    return value === HIDDEN ? 'was hidden' : isMultiline(value) ? 'changed' : `was ${value}`;
  const notes = [
    ...(isNamed ? ['The error names this field.'] : []),
    ...(isMasked ? [`Leave it empty to keep ${value === HIDDEN ? 'the hidden value' : value}.`] : []),
  ];
  return notes.length === 0 ? undefined : notes.join(' ');
}
