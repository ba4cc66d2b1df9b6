/**
 * Computes the size of a value in Zeebe's MessagePack form, which decides whether a batch fits the limit (spec 10 §1.2.2). Nearly
 * every batch is far below the limit, so there is also a cheap estimate that scans no strings.
 * Invariant: the estimate is never below the exact size.
 */
import { FEATURE_LEVELS } from '../feature-level.js';
import type { JsonText } from '../json-text.js';
import {
  integerSize,
  jsonTextSize,
  listHeaderSize,
  sizeWithHeader,
  stringSize,
} from '../message-pack-size.js';
import type { AnyField, FieldKind, NamedField } from './description.js';
import { differsFromDefault } from './field.js';
import { fieldOfValue, generated } from './generated.js';

type Size = (value: unknown) => number;

/** Largest header of a string, binary, array or map. */
const HEADER_BYTES = 5;
const INTEGER_BYTES = 9;
/**
 * An upper bound of the bytes per UTF-16 code unit. It holds for UTF-8 strings and for JSON, where `0.5` becomes a 9-byte float.
 */
const BYTES_PER_UNIT = 3;

/**
 * The functions that give the size of each kind of field. There is one set for the quick estimate and one for the exact
 * measurement.
 */
interface Measure {
  /** The size of an integer, as a constant or as a function of the value. */
  readonly integer: number | Size;
  readonly string: Size;
  readonly json: Size;
  readonly bytes: Size;
  readonly listHeader: (items: number) => number;
  readonly of: 'estimateSize' | 'measureSize';
}

const textBound: Size = (value) => BYTES_PER_UNIT * (value as string).length + HEADER_BYTES;

const ESTIMATE: Measure = {
  integer: INTEGER_BYTES,
  string: textBound,
  json: textBound,
  bytes: (value) => (value as Uint8Array).length + HEADER_BYTES,
  listHeader: () => HEADER_BYTES,
  of: 'estimateSize',
};

const EXACT: Measure = {
  integer: (value) => integerSize(value as number),
  string: (value) => stringSize(value as string),
  json: (value) => sizeWithHeader(jsonTextSize(value as JsonText)),
  bytes: (value) => sizeWithHeader((value as Uint8Array).length),
  listHeader: listHeaderSize,
  of: 'measureSize',
};

function sizeOf(kind: FieldKind, measure: Measure): number | Size {
  switch (kind.name) {
    case 'string':
    case 'identifier':
    case 'enumeration':
      return measure.string;
    case 'document':
    case 'jsonText':
      return measure.json;
    case 'bytes':
      return measure.bytes;
    case 'int':
    case 'long':
    case 'key':
    case 'keyOrCount':
      return measure.integer;
    case 'boolean':
      return 1;
    case 'list':
      return listSize(sizeOf(kind.element, measure), measure);
    case 'object':
      return (value) => kind.schema[measure.of](value as never);
    case 'variant':
      return (value) => {
        if (value === null) return 1;
        const { type, value: inner } = value as { readonly type: string; readonly value: unknown };
        return kind.variants[type]?.[measure.of](inner as never) ?? 1;
      };
  }
}

function listSize(element: number | Size, { listHeader }: Measure): Size {
  return (value) => {
    const list = value as readonly unknown[];
    let size = listHeader(list.length);
    if (typeof element === 'number') return size + element * list.length;
    for (const item of list) size += element(item);
    return size;
  };
}

/** Returns a function that computes a cheap upper bound of an object's size, without scanning its strings. */
export function estimatedSize(fields: readonly NamedField[]): (value: object) => number {
  return objectSize(fields, ESTIMATE);
}

/** Returns a function that computes the exact size of an object by scanning all of its strings. */
export function exactSize(fields: readonly NamedField[]): (value: object) => number {
  return objectSize(fields, EXACT);
}

function objectSize(fields: readonly NamedField[], measure: Measure): (value: object) => number {
  let fixed = measure.listHeader(fields.filter(([, field]) => isAlwaysCounted(field)).length);
  const terms: string[] = [];
  const scope: Record<string, unknown> = {};
  for (const [index, [name, field]] of fields.entries()) {
    if (field.since.isUncounted === true) continue;
    const size = sizeOf(field.kind, measure);
    scope[`size${index}`] = size;
    const valueSize = typeof size === 'number' ? `${size}` : `size${index}(${fieldOfValue(name)})`;
    if (isAlwaysCounted(field)) {
      fixed += stringSize(name);
      terms.push(valueSize);
    } else {
      scope[`default${index}`] = field.defaultValue;
      const isSet = differsFromDefault(field, fieldOfValue(name), `default${index}`);
      terms.push(`(${isSet} ? ${stringSize(name)} + ${valueSize} : 0)`);
    }
  }
  return generated(`function size(value) { return ${[fixed, ...terms].join(' + ')}; }`, scope);
}

/**
 * Whether a field counts even when it is not set. Fields added after 8.3 do not, so that a batch that fitted in 8.3 still fits.
 */
function isAlwaysCounted({ since }: AnyField): boolean {
  return since.featureLevel === FEATURE_LEVELS.INITIAL;
}
