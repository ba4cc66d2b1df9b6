/** A checkbox with its label. */
import type { ComponentChildren } from 'preact';

interface CheckboxProps {
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
  readonly isDisabled?: boolean;
  readonly title?: string;
  readonly children: ComponentChildren;
}

export function Checkbox({ isChecked, onChange, isDisabled = false, title, children }: CheckboxProps) {
  return (
    <label class="check" title={title}>
      <input
        type="checkbox"
        checked={isChecked}
        disabled={isDisabled}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      {children}
    </label>
  );
}
