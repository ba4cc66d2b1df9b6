/** The rules that the author of a form gives a field. */
import { type FeelValue } from '@grevy/feel';
import { type FieldContext, hasComputedOptions, numberOf, textOf } from './field-types.js';
import { type FormField, propertiesOf } from './form-fields.js';
import { isEmpty } from './form-values.js';

/** The server's message for each rule. The messages omit the limit, because an expression may take the limit from a variable. */
export const RULE_MESSAGES = {
  required: 'is required',
  decimalDigits: 'has too many decimal digits',
  increment: "is between the field's steps",
  min: 'is below the minimum',
  max: 'is above the maximum',
  minLength: 'is too short',
  maxLength: 'is too long',
  email: 'is not an e-mail address',
  phone: 'is not an international phone number',
  pattern: 'does not match the pattern',
  invalidRule: 'has an invalid rule',
  masked: 'has a rule that needs a masked value',
} as const;

export interface BrokenRule {
  readonly rule: keyof typeof RULE_MESSAGES;
  /** The limit or the pattern that was violated. For `increment`, these are the two nearest valid values. */
  readonly limits?: readonly string[];
}

const PHONE_NUMBER = /(?:\+|00)[1-9]\d{5,29}$/;

/** Returns whether the field has any rule that a value could break. */
export function hasRules(field: FormField): boolean {
  const { validate, decimalDigits, increment } = field.properties;
  const rules = [...Object.values(propertiesOf(validate) ?? {}), decimalDigits, increment];
  return hasComputedOptions(field) || rules.some((rule) => Boolean(rule) || rule === 0);
}

/**
 * Returns the first rule that the value breaks.
 * @param isUntouched whether the person left the value unchanged. Surrounding spaces then do not count towards the maximum
 * length.
 */
export function brokenRule(
  value: FeelValue,
  context: FieldContext,
  isUntouched: boolean,
): BrokenRule | undefined {
  const { field, feel } = context;
  const rules = propertiesOf(field.properties['validate']) ?? {};
  const text = textOf(value);
  feel.budget.spend('character', text.length);
  const { length } = text.trim();
  const isUnset = isEmpty(value) || (field.type === 'checkbox' && value === false);
  if (rules['required'] && (isUnset || (typeof value === 'string' && length === 0)))
    return { rule: 'required' };
  if (isUnset) return undefined;
  const compare = (
    rule: BrokenRule['rule'],
    formula: string,
    operand: FeelValue,
    property = rules[rule],
  ): BrokenRule | undefined => {
    const limit = context.evaluate(property);
    if (isEmpty(limit)) return undefined;
    const [a = null, b = null] = [numberOf(operand), numberOf(limit)];
    if (feel.test(formula, a, b)) return undefined;
    if (b === null) return { rule: 'invalidRule' };
    const limits = rule === 'increment' ? ['floor(a / b) * b', 'ceiling(a / b) * b'] : ['b'];
    return { rule, limits: limits.map((each) => textOf(feel.calculate(each, a, b))) };
  };
  const { decimalDigits = null, increment } = field.type === 'number' ? field.properties : {};
  const broken =
    compare('decimalDigits', 'decimal(a, b) = a', value, decimalDigits) ??
    compare('increment', 'modulo(a, b) = 0', value, increment || null) ??
    compare('min', 'a >= b', value) ??
    compare('max', 'a <= b', value) ??
    compare('minLength', 'b = null or a >= b', length) ??
    compare('maxLength', 'b = null or a <= b', isUntouched ? length : text.length);
  if (broken !== undefined) return broken;
  const { pattern, validationType } = rules;
  if (validationType === 'email' && !isEmailAddress(text)) return { rule: 'email' };
  if (validationType === 'phone' && !PHONE_NUMBER.test(text)) return { rule: 'phone' };
  if (typeof pattern !== 'string' || !value) return undefined;
  const matches = feel.matches(text, pattern);
  return matches === true
    ? undefined
    : { rule: matches === false ? 'pattern' : 'invalidRule', limits: [pattern] };
}

/** Returns whether the text is an e-mail address as HTML defines it for `<input type="email">`. */
function isEmailAddress(text: string): boolean {
  const [, domain] = /^[\w!#-'*+./=?^`{-~-]+@(.+)$/.exec(text) ?? [];
  return domain?.split('.').every((label) => /^(?!-)[a-z\d-]{1,63}(?<!-)$/i.test(label)) === true;
}
