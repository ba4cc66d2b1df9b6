/** The `result` of a process instance or a decision: the value of the JSON text in the protocol's response. */
import type { JsonObject } from '../json-mapper.js';
import type { ProcessTypes } from './model-types.js';
import type { IfTyped, Unchecked } from './names.js';

/** It is always there, but optional without generated types, so that responses which a program's tests build still compile. */
export type WithResult<Value> = IfTyped<{ readonly result: Value }, { readonly result?: Value }>;

/** The variables of a completed instance: those that `Fetched` names, or all. */
export type ProcessResult<P extends string, Fetched, All = ProcessTypes<P>['variables']> = IfTyped<
  [Fetched] extends [never]
    ? All
    : Pick<All, Fetched & keyof All> & (Unchecked extends Fetched ? JsonObject : unknown),
  JsonObject
>;

/** The property is lazy and not enumerable, so the response still prints, compares and serializes as the protocol's. */
export function withResult<Response extends object, Value>(
  response: Response,
  parse: () => Value,
): Response & WithResult<Value> {
  let value: Value | undefined;
  // A mock transport may return the same object each time.
  return Object.defineProperty({ ...response }, 'result', {
    get: () => (value ??= parse()),
  });
}
