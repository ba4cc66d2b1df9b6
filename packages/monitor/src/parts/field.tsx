/** A field with its label. */

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly kind?: 'text' | 'lines' | 'current-password' | 'new-password' | 'datetime-local' | 'number';
  readonly hint?: string | undefined;
}

const ATTRIBUTES = {
  text: { autocapitalize: 'none' },
  'current-password': { type: 'password', autocomplete: 'current-password' },
  // Keeps the browser from filling in the password of whoever is signed in.
  'new-password': { type: 'password', autocomplete: 'new-password' },
  'datetime-local': { type: 'datetime-local' },
  // A text input is used, because an input of the type `number` silently drops invalid keystrokes.
  number: { inputmode: 'numeric' },
} as const;

export function Field({ label, value, onChange, kind = 'text', hint }: FieldProps) {
  return (
    <label class="field">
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
