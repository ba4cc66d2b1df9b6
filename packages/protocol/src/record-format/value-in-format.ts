/**
 * Converts record values to an older record format, for exporters that expect it. A converted value has exactly the fields and
 * enumeration names that exporters received when that format was the newest.
 */
import { getOrCreate } from '../get-or-create.js';
import type { AnyObjectSchema, FieldKind } from '../schema/description.js';
import { fieldOfValue, generated } from '../schema/generated.js';
import { forEachFormat, isNewerThan, type RecordFormat } from '../schema/since.js';
import { valueTypeDescription, type ValueType } from '../value-types.js';
import { nameInFormat } from './name-in-format.js';

type Convert = (value: unknown) => unknown;

const UNCHANGED: Convert = (value) => value;

const CONVERTERS = forEachFormat(() => new Map<ValueType, Convert>());

/** Converts a value to a format. Returns the same object if its schema has nothing newer than the format. */
export function valueInFormat(format: RecordFormat, valueType: ValueType, value: object): object {
  const converters = CONVERTERS[format];
  const convert = getOrCreate(
    converters,
    valueType,
    () => objectConverter(format, valueTypeDescription(valueType).value) ?? UNCHANGED,
  );
  return convert(value) as object;
}

function objectConverter(format: RecordFormat, { fields }: AnyObjectSchema): Convert | undefined {
  const kept = fields.filter(([, { since }]) => !isNewerThan(format, since));
  const converters = kept.map(([, { kind }]) => converterOf(format, kind));
  if (kept.length === fields.length && converters.every((convert) => convert === undefined)) return undefined;
  const members = kept.map(([name], index) => {
    const convert = converters[index] === undefined ? '' : `converters[${index}]`;
    return `${JSON.stringify(name)}: ${convert}(${fieldOfValue(name)})`;
  });
  return generated(`function valueInFormat(value) { return { ${members.join(', ')} }; }`, { converters });
}

/** Returns the function that converts a field of this kind to the format, or undefined if no conversion is needed. */
function converterOf(format: RecordFormat, kind: FieldKind): Convert | undefined {
  switch (kind.name) {
    case 'enumeration': {
      const { names } = kind;
      const isUnchanged = names.every((name) => nameInFormat(format, names, name) === name);
      return isUnchanged ? undefined : (name) => nameInFormat(format, names, name as string);
    }
    case 'list': {
      const convert = converterOf(format, kind.element);
      return convert && ((values) => (values as readonly unknown[]).map(convert));
    }
    case 'object':
      return objectConverter(format, kind.schema);
    case 'variant': {
      const converters = new Map(
        Object.entries(kind.variants).map(([type, schema]) => [type, objectConverter(format, schema)]),
      );
      return (value) => {
        const variant = value as { readonly type: string; readonly value: object } | null;
        const convert = variant === null ? undefined : converters.get(variant.type);
        return variant === null || convert === undefined
          ? variant
          : { type: variant.type, value: convert(variant.value) };
      };
    }
    default:
      return undefined;
  }
}
