/** A field with its label. */

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly kind?: keyof typeof ATTRIBUTES | 'lines';
  readonly hint?: string | undefined;
  readonly validationError?: string | undefined;
}

const ATTRIBUTES = {
  text: { autocapitalize: 'none', spellcheck: false },
  'current-password': { type: 'password', autocomplete: 'current-password' },
  // Keeps the browser from filling in the password of whoever is signed in.
  'new-password': { type: 'password', autocomplete: 'new-password' },
  date: { type: 'date' },
  'datetime-local': { type: 'datetime-local' },
  // A text input is used, because an input of the type `number` silently drops invalid keystrokes.
  number: { inputmode: 'numeric' },
} as const;

export function Field({
  label,
  value,
  onChange,
  kind = 'text',
  validationError,
  hint = validationError,
}: FieldProps) {
  return (
    <label class={validationError === undefined ? 'field' : 'field wrong'}>
      <span>{label}</span>
      {kind === 'lines' ? (
        <textarea rows={3} value={value} onInput={({ currentTarget }) => onChange(currentTarget.value)} />
      ) : (
        <input
          {...ATTRIBUTES[kind]}
          value={value}
          onInput={({ currentTarget }) => onChange(currentTarget.value)}
        />
      )}
      {hint !== undefined && <em>{hint}</em>}
    </label>
  );
}
