/**
 * Converts the binary form of an object directly to JSON bytes, without creating objects or strings.
 * Invariant: the result is byte for byte the same as what `object-json.ts` writes for the decoded object.
 */
import { base64 } from '../base64.js';
import type { BatchReader } from '../codec/batch-reader.js';
import type { JsonBytes } from '../codec/json-bytes.js';
import { utf8Bytes } from '../codec/text-encoding.js';
import { FIELDS_PER_MASK } from '../codec/wire.js';
import { jsonString } from '../json-string.js';
import { isKey } from '../key.js';
import { MAX_REMEMBERED_FORMS } from '../limits.js';
import type { FieldKind, NamedField } from './description.js';
import { constantMembers, jsonWriterOf } from './object-json.js';
import { readMask, readNextMask } from './object-reader.js';
import { isNewerThan, isShownIn, type RecordFormat } from './since.js';

/** Reads a binary value and writes its JSON. */
type Copy = (source: BatchReader, target: JsonBytes) => void;
/** Advances the reader past a value. */
type Skip = (source: BatchReader) => void;

const TRUE = utf8Bytes('true');
const FALSE = utf8Bytes('false');
const COMMA = utf8Bytes(',');
const LIST_START = utf8Bytes('[');
const LIST_END = utf8Bytes(']');

function copierOf(kind: FieldKind, format: RecordFormat): Copy {
  switch (kind.name) {
    case 'string':
      return (source, target) => {
        source.skipString();
        target.writeString(source.bytes, source.text.start, source.text.end);
      };
    case 'jsonText':
      return (source, target) => {
        source.skipJson();
        target.writeString(source.bytes, source.text.start, source.text.end);
      };
    case 'identifier':
      return (source, target) => {
        source.skipIdentifier();
        target.writeString(source.bytes, source.text.start, source.text.end);
      };
    case 'document':
      return (source, target) => {
        source.skipJson();
        target.write(source.bytes.subarray(source.text.start, source.text.end));
      };
    case 'int':
    case 'long':
      return (source, target) => {
        target.writeInteger(source.readSigned());
      };
    case 'key':
      return (source, target) => {
        target.writeKey(source.readKey());
      };
    case 'keyOrCount':
      return (source, target) => {
        const value = source.readSigned();
        if (isKey(value)) target.writeKey(value);
        else target.writeInteger(value);
      };
    case 'boolean':
      return (source, target) => {
        target.write(source.readByte() === 1 ? TRUE : FALSE);
      };
    case 'bytes':
      return (source, target) => {
        source.skipString();
        target.write(utf8Bytes(`"${base64(source.bytes.subarray(source.text.start, source.text.end))}"`));
      };
    case 'enumeration': {
      const names = kind.names.map((name) => utf8Bytes(jsonWriterOf(kind, format)(name)));
      return (source, target) => {
        target.write(oneOf(names, source.readUnsigned(), source));
      };
    }
    case 'list':
      return listCopier(copierOf(kind.element, format));
    case 'object':
      return kind.schema.copyJson[format];
    case 'variant': {
      const copiers = Object.values(kind.variants).map(({ copyJson }) => copyJson[format]);
      return (source, target) => {
        oneOf(copiers, source.readByte(), source)(source, target);
      };
    }
  }
}

function listCopier(copyElement: Copy): Copy {
  return (source, target) => {
    const length = source.readUnsigned();
    target.write(LIST_START);
    for (let i = 0; i < length; i++) {
      if (i > 0) target.write(COMMA);
      copyElement(source, target);
    }
    target.write(LIST_END);
  };
}

function skipperOf(kind: FieldKind): Skip {
  switch (kind.name) {
    case 'string':
    case 'bytes':
      return (source) => {
        source.skipString();
      };
    case 'jsonText':
    case 'document':
      return (source) => {
        source.skipJson();
      };
    case 'identifier':
      return (source) => {
        source.skipIdentifier();
      };
    case 'int':
    case 'long':
    case 'keyOrCount':
      return (source) => {
        source.readSigned();
      };
    case 'key':
      return (source) => {
        source.readKey();
      };
    case 'boolean':
      return (source) => {
        source.readByte();
      };
    case 'enumeration':
      return (source) => {
        source.readUnsigned();
      };
    case 'list': {
      const skipElement = skipperOf(kind.element);
      return (source) => {
        const length = source.readUnsigned();
        for (let i = 0; i < length; i++) skipElement(source);
      };
    }
    case 'object':
      return (source) => {
        kind.schema.skip(source);
      };
    case 'variant': {
      const schemas = Object.values(kind.variants);
      return (source) => {
        oneOf(schemas, source.readByte(), source).skip(source);
      };
    }
  }
}

function oneOf<T>(choices: readonly T[], number: number, source: BatchReader): T {
  const choice = choices[number];
  if (choice === undefined)
    throw source.error(`Expected one of ${choices.length} choices, but was number ${number}`);
  return choice;
}

/** Returns the bit mask of the fields that Zeebe 8.3 lacks. */
function maskOfNewer(fields: readonly NamedField[]): number {
  return fields.reduce(
    (mask, [, { since }], index) => (isNewerThan('8.3', since) ? mask | (1 << index) : mask),
    0,
  );
}

/** Returns a function that skips an object with these fields. */
export function objectSkipper(fields: readonly NamedField[]): Skip {
  const covered = fields.slice(0, FIELDS_PER_MASK);
  const skips = covered.map(([, field]) => skipperOf(field.kind));
  if (fields.length > FIELDS_PER_MASK) skips.push(objectSkipper(fields.slice(FIELDS_PER_MASK)));
  const newer = maskOfNewer(covered);
  return (source) => {
    let mask = readMask(source, fields.length);
    if ((mask & newer) !== 0) source.hasMetNewerFields = true;
    for (let i = 0; mask !== 0; i++, mask >>>= 1) {
      if ((mask & 1) === 1) (skips[i] as Skip)(source);
    }
  };
}

/**
 * A JSON template for all objects that have the same field mask. Each step writes constant text (field names and default values)
 * and then copies one stored field.
 */
interface Form {
  readonly steps: readonly { readonly text: Uint8Array; readonly copy: Copy }[];
  readonly end: Uint8Array;
}

/** Returns a function that converts a binary object with these fields to JSON. The constant fields come last. */
export function objectCopier(
  fields: readonly NamedField[],
  constants: Readonly<Record<string, string>>,
  format: RecordFormat,
): Copy {
  const copyFields = fieldsCopier(fields, 0, constantMembers(fields, constants, format), format);
  return (source, target) => copyFields(source, target, readMask(source, fields.length));
}

/**
 * Returns a function that writes the JSON of an object's fields from index `start` on. The function's caller must already have
 * read the bit mask that says which of these fields are stored.
 */
function fieldsCopier(
  allFields: readonly NamedField[],
  start: number,
  constants: readonly string[],
  format: RecordFormat,
): (source: BatchReader, target: JsonBytes, mask: number) => void {
  const next = start + FIELDS_PER_MASK;
  const fields = allFields.slice(start, next);
  const copyRest = next < allFields.length ? fieldsCopier(allFields, next, constants, format) : undefined;
  const copiers = fields.map(([, field]): Copy =>
    isShownIn(format, field.since) ? copierOf(field.kind, format) : skipperOf(field.kind),
  );
  const newer = maskOfNewer(fields);
  const forms = new Map<number, Form>();

  const formOf = (mask: number, source: BatchReader): Form => {
    const steps: { readonly text: Uint8Array; readonly copy: Copy }[] = [];
    let text = start === 0 ? '{' : '';
    let isFirst = !allFields.slice(0, start).some(([, { since }]) => isShownIn(format, since));
    fields.forEach(([name, { kind, since, defaultValue }], index) => {
      const isWritten = ((mask >> index) & 1) === 1;
      if (!isWritten && defaultValue === undefined)
        throw source.error(`Expected the field ${name}, but it is missing`);
      if (isShownIn(format, since)) {
        text += `${isFirst ? '' : ','}${jsonString(name)}:`;
        isFirst = false;
        if (!isWritten) text += jsonWriterOf(kind, format)(defaultValue);
      }
      if (!isWritten) return;
      steps.push({ text: utf8Bytes(text), copy: copiers[index] as Copy });
      text = '';
    });
    if (copyRest === undefined)
      text += `${!isFirst && constants.length > 0 ? ',' : ''}${constants.join(',')}}`;
    return { steps, end: utf8Bytes(text) };
  };

  return (source, target, mask) => {
    if ((mask & newer) !== 0) source.hasMetNewerFields = true;
    let form = forms.get(mask);
    if (form === undefined) {
      form = formOf(mask, source);
      if (forms.size >= MAX_REMEMBERED_FORMS) forms.clear();
      forms.set(mask, form);
    }
    for (const { text, copy } of form.steps) {
      target.write(text);
      copy(source, target);
    }
    target.write(form.end);
    copyRest?.(source, target, readNextMask(source, mask, allFields.length - next));
  };
}
