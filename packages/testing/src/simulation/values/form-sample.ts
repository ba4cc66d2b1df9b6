/**
 * Generates sample variables for a form. They include a valid value for each field, and a value for each variable that the form's
 * texts and expressions read.
 */
import type { JsonObject, JsonValue } from '@grevy/client';
import { fromJson, type FeelRuntime } from '@grevy/feel';
import { compileFormExpression } from '@grevy/feel/forms';
import {
  fieldsOfForm,
  hasRows,
  optionsOf,
  parseForm,
  propertiesOf,
  propertyOf,
  type FormField,
} from '@grevy/forms';
import { Domain } from './domain.js';
import { ExpressionReader } from './expression-reader.js';
import { limitOf } from './form-types.js';
import { sampleOf, sampleText } from './sample.js';

/** The names that form-js predefines in expressions. */
const CONTEXT_NAMES: ReadonlySet<string> = new Set(['this', 'parent', 'i', '_this_', '_parent_', '_i_']);
const TEMPLATES = ['label', 'description', 'text', 'content', 'alt', 'dateLabel', 'timeLabel'];
const LIMITS = ['validate.min', 'validate.max', 'validate.minLength', 'validate.maxLength'];
const TEMPLATE_TAG = /\{\{(#if\b|#loop\b|\/loop|\/if)?=?(.*?)\}\}/gs;
const MAX_TEXT_LENGTH = 1_000;
const OPTIONS = ['Option A', 'Option B'];

/** Returns sample variables for a form, chosen so that as few fields as possible are hidden. */
export function sampleOfForm(json: string, runtime: FeelRuntime): JsonObject {
  const today = new Date(runtime.nowMs).toISOString().slice(0, 10);
  const fields = [...fieldsOfForm(parseForm(json) ?? {})];
  const reader = new FormReader();
  for (const field of fields) reader.read(field);
  const conditions = fields.flatMap((field) => {
    const compiled = compileFormExpression(expressionOf(field, 'conditional.hide') ?? 'false');
    return compiled.ok ? [compiled.expression] : [];
  });
  const score = (sample: JsonObject): number => {
    const lookup = (name: string) =>
      Object.hasOwn(sample, name) ? fromJson(JSON.stringify(sample[name])) : undefined;
    return conditions.filter((condition) => {
      const hidden = condition.evaluate(lookup, runtime);
      return hidden.ok && hidden.value === false;
    }).length;
  };
  const allowed = reader.finish(today);
  return sampleOf(reader.variables, { today, allowed, omittedNames: CONTEXT_NAMES, score });
}

class FormReader {
  readonly variables = new Domain();
  readonly #expressions = new ExpressionReader(this.variables);
  /**
   * For each group or list of the form, the description (`Domain`) of the object in which its child fields store their values.
   */
  readonly #scopes = new Map<FormField | undefined, Domain>();
  readonly #bound = new Map<FormField, Domain>();
  readonly #allowed = new Map<Domain, readonly JsonValue[]>();

  read(field: FormField): void {
    const scope = this.#scopes.get(field.parent) ?? this.variables;
    const domain = field.binding.reduce((outer, name) => outer.field(name), scope);
    const isBound = field.binding.length > 0;
    const isList = hasRows(field);
    this.#scopes.set(field, isList ? domain.item : domain);
    if (field.type === 'group' || field.type === 'dynamiclist') {
      if (isBound && !isList) domain.declare('object');
    } else if (isBound) this.#bound.set(field, domain);

    for (const name of TEMPLATES) this.#readTemplate(propertyOf(field, name));
    for (const name of LIMITS) this.#expressions.read(expressionOf(field, name) ?? '', 'number');
    this.#expressions.read(expressionOf(field, 'conditional.hide') ?? '', 'boolean');
    this.#expressions.read(expressionOf(field, 'expression') ?? '');
    this.#allow(this.#placeOf(field, 'readonly'), [false]);
    this.#allow(this.#optionsVariableOf(field), [OPTIONS]);
    const rows = this.#placeOf(field, 'dataSource');
    // A field other than a table has a data source only if it is a document preview. Leave that data source empty, because an
    // invented document could not be loaded.
    if (field.type !== 'table') return this.#allow(rows, [[]]);
    this.#expressions.read(expressionOf(field, 'dataSource') ?? '', 'list');
    const columns = propertyOf(field, 'columns');
    for (const column of Array.isArray(columns) ? columns : []) {
      const key = propertiesOf(column)?.['key'];
      if (typeof key === 'string') rows?.item.field(key);
    }
  }

  /** Finishes the analysis, and returns the allowed values for each variable. */
  finish(today: string): ReadonlyMap<Domain, readonly JsonValue[]> {
    this.#expressions.finish();
    for (const [field, domain] of this.#bound) {
      const options = this.#optionsVariableOf(field) === undefined ? optionsOf(field) : OPTIONS;
      this.#allow(domain, validValuesOf(field, domain.values, options, today));
    }
    return this.#allowed;
  }

  #allow(domain: Domain | undefined, values: readonly JsonValue[]): void {
    if (domain !== undefined) this.#allowed.set(domain, values);
  }

  #placeOf(field: FormField, property: string): Domain | undefined {
    return this.#expressions.place(expressionOf(field, property) ?? '');
  }

  #optionsVariableOf(field: FormField): Domain | undefined {
    const key = propertyOf(field, 'valuesKey');
    return typeof key === 'string' ? this.variables.field(key) : this.#placeOf(field, 'valuesExpression');
  }

  /** Reads the expressions in a template. Inside a loop, names refer to entries of the list's items. */
  #readTemplate(template: unknown): void {
    if (typeof template !== 'string') return;
    if (template.startsWith('=')) return this.#expressions.read(template.slice(1));
    const loops: ExpressionReader[] = [];
    for (const [, tag, written = ''] of template.matchAll(TEMPLATE_TAG)) {
      const reader = loops.at(-1) ?? this.#expressions;
      const expression = loops.length === 0 ? written : written.replace(/\b_?this_?\./g, '');
      reader.read(expression, tag === '#if' ? 'boolean' : undefined);
      if (tag === '#loop') loops.push(new ExpressionReader(reader.place(expression)?.item ?? new Domain()));
      if (tag === '/loop') loops.pop();
    }
  }
}

function expressionOf(field: FormField, property: string): string | undefined {
  const value = propertyOf(field, property);
  return typeof value === 'string' && value.startsWith('=') ? value.slice(1) : undefined;
}

/**
 * Returns the valid values for a field. The list is empty if the field has a default, computes its value, or needs a value that
 * cannot be invented.
 * @param compared the values that expressions compare the field with
 */
function validValuesOf(
  field: FormField,
  compared: readonly JsonValue[],
  options: readonly JsonValue[],
  today: string,
): readonly JsonValue[] {
  if (propertyOf(field, 'defaultValue') !== undefined) return [];
  switch (field.type) {
    case 'checkbox':
      return propertyOf(field, 'validate.required') === true ? [true] : [true, false];
    case 'select':
    case 'radio':
      return options;
    case 'checklist':
    case 'taglist':
      return options.map((option) => [option]);
    case 'number': {
      const [min, max] = [limitOf(field, 'min') ?? -Infinity, limitOf(field, 'max') ?? Infinity];
      const step = Number(propertyOf(field, 'increment'));
      const numbers = [42, ...compared.filter((value) => typeof value === 'number')];
      return numbers
        .map((number) => (step > 1 ? Math.ceil(number / step) * step : number))
        .map((number) => Math.min(Math.max(number, min), max));
    }
    case 'datetime': {
      const subtype = propertyOf(field, 'subtype');
      return [subtype === 'time' ? '12:00' : subtype === 'datetime' ? `${today}T12:00` : today];
    }
    case 'textfield':
    case 'textarea':
      return validTextsOf(field, compared);
    default:
      return [];
  }
}

function validTextsOf(field: FormField, compared: readonly JsonValue[]): readonly JsonValue[] {
  if (propertyOf(field, 'validate.pattern') !== undefined) return [];
  const kind = propertyOf(field, 'validate.validationType');
  if (kind === 'email') return ['ana@example.com'];
  if (kind === 'phone') return ['+15555550100'];
  const text = sampleText(field.binding.at(-1) ?? '')
    .padEnd(Math.min(limitOf(field, 'minLength') ?? 0, MAX_TEXT_LENGTH), '.')
    .slice(0, limitOf(field, 'maxLength'));
  return [text, ...compared.filter((value) => typeof value === 'string')];
}
