/** The control for one JSON value: a line for a short one, and a text area for an indented object or a long string. */

const MAX_LINE_LENGTH = 60;
const MIN_ROWS = 4;
const MAX_ROWS = 16;

interface JsonInputProps {
  /**
   * The value before any edit. Its size decides between a one-line input and a text area. Using the current value could swap the
   * control while the user types, which would lose the focus.
   */
  readonly old: string;
  readonly value: string;
  readonly isWrong: boolean;
  readonly onChange: (value: string) => void;
}

export function isMultiline(json: string): boolean {
  return json.length > MAX_LINE_LENGTH || json.includes('\n');
}

export function JsonInput({ old, value, isWrong, onChange }: JsonInputProps) {
  const shared = {
    value,
    spellcheck: false,
    'aria-invalid': isWrong,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value),
  };
  return isMultiline(old) ? (
    <textarea {...shared} class="variable" rows={Math.max(MIN_ROWS, old.split('\n', MAX_ROWS).length)} />
  ) : (
    <input {...shared} />
  );
}
