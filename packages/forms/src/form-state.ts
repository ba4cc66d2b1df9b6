/**
 * The state of a form that is filled with variables: the values of its fields, and the data that its expressions can read, as in
 * form-js.
 */
import { FeelContext, type FeelRuntime, type FeelValue, type Lookup } from '@grevy/feel';
import type { FieldContext } from './field-types.js';
import { type FormFeel, isExpression, memoized } from './form-feel.js';
import { type FormField, propertyOf } from './form-fields.js';
import type { Binding, Branch, Layout } from './form-layout.js';
import {
  childOf,
  isIndex,
  itemsOf,
  LazyContext,
  Masked,
  namesOf,
  type Value,
  UNKNOWN,
} from './form-values.js';
import { type Options, readOptions } from './options.js';

export interface FormState {
  readonly feel: FormFeel;
  /**
   * The form's root scope with the values that it had when it was opened, before any input. It is undefined if this object is
   * itself that initial state.
   */
  readonly opened: Scope | undefined;
  /**
   * Returns the value that an expression reads for a field. It is also called for a dynamic list, only to record that the list
   * was read.
   */
  read(instance: FieldInstance): FeelValue;
  /**
   * Returns whether a field is left out of the data that expressions read. That is the case if its "hide if" conditions are true
   * when they are evaluated with the values of all fields, hidden or not.
   */
  isFilteredOut(instance: FieldInstance): boolean;
}

/** The form as a whole, or one row of a dynamic list. */
export class Scope {
  readonly root: Scope;
  /** Caches the options of fields. Options that are the same in every row are cached in the root scope. */
  readonly options = new Map<FormField, Options | undefined>();
  readonly instanceOf: (binding: Binding) => FieldInstance = memoized(
    (binding) => new FieldInstance(binding, this),
  );

  /**
   * Creates the scope of the whole form or, if `list` is given, of one row of that dynamic list.
   * @param indexes the 1-based indexes of the enclosing rows and of this row
   */
  constructor(
    readonly state: FormState,
    readonly layout: Layout,
    readonly variables: Value,
    readonly list?: FieldInstance,
    readonly indexes: readonly number[] = [],
  ) {
    state.feel.budget.spend('field');
    this.root = list?.scope.root ?? this;
  }

  /** Resolves the names in an expression. Hidden fields are omitted, unless they are read through `this` or `parent` of a row. */
  readonly lookup: Lookup = (name) => this.#lookUp(name, this.root.#this(), true);

  /**
   * Like `lookup`, but it also sees the values of hidden fields. As in form-js, it is used for the "hide if" conditions, which
   * decide which fields are hidden in the first place.
   */
  readonly unfilteredLookup: Lookup = (name) => this.#lookUp(name, this.root.data(false), false);

  /**
   * Returns the scope's data: its variables, overlaid with the values of its fields. With `isFiltered`, hidden fields are left
   * out, and a list row with only hidden fields gives undefined.
   */
  readonly data: (isFiltered: boolean) => Value = memoized((isFiltered) =>
    this.#view(this.layout.tree, this.variables, isFiltered),
  );

  #this(): Value {
    const { opened = this } = this.state;
    if (this.list !== undefined) return this.data(false);
    // If a variable is missing because all its fields are hidden, expressions read the value that it had when the form was
    // opened.
    const get = (name: string): Value => {
      const value = childOf(this.data(true), name);
      return value === undefined ? childOf(opened.data(false), name) : value;
    };
    return new LazyContext(get, () => namesOf(this.data(false)));
  }

  #lookUp(name: string, data: Value, isFiltered: boolean): Value {
    const variable = childOf(data, name);
    if (variable !== undefined) return variable;
    if (name === 'this' || name === '_this_') return isFiltered ? this.#this() : this.data(false);
    if (name === 'i' || name === '_i_') {
      if (this.list !== undefined) this.state.read(this.list);
      return this.indexes;
    }
    if (name !== 'parent' && name !== '_parent_') return undefined;
    const parent = this.list?.scope;
    if (parent === undefined || !isFiltered) return parent?.data(false) ?? null;
    return new LazyContext(
      (inner) => parent.#lookUp(inner, parent.#this(), true),
      () => namesOf(parent.#this()),
    );
  }

  #view(node: Branch | Binding | undefined, variable: Value, isFiltered: boolean): Value {
    const { budget } = this.state.feel;
    budget.spend('value');
    if (node === undefined || (variable instanceof Masked && (node instanceof Map || node.row !== undefined)))
      return variable;
    if (!(node instanceof Map)) {
      const instance = this.instanceOf(node);
      const value = this.state.read(instance);
      if (isFiltered && !this.#remains(node, variable)) return undefined;
      return node.row === undefined ? value : instance.rowData(isFiltered);
    }
    const get = (name: string): Value => this.#view(node.get(name), childOf(variable, name), isFiltered);
    if (isFiltered && node !== this.root.layout.tree && !this.#remains(node, variable)) {
      // All fields of this object are hidden, so the object does not exist. The fields are read anyway, because each read is
      // recorded as a dependency. The expression is then evaluated again when one of them is shown.
      for (const name of node.keys()) get(name);
      return undefined;
    }
    const names = (): readonly string[] =>
      this.#namesIn(node, variable).filter(
        (name) => !isFiltered || this.#remains(node.get(name), childOf(variable, name)),
      );
    if (!isListBranch(node, variable)) return new LazyContext(get, names);
    const length = this.#namesIn(node, variable)
      .filter(isIndex)
      .reduce((most, name) => Math.max(most, Number(name) + 1), 0);
    budget.spend('value', length);
    return Array.from({ length }, (_, index) => get(String(index)) ?? null);
  }

  /**
   * Returns whether any part of the node is left after hidden fields are removed. It avoids reading field values, because each
   * read is recorded as a dependency: a condition on `a.b` would then also depend on `a.c`.
   */
  #remains(node: Branch | Binding | undefined, variable: Value): boolean {
    if (node === undefined || (node instanceof Map && variable instanceof Masked)) return true;
    if (node instanceof Map)
      return this.#namesIn(node, variable).some((name) =>
        this.#remains(node.get(name), childOf(variable, name)),
      );
    const instance = this.instanceOf(node);
    if (this.state.isFilteredOut(instance)) return false;
    const rows = node.row === undefined ? [] : instance.rows;
    return rows.length === 0 || rows.some((row) => row.#remains(row.layout.tree, row.variables));
  }

  #namesIn(branch: Branch, variable: Value): readonly string[] {
    const names = [...namesOf(variable), ...branch.keys()];
    this.state.feel.budget.spend('value', names.length + 1);
    return [...new Set(names)];
  }
}

/** Returns whether the keys of this branch are indexes into a list, as in `lines.0`. */
export function isListBranch([first]: Branch, variable: Value): boolean {
  return first !== undefined && isIndex(first[0]) && !(variable instanceof FeelContext);
}

/** The state of one form field or dynamic list in one scope, which is either the form itself or one row of a list. */
export class FieldInstance implements FieldContext {
  readonly field: FormField;
  readonly feel: FormFeel;
  readonly lookup: Lookup;
  /** The variable, or the part of it, that the field is bound to. */
  readonly variable: Value;
  /**
   * Whether the field's path runs into a value that is not an object, as `a.b` does if `a` is a string. That value is left as it
   * is, unless a person enters something into the field.
   */
  readonly isObstructed: boolean;
  readonly isDisabled: boolean;
  #readsMaskedValue = false;
  #shown: Value;
  #rows: readonly Scope[] | undefined;
  readonly #rowData: Value[] = [];

  constructor(
    readonly binding: Binding,
    readonly scope: Scope,
  ) {
    this.field = binding.field;
    this.feel = scope.state.feel;
    this.lookup = scope.lookup;
    this.feel.budget.spend('field', binding.path.length);
    this.isDisabled = binding.row === undefined && Boolean(this.field.properties['disabled']);
    let variable = scope.variables;
    let isObstructed = scope.list?.isObstructed ?? false;
    const isNoList = (): boolean =>
      variable !== undefined && variable !== null && itemsOf(variable) === undefined;
    for (const name of binding.path) {
      isObstructed ||= isNoList()
        ? !(variable instanceof FeelContext)
        : itemsOf(variable) !== undefined && !isIndex(name);
      variable = childOf(variable, name);
    }
    this.variable = variable;
    this.isObstructed = isObstructed || (binding.row !== undefined && isNoList());
  }

  /** The value that the field displays, given the variable that it is bound to. */
  get shown(): FeelValue {
    if (this.#shown !== undefined) return this.#shown;
    const {
      variable,
      binding: { type },
    } = this;
    const { defaultValue } = this.field.properties;
    // Computing the displayed value may evaluate the field's options, which may read this very value. The provisional value
    // prevents endless recursion in that case.
    this.#shown = type?.empty ?? null;
    if (variable instanceof Masked) this.#shown = variable;
    else if (variable !== undefined) this.#shown = type?.show(variable, this) ?? null;
    else if (defaultValue !== undefined && !this.isObstructed)
      this.#shown = type?.show(this.feel.constant(defaultValue), this) ?? null;
    return this.#shown;
  }

  get rows(): readonly Scope[] {
    if (this.#rows !== undefined) return this.#rows;
    const items = this.variable instanceof Masked ? [] : itemsOf(this.variable);
    const count = items?.length ?? Number(this.field.properties['defaultRepetitions'] ?? 1);
    const rows: Scope[] = [];
    while (rows.length < count) rows.push(this.rowOf(items?.[rows.length], rows.length));
    return (this.#rows = rows);
  }

  /** Replaces the rows of a list after a person has removed or added rows. */
  set rows(rows: readonly Scope[]) {
    this.#rows = rows;
  }

  rowOf(variables: Value, index: number): Scope {
    const { state, indexes } = this.scope;
    if (this.binding.row === undefined) throw new TypeError('Expected a dynamic list');
    return new Scope(state, this.binding.row, variables, this, [...indexes, index + 1]);
  }

  rowData(isFiltered: boolean): FeelValue {
    return (this.#rowData[Number(isFiltered)] ??= this.rows.map((row) => row.data(isFiltered) ?? null));
  }

  isHidden(lookup: Lookup = this.lookup): boolean {
    this.feel.budget.spend('value', this.binding.chain.length);
    return this.binding.chain.some((field) => this.isHiddenBy(field, lookup) === true);
  }

  /** Evaluates the "hide if" condition of `field`. Returns undefined if the condition needs a masked value. */
  isHiddenBy(field: FormField, lookup: Lookup = this.lookup): boolean | undefined {
    return (
      field.properties['conditional'] !== undefined &&
      this.#isMet(propertyOf(field, 'conditional.hide'), lookup)
    );
  }

  isReadOnly(): boolean {
    return (
      this.binding.chain.some((field) => this.isReadOnlyBy(field)) || this.scope.list?.isReadOnly() === true
    );
  }

  isReadOnlyBy({ properties: { disabled, readonly } }: FormField): boolean {
    return (
      Boolean(disabled) ||
      (isExpression(readonly) ? this.#isMet(readonly, this.lookup) !== false : Boolean(readonly))
    );
  }

  evaluate(property: unknown, runtime?: Partial<FeelRuntime>): FeelValue {
    const value = this.feel.evaluate(property, this.lookup, runtime);
    this.#readsMaskedValue ||= value === UNKNOWN;
    return value;
  }

  /** Returns whether the field's options, or any of its conditions and expressions evaluated so far, depend on a masked value. */
  needsMaskedValue(): boolean {
    if (this.binding.type?.offeredPart !== undefined && this.options() === undefined) return true;
    this.scope.state.isFilteredOut(this);
    return this.#readsMaskedValue;
  }

  options(): Options | undefined {
    const { field, feel } = this;
    const { valuesKey, values, valuesExpression } = field.properties;
    const { options } = feel.namesIn(valuesExpression).some((name) => ROW_NAME.test(name))
      ? this.scope
      : this.scope.root;
    if (!options.has(field)) {
      const source =
        typeof valuesKey === 'string'
          ? childOf(this.#openedForm.data(false), valuesKey)
          : this.evaluate(values ?? valuesExpression ?? DEFAULT_OPTIONS);
      options.set(field, readOptions(source ?? null, feel.budget));
    }
    return options.get(field);
  }

  /** Returns a field's value without the selected choices that are not among its options. */
  offeredPart(value: FeelValue): FeelValue {
    const { type } = this.binding;
    return type?.offeredPart === undefined ? value : type.offeredPart(value, this);
  }

  #isMet(condition: unknown, lookup: Lookup): boolean | undefined {
    const isMet = this.feel.isMet(condition, lookup);
    this.#readsMaskedValue ||= isMet === undefined;
    return isMet;
  }

  get #openedForm(): Scope {
    return this.scope.state.opened ?? this.scope.root;
  }
}

const ROW_NAME = /^_?(?:this|parent|i)_?$/;

/** The options of a field that has no source of options. As in form-js, there is the single option `value`. */
const DEFAULT_OPTIONS = ['value'];
