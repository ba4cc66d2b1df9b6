/** The names that an expression sees, and what the analysis records when an expression reads them. */
import type { Node } from '@grevy/feel/syntax';
import type { FormField } from '@grevy/forms';
import type { XmlElement } from '@grevy/xml';
import { isUnknown, type Field, type Fields, type Kind, type Shape } from './shape.js';

export interface Scope {
  readonly parent: Scope | undefined;
  readonly fields: Fields;
  /**
   * Whether the scope may have further names that the analysis does not know. An example is the scope of a filter on a list whose
   * items have unknown fields.
   */
  readonly isOpen?: boolean;
  /** Whether the names are the keys of a context that the expression builds. */
  readonly isContext?: boolean;
  /** Returns the value that a variable of the enclosing scopes has at one point of the process. */
  readonly resolve?: (name: string) => Value | undefined;
}

export interface Value {
  /** The shape as FEEL reads it, which includes null if the variable may be absent. */
  readonly shape: Shape;
  /** The shape of the value if the variable is present. */
  readonly written: Shape;
  /**
   * Whether the variable exists here. `missing`: no write reaches the read. `skipped`: some path avoids all writes. `optional`: a
   * writer may omit it.
   */
  readonly presence: 'missing' | 'skipped' | 'optional' | 'present';
  /**
   * Whether the variable can really have each of the types in `shape` here. It is false if a condition on the path may have ruled
   * one out.
   */
  readonly isExact: boolean;
  /** If conditions decide whether this variable is null, the variables that those conditions test. */
  readonly chosenBy: readonly string[];
  /** Whether the value comes from a variable that the engine has stored, rather than from the target of an earlier mapping. */
  readonly isStored?: boolean;
  /** The variables that gateway conditions have tested on the path to the element that reads this value. */
  readonly tested: readonly string[];
}

export function presentValue(shape: Shape): Value {
  return { shape, written: shape, presence: 'present', isExact: false, chosenBy: [], tested: [] };
}

export const EMPTY_SCOPE: Scope = { parent: undefined, fields: new Map() };

/** The scope and those around it, from the inside out. */
export function* chainOf(scope: Scope | undefined): Generator<Scope> {
  for (let current = scope; current !== undefined; current = current.parent) yield current;
}

export function lookUp(scope: Scope, name: string): Field | undefined {
  for (const { fields } of chainOf(scope)) if (fields.has(name)) return fields.get(name);
  return undefined;
}

/**
 * Returns the names in scope that a misspelt name may stand for. The keys of a FEEL context are excluded, because a key often
 * resembles its value on purpose, as in `{author_name: authorName}`.
 */
export function namesIn(scope: Scope): readonly Fields[] {
  return [...chainOf(scope)].flatMap(({ fields, isContext }) => (isContext === true ? [] : fields));
}

export function withNames(parent: Scope, names: readonly string[], shape: Shape): Scope {
  return { parent, fields: new Map(names.map((name) => [name, { shape }])) };
}

/** Returns a scope in which the item's fields are visible as plain names, as in a filter or in the loop of a template. */
export function withFieldsOf(parent: Scope, item: Shape): Scope {
  const isOpen = isUnknown(item) || item.object?.extent === 'partial';
  return { parent, fields: item.object?.fields ?? EMPTY_SCOPE.fields, isOpen };
}

export interface Place {
  readonly file: string;
  /** The XML element. It is absent if the place is in a form file. */
  readonly xml?: XmlElement | undefined;
  readonly field?: FormField | undefined;
  /** The line number. It is set only if the place is in a contract. */
  readonly line?: number;
}

export type Read = ReadSubject & {
  /** Whether the expression tests for null here, or evaluates this read only under a condition. */
  readonly isConditional?: boolean;
};

type ReadSubject =
  | {
      readonly kind: 'variable';
      readonly name: string;
      readonly scope: Scope;
      readonly found: Field | undefined;
      /**
       * Whether the name might not be a variable at all, but a field of a list item whose fields are unknown, as `price` in
       * `items[price > 5]`.
       */
      readonly mayBeField: boolean;
      /** The variable's value. It is undefined for a name that the expression itself binds. */
      readonly value: Value | undefined;
      /** Whether the expression expects that the variable may be null. */
      readonly isGuarded: boolean;
      /**
       * Whether the expression explicitly tests the variable for null, or gives it a default. A comparison such as `paid = true`
       * does not fail for null, but does not count.
       */
      readonly handlesNull: boolean;
    }
  /** A read of a field, such as `b` in `a.b`, that the known type of the object `owner` does not have. */
  | { readonly kind: 'missing-field'; readonly name: string; readonly owner: Operand }
  /** A read of a field that the known type of the object `owner` does not list, although that type allows further fields. */
  | { readonly kind: 'unlisted-field'; readonly name: string; readonly owner: Operand }
  /**
   * A value is used as an operand of an operator or a function, whose result is null unless the value has one of the `accepted`
   * types.
   */
  | {
      readonly kind: 'operand';
      readonly operand: Operand;
      readonly of: string;
      readonly accepted: readonly Kind[];
    }
  /** A test such as `x in [1, 2] and y`. The parser reads it as `x in ([1, 2] and y)`, and does the same for `or`. */
  | { readonly kind: 'ungrouped-test'; readonly operand: Operand; readonly operator: 'and' | 'or' }
  /** A comparison of an operand with `other`, which is a literal or a name that is in no scope. */
  | {
      readonly kind: 'comparison';
      readonly operand: Operand;
      readonly other: Node;
      readonly isEquality: boolean;
    };

export interface Operand {
  readonly shape: Shape;
  /** The last segment of the operand's path, or undefined if the operand is computed. */
  readonly name: string | undefined;
  readonly isVariable?: boolean;
  /** Whether the operand is an item of a list. `name` then names the list, and `shape` describes its items. */
  readonly isItem?: boolean;
}

export type OnRead = (read: Read, place: Place) => void;
