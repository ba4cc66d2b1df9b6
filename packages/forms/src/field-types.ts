/** Defines, for each type of field, how it displays a variable and which values a person can enter. */
import {
  FeelContext,
  type FeelNumber,
  type FeelValue,
  fromJson,
  isList,
  isNumber,
  parseNumber,
  toDouble,
} from '@grevy/feel';
import { dateTimeProblem, shownDateTime } from './date-time-entries.js';
import type { FormFeel } from './form-feel.js';
import type { FormField } from './form-fields.js';
import { childOf, contentKey, itemsOf, namesOf, UNKNOWN } from './form-values.js';
import type { Options } from './options.js';

export interface FieldContext {
  readonly field: FormField;
  readonly feel: FormFeel;
  /** The value of a property, which may be an expression. */
  evaluate(property: unknown): FeelValue;
  /** Returns the field's options, or undefined if they depend on a masked value. */
  options(): Options | undefined;
}

export interface FieldType {
  /** The value of a field that has neither a variable nor a default. */
  readonly empty: FeelValue;
  /** Converts a process variable to the value that the field shows when the form opens. */
  show(variable: FeelValue, context: FieldContext): FeelValue;
  /** Returns the part of a value that is among the field's options. Only field types with options define this method. */
  offeredPart?(value: FeelValue, context: FieldContext): FeelValue;
  /** Returns the reason why a person could not have entered the value, or undefined if the value is possible. */
  problemOf(value: FeelValue, context: FieldContext): string | undefined;
}

const textArea: FieldType = {
  empty: '',
  show: textOf,
  problemOf: (value) => (typeof value === 'string' ? undefined : 'is not a string'),
};

const textField: FieldType = {
  empty: '',
  show: (variable) => textOf(variable).replace(/[\t\n\r]/g, ' '),
  problemOf: (value, context) =>
    typeof value === 'string' && /[\n\r]/.test(value)
      ? 'has a line break'
      : textArea.problemOf(value, context),
};

const number: FieldType = {
  empty: null,
  show(variable, { field }) {
    const shown = numberOf(variable);
    if (shown === undefined) return null;
    if (field.properties['serializeToString'] === true) return textOf(variable);
    // Only short strings are converted to a double, because a longer string would lose digits.
    return typeof variable === 'string' && variable.length < 17
      ? fromJson(JSON.stringify(toDouble(shown)))
      : shown;
  },
  problemOf(value, { field, feel }) {
    if (value === null) return undefined;
    if (field.properties['serializeToString'] === true)
      return typeof value === 'string' && /^-?\d+(?:\.\d+)?$/.test(value)
        ? undefined
        : 'is not a number in a string';
    if (!isNumber(value)) return 'is not a number';
    return feel.test('a in [-9223372036854775808..9223372036854775807]', value, null)
      ? undefined
      : 'has too many digits';
  },
};

const checkbox: FieldType = {
  empty: false,
  show: (variable) => variable === true,
  problemOf: (value) => (typeof value === 'boolean' ? undefined : 'is neither true nor false'),
};

const dateTime: FieldType = {
  empty: null,
  show: (variable, { field, feel }) =>
    typeof variable === 'string' ? shownDateTime(variable, field, feel) : null,
  problemOf: (value, { field, feel }) => dateTimeProblem(value, field, feel),
};

const singleChoice: FieldType = {
  empty: null,
  show: (variable, context) => shownChoice(variable, singleChoice, context),
  offeredPart: (value, context) => offered([value], context)[0] ?? null,
  problemOf: (value, context) =>
    value === null || offered([value], context).length > 0 ? undefined : 'is not one of the options',
};

const multipleChoice: FieldType = {
  empty: [],
  show: (variable, context) => shownChoice(itemsOf(variable) ?? [], multipleChoice, context),
  offeredPart: (value, context) => offered(itemsOf(value) ?? [], context),
  problemOf(value, context) {
    if (!isList(value)) return 'is not a list';
    const chosen = new Set(offered(value, context).map((item) => contentKey(item, context.feel.budget)));
    return chosen.size === value.length ? undefined : 'is not a list of different options';
  },
};

const filePicker: FieldType = {
  empty: null,
  show(variable) {
    const documents = (itemsOf(variable) ?? [variable]).filter((item) => item instanceof FeelContext);
    return documents.length === 0 ? null : documents;
  },
  problemOf(value, context) {
    if (value === null) return undefined;
    if (!isList(value) || !value.every(isStoredDocument)) return 'is not a list of stored documents';
    return value.length > 1 && context.evaluate(context.field.properties['multiple']) !== true
      ? 'takes only one document'
      : undefined;
  },
};

/**
 * The type of an expression field. A person cannot enter its value, so `computed-values.ts` checks the submitted value instead.
 */
const expression: FieldType = { empty: null, show: (variable) => variable, problemOf: () => 'is computed' };

export const FIELD_TYPES: ReadonlyMap<string, FieldType> = new Map(
  Object.entries({
    textfield: textField,
    textarea: textArea,
    number,
    checkbox,
    datetime: dateTime,
    select: singleChoice,
    radio: singleChoice,
    checklist: multipleChoice,
    taglist: multipleChoice,
    filepicker: filePicker,
    expression,
  }),
);

export function hasComputedOptions({ properties }: FormField): boolean {
  return Boolean(properties['valuesExpression']);
}

/** Returns a number, or parses it from a string. Forms use strings for limits, for steps, and with `serializeToString`. */
export function numberOf(value: FeelValue): FeelNumber | undefined {
  if (typeof value !== 'string') return isNumber(value) ? value : undefined;
  return /^[+-]?[\d.]+(?:e[+-]?\d{1,3})?$/i.test(value.trim()) ? parseNumber(value.trim()) : undefined;
}

export function textOf(value: FeelValue): string {
  if (typeof value === 'string' || typeof value === 'boolean') return String(value);
  return isNumber(value) ? String(value) : '';
}

/**
 * Returns the initial value of a choice field: the variable's value, without anything that is not among the field's options. If
 * an expression computes the options, they can change while the form is filled in. The variable's value is then returned
 * unchanged, and `OpenedForm.untouchedValue` filters it later.
 */
function shownChoice(variable: FeelValue, type: FieldType, context: FieldContext): FeelValue {
  if (hasComputedOptions(context.field)) return variable;
  return context.options() === undefined ? UNKNOWN : (type.offeredPart?.(variable, context) ?? null);
}

function offered(values: readonly FeelValue[], context: FieldContext): readonly FeelValue[] {
  const options = context.options();
  return values.filter((value) => options?.has(contentKey(value, context.feel.budget)) ?? true);
}

const REFERENCE_STRINGS = ['camunda.document.type', 'storeId', 'documentId', 'contentHash'];
const METADATA = [
  'contentType',
  'fileName',
  'expiresAt',
  'size',
  'processDefinitionId',
  'processInstanceKey',
  'customProperties',
];

/**
 * Returns whether a document reference has only the properties that an upload returns. Other properties are not allowed, because
 * they could smuggle in a URL or a reference to another document.
 */
function isStoredDocument(reference: FeelValue): boolean {
  const metadata = childOf(reference, 'metadata');
  const isString = (name: string): boolean => typeof childOf(reference, name) === 'string';
  return (
    childOf(reference, 'camunda.document.type') === 'camunda' &&
    isString('documentId') &&
    namesOf(reference).every(
      (name) => name === 'metadata' || (REFERENCE_STRINGS.includes(name) && isString(name)),
    ) &&
    namesOf(metadata).every(
      (name) => METADATA.includes(name) && namesOf(childOf(metadata, name)).length === 0,
    )
  );
}
