/** Finds properties of a form that are misspelt, misplaced or lack their `=`. form-js silently ignores them. */
import {
  CONDITIONS,
  FORM_FIELD_TYPES,
  optionsOf,
  propertiesOf,
  propertyOf,
  type FormField,
} from '@grevy/forms';
import type { FormVariables } from '../form-variables.js';
import type { Mistake } from './mistake.js';
import { similarNames } from './similar-names.js';

type Problem = Omit<Mistake, 'place'>;

const OF_FORM = names(
  'id type components schemaVersion versionTag exporter executionPlatform executionPlatformVersion',
);
const OF_FIELD = names(`
  id type key path label description defaultValue readonly disabled validate conditional layout appearance properties components
  values valuesKey valuesExpression searchable decimalDigits increment serializeToString expression computeOn accept multiple
  subtype dateLabel timeLabel use24h timeSerializingFormat timeInterval disallowPassedDates text content source alt url title
  height maxHeight security action dataSource columns columnsExpression rowCount showOutline verticalAlignment isRepeating
  allowAddRemove defaultRepetitions disableCollapse nonCollapsedItems`);
const OF_VALIDATE = names('required min max minLength maxLength pattern patternErrorMessage validationType');
/** The known nested properties, for each field property whose value is an object or a list of objects. */
const OF_PARTS = Object.entries({
  validate: OF_VALIDATE,
  conditional: names('hide'),
  layout: names('row columns'),
  appearance: names('prefixAdorner suffixAdorner'),
  values: names('label value'),
  columns: names('label key'),
});
/**
 * The form-js properties whose names are so short or common that a similar name need not be a typo. Such a similar name is not a
 * certain mistake, because it may be a deliberate property for a custom task list.
 */
const AMBIGUOUS = names('id content text path source action alt url');
/** Maps the property names of other form libraries to those of form-js. */
const SYNONYMS = new Map(
  Object.entries({
    validation: 'validate',
    options: 'values',
    default: 'defaultValue',
    condition: 'conditional',
    fields: 'components',
    minimum: 'min',
    maximum: 'max',
    regex: 'pattern',
  }),
);
const ENUMERATIONS = Object.entries({
  'validate.validationType': names('email phone custom'),
  subtype: names('date time datetime'),
  timeSerializingFormat: names('utc_offset utc_normalized no_timezone'),
  computeOn: names('change presubmit'),
  action: names('submit reset'),
});
const ONLY_EXPRESSIONS = [...CONDITIONS, 'expression', 'valuesExpression', 'columnsExpression', 'dataSource'];
const LIMITS = ['validate.min', 'validate.max', 'validate.minLength', 'validate.maxLength'];
const SWITCHES =
  names(`validate.required disabled searchable serializeToString use24h disallowPassedDates showOutline
  isRepeating allowAddRemove disableCollapse`);
const NEVER_EVALUATED =
  names(`defaultValue valuesKey validate.pattern decimalDigits increment timeInterval rowCount
  defaultRepetitions nonCollapsedItems`);

export function* formPropertyMistakes(form: FormVariables): Generator<Mistake> {
  const { properties, fields, place } = form;
  for (const problem of unknownProperties(properties, OF_FORM, '')) yield { ...problem, place };
  for (const field of fields) {
    if (!FORM_FIELD_TYPES.has(field.type)) continue;
    for (const problem of problemsOf(field)) yield { ...problem, place: { ...place, field } };
    for (const message of form.dialectDifferencesOf(field))
      yield { kind: 'form-dialect', message, place: { ...place, field } };
  }
}

function* problemsOf(field: FormField): Generator<Problem> {
  const { properties } = field;
  yield* unknownProperties(properties, OF_FIELD, '');
  for (const [part, known] of OF_PARTS)
    for (const each of [properties[part]].flat()) yield* unknownProperties(each, known, `${part}.`);
  for (const [name, part] of [
    ...[...OF_VALIDATE].map((rule) => [rule, 'validate'] as const),
    ['hide', 'conditional'] as const,
  ]) {
    if (!properties[name] || propertyOf(field, `${part}.${name}`) !== undefined) continue;
    yield {
      kind: 'form-property',
      message: `The property '${name}' has no effect here. Move it into '${part}'.`,
      isCertain: true,
    };
  }
  for (const [name, values] of ENUMERATIONS) {
    const value = propertyOf(field, name);
    if (typeof value !== 'string' || value === '' || values.has(value)) continue;
    const message = `The property '${name}' is '${value}', but must be one of: ${[...values].join(', ')}.`;
    yield {
      kind: 'form-property',
      message,
      isCertain: similarNames(value, values).some(({ isTypo }) => isTypo),
    };
  }
  yield* unusableValues(field);
  yield* brokenPattern(field);
  const { defaultValue } = properties;
  const options = new Set(optionsOf(field).map(String));
  if (typeof defaultValue === 'string' && !options.has(defaultValue)) {
    const [meant] = similarNames(defaultValue, options);
    if (meant !== undefined)
      yield {
        kind: 'form-property',
        message: `The default value '${defaultValue}' is none of the options. Did you mean '${meant.name}'?`,
      };
  }
  for (const name of [...ONLY_EXPRESSIONS, ...LIMITS]) {
    const value = propertyOf(field, name);
    if (typeof value !== 'string' || /^=|^(?:true|false)$/.test(value) || !Number.isNaN(Number(value)))
      continue;
    const message = `${name} '${value}' does not begin with '=', so it is not evaluated. Did you mean '=${value.replace(/^\s*=/, '')}'?`;
    yield { kind: 'missing-equals-sign', message, isCertain: name !== 'dataSource' };
  }
}

function* unusableValues(field: FormField): Generator<Problem> {
  const found = { kind: 'form-property', isCertain: true } as const;
  for (const name of SWITCHES) {
    const value = propertyOf(field, name);
    if (typeof value !== 'string' || value === '' || value === 'true') continue;
    yield {
      ...found,
      message: `The property '${name}' must be true or false. The string '${value}' is not evaluated.`,
    };
  }
  if (field.properties['readonly'] === 'false')
    yield {
      ...found,
      message: "The property 'readonly' is the string 'false', which makes the field read-only.",
    };
  if (String(propertyOf(field, 'conditional.hide')) === 'true')
    yield {
      ...found,
      message: "The property 'conditional.hide' hides nothing unless it is an expression, such as '=true'.",
    };
  for (const name of NEVER_EVALUATED) {
    const value = propertyOf(field, name);
    // A value counts as an expression only if a name, a number or a string follows its `=`. A text such as `===` is not meant as
    // one.
    if (typeof value !== 'string' || !/^=\s*[\p{L}\d"]/u.test(value)) continue;
    yield {
      ...found,
      message: `The property '${name}' takes no expression, so '${value}' is not evaluated.`,
    };
  }
  for (const [low, high] of [LIMITS.slice(0, 2), LIMITS.slice(2)]) {
    const [least, most] = [low, high].map((name = '') => propertyOf(field, name));
    if (typeof least === 'number' && typeof most === 'number' && most !== 0 && least > most)
      yield { ...found, message: `The property '${low}' is greater than '${high}', so no entry is valid.` };
  }
  for (const name of ['validate', 'conditional'])
    if (typeof field.properties[name] === 'string' && field.properties[name] !== '')
      yield { ...found, message: `The property '${name}' must be an object, and has no effect as a string.` };
}

function* brokenPattern(field: FormField): Generator<Problem> {
  const pattern = propertyOf(field, 'validate.pattern');
  try {
    if (typeof pattern === 'string') RegExp(pattern);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const message = `The property 'validate.pattern' cannot be compiled, so no entry is valid. ${error.message}.`;
    yield { kind: 'form-property', message, isCertain: true };
  }
}

function* unknownProperties(value: unknown, known: ReadonlySet<string>, prefix: string): Generator<Problem> {
  const properties = propertiesOf(value) ?? {};
  for (const name of Object.keys(properties)) {
    if (known.has(name) || /^[_$]/.test(name)) continue;
    const [similar] = similarNames(name, known);
    const meant = SYNONYMS.get(name) ?? similar?.name ?? '';
    const ignored = `The property '${prefix}${name}' is unknown and has no effect.`;
    const isRule = prefix === 'validate.' || prefix === 'conditional.';
    if (known.has(meant) && !Object.hasOwn(properties, meant)) {
      const isCertain = isRule || (similar?.isTypo === true && !AMBIGUOUS.has(meant));
      yield {
        kind: 'form-property',
        message: `${ignored} Did you mean '${meant}'?`,
        isCertain: isCertain && properties[name] !== false,
      };
    } else if (isRule) yield { kind: 'form-property', message: ignored };
  }
}

function names(list: string): ReadonlySet<string> {
  return new Set(list.trim().split(/\s+/));
}
