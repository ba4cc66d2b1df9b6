/** The field in which a dialog takes variables as JSON. */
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

/** Returns the variables that were typed into the field. An empty field means no variables. */
export function variablesOf(text: string): JsonText {
  return new JsonText(text.trim() === '' ? '{}' : text);
}
