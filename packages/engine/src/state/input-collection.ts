/**
 * The stored input collection of a multi-instance body, if the body evaluates its collection only once (spec 30 §14). It is
 * removed with the body.
 */
import { object, type Infer } from '@grevy/protocol/schema';

const sourceVariable = object((field) => ({ name: field.identifier(), value: field.jsonText() }));

export const inputCollection = object((field) => ({
  /** The JSON text of each item; empty if `isTooLarge`. */
  items: field.identifiers(),
  /**
   * Whether the items were too large to store. They are then computed by evaluating the expression against `sourceVariables` (ADR
   * 271).
   */
  isTooLarge: field.boolean(false),
  sourceVariables: field.listOf(sourceVariable),
}));
export type InputCollection = Infer<typeof inputCollection>;

export function bytesOfInputCollection({ items, sourceVariables }: InputCollection): number {
  return [...items, ...sourceVariables.map(({ value }) => value)].reduce(
    (bytes, text) => bytes + text.length,
    0,
  );
}
