/** The inputs with which the user adds a new variable, or a new property of a variable, in an editing dialog. */
import { parseVariablePath } from '@grevy/protocol/variable-path';
import { useEffect, useRef, useState } from 'preact/hooks';
import { compactJson, validationErrorOfNewValue } from '../format/json.js';
import { Field as TextField } from '../parts/field.js';
import { SelectField } from '../parts/select.js';
import { JsonText } from '../server/json-text.js';
import { type Edit, type Field, idOf } from './value-edits.js';

interface NewVariable {
  readonly path: string;
  /** The value as JSON text. */
  readonly value: string;
  readonly scopeKey: string;
}

interface NewVariables {
  readonly edits: readonly Edit[];
  readonly isValid: boolean;
  readonly rows: readonly { readonly variable: NewVariable; readonly nameError: string | undefined }[];
  add(): void;
  replace(index: number, variable: NewVariable): void;
}

/**
 * Manages and validates the rows of new variables.
 * @param fields the variables and properties that already exist, whose names are rejected
 */
export function useNewVariables(
  scopeKey: string,
  fields: readonly Pick<Field, 'scopeKey' | 'path'>[],
  startsWithOne: boolean,
): NewVariables {
  const blank = { path: '', value: '', scopeKey };
  const [variables, setVariables] = useState<readonly NewVariable[]>(startsWithOne ? [blank] : []);
  const trimmed = (variable: NewVariable) => ({ ...variable, path: variable.path.trim() });
  const added = variables.filter((each) => !isBlank(each)).map(trimmed);
  const nameErrorOf = (variable: NewVariable): string | undefined => {
    if (variable.path === '') return 'Enter a name.';
    const parsed = parseVariablePath(variable.path);
    if (!parsed.ok) return `${parsed.message}.`;
    const id = idOf(variable);
    const namesakes = [...fields, ...added]
      .map(idOf)
      .filter((other) => other === id || ['.', '['].some((mark) => other.startsWith(id + mark)));
    return namesakes.length > 1 ? 'A variable with this name already exists.' : undefined;
  };
  const isValid = added.every(
    (each) => (nameErrorOf(each) ?? validationErrorOfNewValue(each.value)) === undefined,
  );
  return {
    edits: isValid ? added.map((each) => ({ ...each, value: new JsonText(compactJson(each.value)) })) : [],
    isValid,
    rows: variables.map((variable) => ({
      variable,
      nameError: isBlank(variable) ? undefined : nameErrorOf(trimmed(variable)),
    })),
    add: () => setVariables([...variables, blank]),
    replace: (index, variable) => setVariables(variables.with(index, variable)),
  };
}

/** Whether the user has typed nothing into a row. Such a row is ignored. */
function isBlank({ path, value }: NewVariable): boolean {
  return path.trim() === '' && value.trim() === '';
}

/**
 * Shows the inputs for each new variable, and the "Add variable" button.
 * @param scopes the display name of each scope, keyed by scope key
 */
export function NewVariableRows({
  variables,
  scopes,
}: {
  variables: NewVariables;
  scopes: ReadonlyMap<string, string>;
}) {
  return (
    <>
      {variables.rows.map((row, index) => (
        <NewVariableFields
          key={index}
          {...row}
          scopes={scopes}
          onChange={(next) => variables.replace(index, next)}
        />
      ))}
      <button type="button" class="add-variable" onClick={() => variables.add()}>
        Add variable
      </button>
    </>
  );
}

interface NewVariableFieldsProps {
  readonly variable: NewVariable;
  readonly nameError: string | undefined;
  /** The display name of each scope, keyed by scope key. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly onChange: (variable: NewVariable) => void;
}

function NewVariableFields({ variable, nameError, scopes, onChange }: NewVariableFieldsProps) {
  const fields = useRef<HTMLFieldSetElement>(null);
  useEffect(() => fields.current?.querySelector('input')?.focus(), []);
  return (
    <fieldset class="new-variable" ref={fields}>
      <legend>New variable</legend>
      <TextField
        label="Name"
        value={variable.path}
        validationError={nameError}
        onChange={(path) => onChange({ ...variable, path })}
      />
      <TextField
        label="Value"
        value={variable.value}
        validationError={variable.value === '' ? undefined : validationErrorOfNewValue(variable.value)}
        onChange={(value) => onChange({ ...variable, value })}
      />
      {scopes.size > 1 && (
        <SelectField
          label="Scope"
          options={[...scopes].map(([key, name], index) => [
            key,
            index === 0 ? 'Process instance' : `Local to ${name}`,
          ])}
          value={variable.scopeKey}
          onChange={(scopeKey) => onChange({ ...variable, scopeKey })}
        />
      )}
    </fieldset>
  );
}
