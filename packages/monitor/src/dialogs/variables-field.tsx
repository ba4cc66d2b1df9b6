/** The input fields that dialogs share: one for variables as JSON, and one for a line of text. */
import { validationErrorOfVariables } from '../format/json.js';
import { JsonText } from '../server/json-text.js';

interface VariablesFieldProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly rows?: number;
}

/** A text area in which the user enters the variables of a command as a JSON object. */
export function VariablesField({ text, onChange, rows = 4 }: VariablesFieldProps) {
  const validationError = validationErrorOfVariables(text);
  return (
    <label class={`field${validationError === undefined ? '' : ' wrong'}`}>
      <span>Variables</span>
      <textarea
        rows={rows}
        spellcheck={false}
        value={text}
        aria-invalid={validationError !== undefined}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
      {validationError !== undefined && <em>{validationError}</em>}
    </label>
  );
}

export function TextField({
  name,
  value,
  onChange,
  validationError,
}: {
  name: string;
  value: string;
  onChange: (value: string) => void;
  validationError?: string | undefined;
}) {
  return (
    <label class={`field${validationError === undefined ? '' : ' wrong'}`}>
      <span>{name}</span>
      <input
        value={value}
        spellcheck={false}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
      {validationError !== undefined && <em>{validationError}</em>}
    </label>
  );
}

/** Returns the variables that were typed into the field. An empty field means no variables. */
export function variablesOf(text: string): JsonText {
  return new JsonText(text.trim() === '' ? '{}' : text);
}
