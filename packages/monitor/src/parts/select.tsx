/** A drop-down list, alone or as a field with its label. */

export type Option<Value extends string = string> = readonly [value: Value, text: string];

interface SelectProps<Value extends string> {
  readonly options: readonly Option<Value>[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  readonly label?: string;
  readonly class?: string;
}

/** A drop-down list without a visible label. `label` names it for screen readers. */
export function Select<Value extends string>({ options, value, onChange, ...props }: SelectProps<Value>) {
  return (
    <select
      class={props.class}
      aria-label={props.label}
      value={value}
      onChange={({ currentTarget }) => onChange(options[currentTarget.selectedIndex]?.[0] ?? value)}
    >
      {options.map(([each, text]) => (
        <option key={each} value={each}>
          {text}
        </option>
      ))}
    </select>
  );
}

export interface SelectFieldProps<Value extends string> extends SelectProps<Value> {
  readonly label: string;
  readonly hint?: string;
}

export function SelectField<Value extends string>({ label, hint, ...select }: SelectFieldProps<Value>) {
  return (
    <label class="field">
      <span>{label}</span>
      <Select {...select} />
      {hint !== undefined && <em>{hint}</em>}
    </label>
  );
}
