/** Finds the values that JSON would change without an error, such as a promise, which it writes as `{}`. */

/** The kinds of objects whose content JSON would lose, because it is not in their enumerable properties. */
const OPAQUE_KINDS: ReadonlySet<string> = new Set(['Map', 'Set', 'Error']);
const WRITABLE_KINDS: ReadonlySet<string> = new Set(['Object', 'Array', 'String', 'Number', 'Boolean']);

/**
 * A replacer for `stringify` that replaces nothing.
 * @throws TypeError for a value that JSON cannot represent
 */
export function rejectLossyValue(this: object, name: string, value: unknown): unknown {
  // `JSON.stringify` passes the result of `toJSON`, which is null for an invalid date.
  const loss = lossOf(value === null ? Reflect.get(this, name) : value, this);
  if (loss === undefined) return value;
  const place = Array.isArray(this)
    ? `item ${name} of a list`
    : name === ''
      ? 'the whole value'
      : `"${name}"`;
  throw new TypeError(`Variables must be JSON, but ${place} is ${loss}`);
}

function lossOf(value: unknown, holder: object): string | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : String(value);
  if (typeof value === 'symbol') return 'a symbol';
  if (typeof value === 'function') return isClassInstance(holder) ? undefined : 'a function';
  if (typeof value !== 'object' || value === null) return undefined;
  // Unlike `instanceof`, the tag also identifies the objects of another realm, such as the sandbox of a test runner.
  const kind = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (kind === 'Date') return Number.isNaN(Number(value)) ? 'an invalid Date' : undefined;
  if ('toJSON' in value && typeof value.toJSON === 'function') return undefined;
  if ('then' in value && typeof value.then === 'function') return 'a Promise; await it first';
  if (WRITABLE_KINDS.has(kind)) return undefined;
  const isOpaque = OPAQUE_KINDS.has(kind) || ArrayBuffer.isView(value) || Object.keys(value).length === 0;
  return isOpaque ? `an instance of ${kind}` : undefined;
}

/** Whether the object is a class instance, whose function properties are methods rather than data. */
function isClassInstance(value: object): boolean {
  const prototype = Reflect.getPrototypeOf(value);
  return !Array.isArray(value) && prototype !== null && Reflect.getPrototypeOf(prototype) !== null;
}
