/** The control for one JSON value: a line for a short one, and a text area for an indented object or a long string. */
import type { HTMLAttributes } from 'preact';

const MAX_LINE_LENGTH = 60;
const MIN_ROWS = 4;
const MAX_ROWS = 16;

interface JsonInputProps {
  /** The value before any edit. It chooses the control, which therefore keeps the focus while somebody types. */
  readonly old: string;
  readonly value: string;
  readonly isWrong: boolean;
  readonly onChange: (value: string) => void;
  /** Whether it gets the focus when its dialog opens. */
  readonly isFirst?: boolean;
  readonly placeholder?: string;
  readonly onKeyUp?: HTMLAttributes<HTMLInputElement>['onKeyUp'];
}

export function isMultiline(json: string): boolean {
  return json.length > MAX_LINE_LENGTH || json.includes('\n');
}

export function JsonInput({ old, value, isWrong, onChange, isFirst = false, ...ofLine }: JsonInputProps) {
  const shared = {
    value,
    spellcheck: false,
    'aria-invalid': isWrong,
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value),
    ...(isFirst && { 'data-first': '' }),
  };
  return isMultiline(old) ? (
    <textarea {...shared} class="variable" rows={Math.max(MIN_ROWS, old.split('\n', MAX_ROWS).length)} />
  ) : (
    <input {...shared} {...ofLine} />
  );
}
