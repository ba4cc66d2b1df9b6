/**
 * Generates a specialized function for each schema (ADR 3). Each property access then sees only one object shape, which V8
 * optimizes far better than a generic loop over the fields.
 * Invariant: the source code is built only from schemas, never from user input.
 */

/** Compiles the source code of a function. The code can refer to the members of `scope` by name. */
export function generated<F>(source: string, scope: Readonly<Record<string, unknown>>): F {
  // oxlint-disable-next-line typescript/no-implied-eval -- the one place, under the invariant above
  const make = new Function(...Object.keys(scope), `'use strict'; return ${source};`);
  return (make as (...values: unknown[]) => F)(...Object.values(scope));
}

/** Source text that reads a field of the parameter `value`. */
export function fieldOfValue(name: string): string {
  return `value[${JSON.stringify(name)}]`;
}
