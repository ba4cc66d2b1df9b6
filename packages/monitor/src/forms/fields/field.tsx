/**
 * Shared code of Grevy's own form fields. form-js renders them with its own version of Preact, so
 * `scripts/build/bundle-monitor.mjs` bundles this folder with that version. These fields therefore cannot use the monitor's
 * components.
 */
import { Description, Errors } from '@bpmn-io/form-js-viewer';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { isInvalidEntry } from '../form-values.js';

/** What form-js passes to a field. */
export interface FieldProps<Settings> {
  readonly field: Settings & {
    readonly type: string;
    readonly label?: string;
    readonly description?: string;
    readonly validate?: { readonly required?: boolean };
  };
  readonly domId: string;
  readonly value: unknown;
  readonly errors: readonly string[];
  readonly disabled: boolean;
  readonly readonly: boolean;
  readonly onChange: (update: { readonly value: unknown }) => void;
  readonly onBlur: () => void;
}

export function errorsOf({ value, errors }: Pick<FieldProps<object>, 'value' | 'errors'>): readonly string[] {
  return isInvalidEntry(value) ? [value.problem] : errors;
}

interface Notation {
  /** Parses the texts of the field's inputs into the field's value. */
  read(texts: readonly string[]): unknown;
  write(value: unknown): readonly string[];
}

/**
 * Manages the texts of a field's inputs. A text stays as it is typed until the input loses the focus, and is then replaced by the
 * formatted value.
 */
export function useEntry(props: FieldProps<object>, notation: Notation) {
  const { value, domId, disabled, readonly, field, onChange, onBlur } = props;
  const [typed, setTyped] = useState<{ readonly texts: readonly string[]; readonly json: string }>();
  const isTyping = typed?.json === JSON.stringify(value);
  const written = isInvalidEntry(value) ? value.__texts : notation.write(value);
  const texts = isTyping ? typed.texts : written;
  // A parse error is hidden while the user types, because an unfinished entry is usually invalid.
  const errors = isTyping && isInvalidEntry(value) ? [] : errorsOf(props);
  const type = (index: number, text: string) => {
    const changed = texts.with(index, text);
    const read = notation.read(changed);
    setTyped({ texts: changed, json: JSON.stringify(read) });
    onChange({ value: read });
  };
  return {
    texts,
    errors,
    /** Sets the text of an input to a value that was chosen with a button or a picker. */
    choose: (index: number, text: string) => {
      setTyped(undefined);
      onChange({ value: notation.read(texts.with(index, text)) });
    },
    inputProps: (index: number) => ({
      class: 'fjs-input',
      autocomplete: 'off',
      value: texts[index],
      disabled,
      readOnly: readonly,
      'aria-required': field.validate?.required === true,
      'aria-invalid': errors.length > 0,
      'aria-describedby': `${domId}-description ${domId}-error-message`,
      onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) => type(index, currentTarget.value),
      onPaste: (event: ClipboardEvent & { currentTarget: HTMLInputElement }) => {
        const lines = (event.clipboardData?.getData('text') ?? '').trim().split(/[\r\n]+/);
        if (lines.length === 1 || readonly) return;
        // Joins pasted lines with semicolons. The browser would use spaces, which would turn the spreadsheet cells 12 and 345
        // into the number 12 345.
        event.preventDefault();
        const input = event.currentTarget;
        input.setRangeText(lines.join('; '), input.selectionStart ?? 0, input.selectionEnd ?? 0, 'end');
        type(index, input.value);
      },
      onBlur: () => {
        setTyped(undefined);
        onBlur();
      },
    }),
  };
}

interface FrameProps extends FieldProps<object> {
  readonly children: ComponentChildren;
}

/**
 * Wraps a field's input and adds its description and errors. It uses the class names of form-js, so that the form-js styles
 * apply.
 */
export function FieldFrame({ field, domId, errors, disabled, readonly, children }: FrameProps) {
  const hasErrors = errors.length > 0 ? 'fjs-has-errors' : '';
  return (
    <div
      class={`fjs-form-field fjs-form-field-${field.type} ${hasErrors} ${stateOf({ disabled, readonly })}`}
    >
      {children}
      <Description id={`${domId}-description`} description={field.description} />
      <Errors id={`${domId}-error-message`} errors={[...errors]} />
    </div>
  );
}

export function stateOf({ disabled, readonly }: Pick<FieldProps<object>, 'disabled' | 'readonly'>): string {
  return `${disabled ? 'fjs-disabled' : ''} ${readonly ? 'fjs-readonly' : ''}`;
}
