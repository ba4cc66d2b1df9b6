/** The `result` of a process instance or a decision: the value of the JSON text in the protocol's response. */
import type { JsonObject } from '../json-mapper.js';
import type { ProcessTypes } from './model-types.js';
import type { IfTyped, Unchecked } from './names.js';

/**
 * Adds `result` to a response. The field is always set, but without generated types it is optional, so that mock responses in a
 * program's tests still compile.
 */
export type WithResult<Value> = IfTyped<{ readonly result: Value }, { readonly result?: Value }>;

/** The variables of a completed instance: those that `Fetched` names, or all. */
export type ProcessResult<P extends string, Fetched, All = ProcessTypes<P>['variables']> = IfTyped<
  [Fetched] extends [never]
    ? All
    : Pick<All, Fetched & keyof All> & (Unchecked extends Fetched ? JsonObject : unknown),
  JsonObject
>;

/**
 * Adds `result` as a lazy, non-enumerable property, so the response still prints, compares and serializes like the protocol's
 * message.
 */
export function withResult<Response extends object, Value>(
  response: Response,
  parse: () => Value,
): Response & WithResult<Value> {
  let value: Value | undefined;
  // The response is copied, because a mock transport may return the same object each time.
  return Object.defineProperty({ ...response }, 'result', {
    get: () => (value ??= parse()),
  });
}
