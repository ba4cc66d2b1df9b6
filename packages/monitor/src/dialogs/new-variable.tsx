/** The fields for a variable that an instance does not have yet. */
import { useEffect, useRef } from 'preact/hooks';
import { validationErrorOfNewValue } from '../format/json.js';
import { TextField } from './variables-field.js';

export interface NewVariable {
  readonly name: string;
  /** JSON. */
  readonly value: string;
  readonly scopeKey: string;
}

/** A row in which nothing was typed adds nothing. */
export function isBlank({ name, value }: NewVariable): boolean {
  return name.trim() === '' && value.trim() === '';
}

/** @param all every variable of the dialog, this one included */
export function nameErrorOf(variable: NewVariable, all: readonly NewVariable[]): string | undefined {
  const name = variable.name.trim();
  if (name === '') return 'Enter a name.';
  const parent = all.find((each) => ['.', '['].some((mark) => name.startsWith(each.name + mark)));
  if (parent !== undefined) return `To change a field, edit the variable ${parent.name}.`;
  const namesakes = all.filter((each) => each.scopeKey === variable.scopeKey && each.name.trim() === name);
  return namesakes.length > 1 ? 'A variable with this name already exists.' : undefined;
}

interface NewVariableFieldsProps {
  readonly variable: NewVariable;
  readonly nameError: string | undefined;
  /** Names of scopes by their key. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly onChange: (variable: NewVariable) => void;
}

export function NewVariableFields({ variable, nameError, scopes, onChange }: NewVariableFieldsProps) {
  const fields = useRef<HTMLFieldSetElement>(null);
  useEffect(() => fields.current?.querySelector('input')?.focus(), []);
  return (
    <fieldset class="new-variable" ref={fields}>
      <legend>New variable</legend>
      <TextField
        name="Name"
        value={variable.name}
        validationError={isBlank(variable) ? undefined : nameError}
        onChange={(name) => onChange({ ...variable, name })}
      />
      <TextField
        name="Value"
        value={variable.value}
        validationError={variable.value === '' ? undefined : validationErrorOfNewValue(variable.value)}
        onChange={(value) => onChange({ ...variable, value })}
      />
      {scopes.size > 1 && (
        <label class="field">
          <span>Scope</span>
          <select
            value={variable.scopeKey}
            onChange={({ currentTarget }) => onChange({ ...variable, scopeKey: currentTarget.value })}
          >
            {[...scopes].map(([key, name], index) => (
              <option key={key} value={key}>
                {index === 0 ? 'Process instance' : `Local to ${name}`}
              </option>
            ))}
          </select>
        </label>
      )}
    </fieldset>
  );
}
