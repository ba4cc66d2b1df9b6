/** Validates a value against a schema of the contract. */
import type { SchemaObject } from '@grevy/bpmn/data-flow';
import { pathOfPointer } from '@grevy/forms';
import type { ErrorObject, ValidateFunction } from 'ajv';
import { MAX_NAMED_VIOLATIONS, MAX_SHOWN_VALUE_LENGTH } from '../limits.js';
import { addFormats, Ajv2020 } from './schema-libraries.js';

const ajv = new Ajv2020({
  // Schema validation is off, because the contract's reader has already checked the schemas.
  meta: false,
  validateSchema: false,
  strict: false,
  logger: false,
  allErrors: true,
  verbose: true,
  ownProperties: true,
  // `multipleOf` needs a tolerance, because in binary floating point 19.99 is not an exact multiple of 0.01.
  multipleOfPrecision: 6,
  code: { regExp: Object.assign(regExpOf, { code: 'regExpOf' }) },
});
addFormats(ajv);

/** Caches the compiled validators by the schema's JSON, because each test reads the contract again. */
const validators = new Map<string, ValidateFunction>();

export function violationOf(schema: SchemaObject, value: unknown): string | undefined {
  const text = JSON.stringify(schema);
  const validate = validators.get(text) ?? ajv.compile(schema);
  validators.set(text, validate);
  if (validate(value)) return undefined;
  return [...new Set(validate.errors?.slice(0, MAX_NAMED_VIOLATIONS).map(formatError))].join('; ');
}

function formatError({ instancePath, keyword, params, message, schema, data }: ErrorObject): string {
  const { missingProperty, additionalProperty, unevaluatedProperty }: Partial<Record<string, string>> =
    params;
  const property = missingProperty ?? additionalProperty ?? unevaluatedProperty;
  const path = [pathOfPointer(instancePath), property ?? []].flat();
  const field = path.length === 0 ? 'the variables' : `'${path.join('.')}'`;
  if (property !== undefined)
    return `${field} is ${missingProperty === undefined ? 'not declared' : 'missing'}`;
  const allowed = keyword === 'enum' || keyword === 'const' ? ` ${formatValue(schema)}` : '';
  return `${field} ${message}${allowed}, but got ${formatValue(data)}`;
}

function formatValue(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > MAX_SHOWN_VALUE_LENGTH ? `${text.slice(0, MAX_SHOWN_VALUE_LENGTH)}…` : text;
}

/** Compiles a schema's pattern. `\p{L}` needs the Unicode flag, but that flag forbids common needless escapes such as `\-`. */
function regExpOf(pattern: string, flags: string): RegExp {
  try {
    return new RegExp(pattern, flags);
  } catch {
    return new RegExp(pattern);
  }
}
