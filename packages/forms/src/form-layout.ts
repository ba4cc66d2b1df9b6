/** Maps the fields of a form to the variable paths at which their values are stored. */
import { fieldsOfForm, type FormField, hasRows, parseForm } from './form-fields.js';
import { MAX_FORM_DEPTH } from './limits.js';
import { FIELD_TYPES, type FieldType } from './field-types.js';
import type { FormBudget } from './form-budget.js';

/** A field with a value, or a dynamic list. */
export interface Binding {
  readonly field: FormField;
  /** The path of the value, relative to the form or to the row that contains the field. */
  readonly path: readonly string[];
  /**
   * The field and the groups that enclose it, up to the form or the dynamic list's row. Each of them can hide the field or make
   * it read-only.
   */
  readonly chain: readonly FormField[];
  /** The field's type, or undefined if the binding is a dynamic list. */
  readonly type: FieldType | undefined;
  /** The layout of a list's rows. */
  readonly row: Layout | undefined;
}

/** A tree of a form's fields, with one level for each segment of the variable paths that they are bound to. */
export type Branch = Map<string, Branch | Binding>;

/** The bindings of a form, or of one row of a dynamic list. */
export interface Layout {
  readonly bindings: Binding[];
  readonly tree: Branch;
}

export interface FormLayout extends Layout {
  /** All components in document order, including those without a value. */
  readonly fields: readonly FormField[];
}

interface Place extends Pick<Binding, 'path' | 'chain'> {
  readonly layout: Layout;
  readonly depth: number;
}

/** Builds a form's layout. Returns undefined if the form is not JSON, is nested too deeply, or binds a value twice. */
export function layoutOf(json: string, budget: FormBudget): FormLayout | undefined {
  budget.spend('character', json.length);
  const form = parseForm(json);
  if (form === undefined) return undefined;
  const root: FormLayout = { bindings: [], tree: new Map(), fields: [...fieldsOfForm(form)] };
  const places = new Map<FormField | undefined, Place>([
    [undefined, { layout: root, path: [], chain: [], depth: 0 }],
  ]);
  for (const field of root.fields) {
    const outer = places.get(field.parent);
    if (outer === undefined) continue;
    const depth = outer.depth + Math.max(1, field.binding.length);
    if (depth > MAX_FORM_DEPTH) return undefined;
    budget.spend('field', depth);
    const path = [...outer.path, ...field.binding];
    const chain = [...outer.chain, field];
    const type = FIELD_TYPES.get(field.type);
    const isList = hasRows(field);
    if (type === undefined && !isList) places.set(field, { layout: outer.layout, path, chain, depth });
    else if (field.binding.length > 0) {
      const row: Layout | undefined = isList ? { bindings: [], tree: new Map() } : undefined;
      if (!bind(outer.layout, { field, path, chain, type, row })) return undefined;
      if (row !== undefined) places.set(field, { layout: row, path: [], chain: [], depth });
    }
  }
  return root;
}

function bind({ bindings, tree }: Layout, binding: Binding): boolean {
  let branch = tree;
  for (const name of binding.path.slice(0, -1)) {
    const next: Branch | Binding = branch.get(name) ?? new Map();
    if (!(next instanceof Map)) return false;
    branch.set(name, next);
    branch = next;
  }
  const name = binding.path.at(-1) ?? '';
  if (branch.has(name)) return false;
  branch.set(name, binding);
  bindings.push(binding);
  return true;
}
