/**
 * The location of a string in which an input mapping has put references to secrets (spec 36 §7, ADR 225). It never contains a
 * secret's value.
 */
import type { Infer } from '../schema/description.js';
import { object } from '../schema/object.js';

const secretReference = object((field) => ({
  name: field.identifier(),
  /** The offset at which `camunda.secrets.<name>` begins in the string that contains this reference, in UTF-16 units. */
  offset: field.int(),
}));

export const secretPlace = object((field) => ({
  /** The name of the variable, and then the keys and list indexes that lead to the string. */
  path: field.identifiers(),
  /** The string that the mapping produced. If the variable has a different string at this path, it has been overwritten since. */
  text: field.string(),
  /** The secret references in `text`, in ascending order of their offsets. */
  references: field.listOf(secretReference),
}));
export type SecretPlace = Infer<typeof secretPlace>;

export const NO_SECRET_PLACES: readonly SecretPlace[] = [];
