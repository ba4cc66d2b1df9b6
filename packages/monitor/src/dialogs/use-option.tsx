/** An option of a dialog that the user can tick. */
import { useState } from 'preact/hooks';
import { Checkbox } from '../parts/checkbox.js';

/** Returns a checkbox, with the request's field and the command line's flag that match its state. */
export function useOption(field: string, flag: string, label: string) {
  const [isChecked, setChecked] = useState(false);
  return {
    option: isChecked ? { [field]: true } : undefined,
    flag: isChecked ? ` ${flag}` : '',
    checkbox: (
      <Checkbox isChecked={isChecked} onChange={setChecked}>
        {label}
      </Checkbox>
    ),
  };
}
