/** The number field. It replaces the form-js field, which drops keystrokes and reads every comma as a decimal point. */
import { Label, Numberfield, useSingleLineTemplateEvaluation } from '@bpmn-io/form-js-viewer';
import { texts } from '../../texts/texts.js';
import { evaluate } from '../form-feel.js';
import { isInvalidEntry } from '../form-values.js';
import {
  decimalOf,
  localNumberText,
  localSeparators,
  type NumberRules,
  readNumber,
} from '../number-entry.js';
import { FieldFrame, type FieldProps, stateOf, useEntry } from './field.js';

interface NumberSettings {
  readonly decimalDigits?: number;
  readonly increment?: number | string;
  readonly serializeToString?: boolean;
  readonly appearance?: { readonly prefixAdorner?: string; readonly suffixAdorner?: string };
}

const STEPS = {
  up: { label: 'Increment', path: 'M1 6l3-4 3 4', expression: 'floor(number(from) / number(step)) + 1' },
  down: { label: 'Decrement', path: 'M1 2l3 4 3-4', expression: 'ceiling(number(from) / number(step)) - 1' },
};

export function NumberField(props: FieldProps<NumberSettings>) {
  const { field, value, domId, disabled, readonly, onChange } = props;
  const { decimalDigits, serializeToString, increment, appearance } = field;
  const prefix = useAdornment(appearance?.prefixAdorner);
  const suffix = useAdornment(appearance?.suffixAdorner);
  const rules = { separators: localSeparators(), decimalDigits, serializeToString, units: [prefix, suffix] };
  const entry = useEntry(props, {
    read: ([text = '']) => readNumber(text, rules),
    write: (number) => [localNumberText(decimalOf(number))],
  });
  const step = (direction: keyof typeof STEPS) => {
    if (isInvalidEntry(value)) return;
    const size = decimalOf(increment || `1e-${decimalDigits ?? 0}`);
    const next = evaluate(`string((${STEPS[direction].expression}) * number(step))`, {
      from: decimalOf(value) || '0',
      step: size,
    }).value;
    const plain: NumberRules = { separators: ['.', '.'], serializeToString };
    if (typeof next === 'string') onChange({ value: readNumber(next, plain) });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    step(event.key === 'ArrowUp' ? 'up' : 'down');
  };
  const arrow = (direction: keyof typeof STEPS) => (
    <button
      type="button"
      class={`fjs-number-arrow-${direction}`}
      aria-label={texts.form.messages[STEPS[direction].label] ?? STEPS[direction].label}
      tabIndex={-1}
      disabled={disabled || readonly}
      onClick={() => step(direction)}
    >
      <svg width="8" height="8" fill="none" stroke="currentColor">
        <path d={STEPS[direction].path} />
      </svg>
    </button>
  );
  return (
    <FieldFrame {...props} errors={entry.errors}>
      <Label htmlFor={domId} label={field.label} required={field.validate?.required === true} />
      <div class={`fjs-input-group ${stateOf(props)}`}>
        <Adornment text={prefix} place="border-right border-radius-left" />
        <div class={`fjs-vertical-group ${stateOf(props)}`}>
          <input type="text" id={domId} {...entry.inputProps(0)} onKeyDown={onKeyDown} />
          <div class={`fjs-number-arrow-container ${stateOf(props)}`}>
            {arrow('up')}
            <div class="fjs-number-arrow-separator" />
            {arrow('down')}
          </div>
        </div>
        <Adornment text={suffix} place="border-left border-radius-right" />
      </div>
    </FieldFrame>
  );
}

NumberField.config = Numberfield.config;

function useAdornment(template: string | undefined): string {
  const text: unknown = useSingleLineTemplateEvaluation(template ?? '', { debug: true });
  return typeof text === 'string' ? text : '';
}

function Adornment({ text, place }: { text: string; place: string }) {
  if (text === '') return null;
  return (
    <span class={`fjs-input-adornment ${place}`}>
      <span class="fjs-input-adornment-text">{text}</span>
    </span>
  );
}
