/** Compares the shape of a value with the shape that the contract demands. An unknown value fits everything. */
import { allows, kindsOf, optionsOf, type Kind, type ObjectShape, type Shape } from '../shape.js';
import { formatMismatch } from './time-formats.js';
import { listed, suggestion, type Violation } from './violation.js';

/** A value that does not fit the contract. Its message continues a sentence such as "The job type 'charge' needs". */
export type Misfit = Pick<Violation, 'kind' | 'message' | 'isUnproven'> & {
  readonly name: string;
  readonly option?: unknown;
};

const KIND_NAMES: Readonly<Record<Kind, string>> = {
  string: 'a string',
  number: 'a number',
  boolean: 'a boolean',
  temporal: 'a date, time or duration',
  object: 'an object',
  list: 'a list',
  unknown: 'any value',
};

/**
 * Yields the ways in which the shape `given` does not fit the shape `needed`.
 * @param isExact whether every alternative of the value can occur. If false, it is enough that one alternative fits.
 */
export function* misfits(name: string, given: Shape, needed: Shape, isExact: boolean): Generator<Misfit> {
  if (needed.scalars.has('unknown') || given === needed) return;
  const failing = <Each>(all: readonly Each[], fits: (each: Each) => boolean): readonly Each[] =>
    !isExact && (given.scalars.has('unknown') || all.some(fits)) ? [] : all.filter((each) => !fits(each));
  const accepted = kindsOf(needed);
  const kinds = failing(
    [...kindsOf(given)],
    (kind) => kind === 'unknown' || accepted.has(kind === 'temporal' ? 'string' : kind),
  );
  const expected = `'${name}' as ${formatKinds(accepted)}`;
  if (kinds.length > 0) {
    yield {
      kind: 'type-mismatch',
      name,
      message: `${expected}, but gets ${formatKinds(kinds)}.`,
      isUnproven: kinds.length < kindsOf(given).size,
    };
    return;
  }
  const mismatch = formatMismatch(name, given, needed);
  if (mismatch !== undefined) yield { kind: 'type-mismatch', name, message: mismatch, isUnproven: true };
  if (given.scalars.has('null') && !needed.scalars.has('null'))
    yield { kind: 'type-mismatch', name, message: `${expected}, but it can be null.`, isUnproven: true };
  const [option] = failing(optionsOf(given), (each) => allows(needed, each));
  if (option !== undefined && optionsOf(needed).length > 0)
    yield {
      kind: 'impossible-option',
      name,
      option,
      message: `'${name}' to be ${formatOptions(needed)}, but it can be ${JSON.stringify(option)}.`,
    };
  if (given.item && needed.item)
    yield* misfits(`${name}[]`, given.item, needed.item, isExact && given.isFiltered !== true);
  if (given.object && needed.object) yield* misfitsOfFields(`${name}.`, given.object, needed.object, isExact);
}

export function* misfitsOfFields(
  prefix: string,
  given: ObjectShape,
  needed: ObjectShape,
  isExact: boolean,
): Generator<Misfit> {
  for (const [name, { shape, isOptional }] of needed.fields) {
    const field = given.fields.get(name);
    if (field !== undefined) yield* misfits(prefix + name, field.shape, shape, isExact);
    if (isOptional === true) continue;
    if (field === undefined && given.extent !== 'partial')
      yield {
        kind: 'missing-input',
        name: prefix + name,
        message: `'${prefix}${name}', which is missing.${suggestion(name, given.fields)}`,
      };
    if (field?.isDeclaredOptional === true && isExact)
      yield {
        kind: 'missing-input',
        name: prefix + name,
        message: `'${prefix}${name}', which its writer may omit.`,
        isUnproven: true,
      };
  }
}

export function isAlwaysNull(shape: Shape): boolean {
  return kindsOf(shape).size === 0 && shape.scalars.has('null');
}

export function formatOptions(shape: Shape): string {
  return listed(
    optionsOf(shape).map((option) => JSON.stringify(option)),
    ' or ',
  );
}

export function formatKinds(kinds: Iterable<Kind>): string {
  return [...kinds].map((kind) => KIND_NAMES[kind]).join(' or ') || 'null';
}
