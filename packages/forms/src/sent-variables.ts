/**
 * Computes the variables that an open form sends, by merging its fields into the latest variables. An editable field is sent even
 * if the person has not touched it, because the process has to get the value that this person saw. If somebody else has changed
 * that value since, the form is outdated.
 */
import { FeelContext, type FeelValue, MapContext } from '@grevy/feel';
import type { FilledField, FilledRow } from './filled-field.js';
import type { FilledForm, Variables } from './filled-form.js';
import { PLACEHOLDER, readValue, readVariable, writeValue } from './form-json.js';
import type { Binding, Branch } from './form-layout.js';
import { isListBranch } from './form-state.js';
import { childOf, isEmpty, itemsOf, Masked, namesOf, type Value } from './form-values.js';
import { hasRules } from './validation-rules.js';

export interface SentVariables {
  /** The variables to send, as a JSON object with a placeholder for each masked value. */
  readonly variables: string;
  /**
   * The value for `Submission.keptValues`. It maps the JSON Pointer of each placeholder in the sent variables to the pointer of
   * the stored value that the placeholder stands for. It also lists the masked fields that have validation rules, because only
   * the server knows their values and can validate them.
   */
  readonly keptValues: Readonly<Record<string, string>>;
}

/** Thrown if sending the form would undo another person's change that the form does not show. */
export class OutdatedForm extends Error {}

/** Thrown if sending the form would store the placeholder in place of the masked part of a string. */
export class HiddenPartSent extends Error {}

interface Patch {
  /**
   * Whether the patch really changes a value. It is false for a form field that the person has not touched and that is empty or
   * unchanged. Such a field is written into an existing object variable only if another field changes that object anyway. Even
   * then, it never overwrites a value of a different type.
   */
  readonly isChange: boolean;
  applyTo(value: Value): FeelValue;
}

/**
 * Returns the variables that the form sends.
 * @throws OutdatedForm if that would undo another person's change
 * @throws HiddenPartSent if that would store a placeholder inside a string
 */
export function sentVariables(form: FilledForm, latestVariables: Variables = form.variables): SentVariables {
  const sent = new Map<string, FeelValue>();
  for (const [name, node] of form.layout.tree) {
    const [original, latest] = [form.variables, latestVariables].map((variables) =>
      readVariable(name, variables.get(name), form.feel.budget, {
        keepsNumberTexts: true,
        hasMasks: form.hasMasks,
      }),
    );
    const patch = patchOf(node, form.root, original, latest);
    if (patch === undefined) continue;
    const value = !patch.isChange && latest !== undefined ? latest : patch.applyTo(latest);
    const isPartlyHidden = [form.variables, latestVariables].some((variables) =>
      hasHiddenPart(variables.get(name), form),
    );
    if (!isPartlyHidden || !hasHiddenPart(writeValue(value), form)) sent.set(name, value);
    else if (patch.isChange) throw new HiddenPartSent();
  }
  const keptValues: Record<string, string> = {};
  for (const { value, isHidden, opened } of form.fields)
    if (value instanceof Masked && !isHidden && hasRules(opened.field))
      keptValues[value.pointer] = value.pointer;
  const variables = writeValue(
    new MapContext(sent, 'itself'),
    (masked, pointer) => (keptValues[pointer] = masked.pointer),
  );
  return { variables, keptValues };
}

function hasHiddenPart(json: string | undefined, { feel, hasMasks }: FilledForm): boolean {
  let isFound = false;
  if (hasMasks && json?.includes(PLACEHOLDER) === true)
    readValue(json, feel.budget, { onHiddenPart: () => (isFound = true) });
  return isFound;
}

/** Returns the changes that the form makes at one node of its layout, or undefined if it sends nothing there. */
function patchOf(node: Branch | Binding, row: FilledRow, original: Value, latest: Value): Patch | undefined {
  const field = node instanceof Map ? undefined : row.fields.get(node.field);
  if (field?.isHidden === true || field?.opened.isDisabled === true) return undefined;
  if (field?.isList === false) {
    const patch = patchOfField(field, original, latest);
    if (patch !== undefined && hasChanged(original, latest) && !isSame(field.value, latest))
      throw new OutdatedForm();
    return patch;
  }
  if (original instanceof Masked) return undefined;
  const patch =
    node instanceof Map
      ? patchOfBranch(node, row, original, latest)
      : field && patchOfList(field, original, latest);
  // Only its position identifies a row. After any change of a list, an entry or a masked value could end up in the wrong row.
  const isList = field !== undefined || itemsOf(original) !== undefined;
  if (patch !== undefined && (latest instanceof Masked || (isList && hasChanged(original, latest))))
    throw new OutdatedForm();
  return patch;
}

function patchOfField(field: FilledField, original: Value, latest: Value): Patch | undefined {
  const { value, change, isEditable, opened } = field;
  const write = (isChange: boolean, written = value): Patch => ({ isChange, applyTo: () => written });
  if (change !== undefined) return write(true);
  if (value instanceof Masked || latest instanceof Masked || (!isEditable && latest !== undefined))
    return undefined;
  if (opened.isObstructed) return write(false);
  // An unticked checkbox sends false even if its variable is null, because null would mean "not answered". This matters in a
  // multi-instance task, whose output element starts as null.
  const isNo = opened.field.type === 'checkbox' && value === false;
  if (latest === undefined || (latest === null && isNo)) return write(isNo ? isEditable : !isEmpty(value));
  return isSame(original, latest) ? write(false, latest) : write(true);
}

function patchOfBranch(branch: Branch, row: FilledRow, original: Value, latest: Value): Patch | undefined {
  const patches = new Map<string, Patch>();
  for (const [name, node] of branch) {
    const patch = patchOf(node, row, childOf(original, name), childOf(latest, name));
    if (patch !== undefined) patches.set(name, patch);
  }
  if (patches.size === 0) return undefined;
  const isChange = [...patches.values()].some((patch) => patch.isChange);
  const applyTo = (value: Value): FeelValue => {
    const isList = isListBranch(branch, value);
    const fits = isList ? itemsOf(value) !== undefined : value instanceof FeelContext;
    if (!fits && value !== undefined && !isChange) return value;
    const entries = new Map(fits ? namesOf(value).map((name) => [name, childOf(value, name) ?? null]) : []);
    for (const [name, patch] of patches) entries.set(name, patch.applyTo(entries.get(name)));
    if (!isList) return new MapContext(entries, 'itself');
    const length = [...entries.keys()].reduce((most, name) => Math.max(most, Number(name) + 1), 0);
    row.opened.state.feel.budget.spend('value', length);
    return Array.from({ length }, (_, index) => entries.get(String(index)) ?? null);
  };
  return { isChange, applyTo };
}

function patchOfList(list: FilledField, original: Value, latest: Value): Patch | undefined {
  const itemOf = (rows: Value, { origin }: FilledRow): Value =>
    origin === undefined ? undefined : itemsOf(rows)?.[origin];
  const patches = list.rows.map((row) =>
    patchOf(row.opened.layout.tree, row, itemOf(original, row), itemOf(latest, row)),
  );
  const canResize = list.canResize && list.isEditable;
  if (!canResize && !list.isResized && patches.every((patch) => patch === undefined)) return undefined;
  const rowsFrom = (rows: Value): FeelValue =>
    list.rows.map((row, index) => {
      const item = itemOf(rows, row) ?? itemOf(original, row);
      const patched = patches[index] === undefined ? item : patches[index].applyTo(item);
      return patched === undefined ? new MapContext(new Map(), 'itself') : patched;
    });
  const isChange = list.isResized || patches.some((patch) => patch?.isChange === true);
  return {
    isChange,
    applyTo: (value) =>
      !isChange && value !== undefined && itemsOf(value) === undefined ? value : rowsFrom(value),
  };
}

/** Whether somebody has changed a value. One empty value in place of another is no change, since untouched forms send those. */
function hasChanged(original: Value, latest: Value): boolean {
  return !isSame(original, latest) && !(isEmpty(original) && isEmpty(latest));
}

function isSame(one: Value, other: Value): boolean {
  return one === undefined || other === undefined ? one === other : writeValue(one) === writeValue(other);
}
