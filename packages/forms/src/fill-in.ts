/**
 * Fills in a form as a person would, for tests. Only visible, editable fields accept an entry, and only a value that they allow.
 */
import { FeelContext, type FeelValue } from '@grevy/feel';
import type { FilledField, FilledRow } from './filled-field.js';
import type { FilledForm } from './filled-form.js';
import { readValue } from './form-json.js';
import type { Binding, Branch } from './form-layout.js';
import { childOf, itemsOf, namesOf } from './form-values.js';
import type { Violation } from './submitted-form.js';
import { RULE_MESSAGES } from './validation-rules.js';

interface Entry {
  readonly path: readonly string[];
  readonly value: FeelValue;
  readonly field: FilledField | undefined;
}

/**
 * Enters values into a form.
 * @param json an object in the shape of the variables. The items of a list fill its rows in order: null removes a row, extra
 * items add rows, and the rows beyond the last item are removed.
 * @returns the reasons why a person could not submit the form with these entries
 */
export function fillIn(form: FilledForm, json: string): readonly Violation[] {
  let waiting = entriesOf(form.layout.tree, form.root, readValue(json, form.feel.budget), []);
  const entered: Entry[] = [];
  // Entries are made in rounds, because one entry may show or unlock the field of another entry.
  for (;;) {
    const ready = new Set(waiting.filter((entry) => obstacleTo(entry) === undefined));
    if (ready.size === 0) break;
    waiting = waiting.flatMap((entry) => (ready.has(entry) ? enter(entry) : entry));
    for (const entry of ready) entered.push(entry);
    form.update();
  }
  const violation = (path: readonly string[], message: string | undefined): readonly Violation[] =>
    message === undefined ? [] : [{ field: path.join('.'), message }];
  const refused = [
    ...waiting.flatMap((entry) => violation(entry.path, obstacleTo(entry))),
    ...entered.flatMap((entry) =>
      violation(entry.path, isDiscarded(entry) ? 'is hidden by its own value' : whyLost(entry)),
    ),
  ];
  if (refused.length > 0) return refused;
  return form.fields.flatMap(({ path, brokenRule }) =>
    violation(path, brokenRule && RULE_MESSAGES[brokenRule.rule]),
  );
}

function entriesOf(
  node: Branch | Binding | undefined,
  row: FilledRow,
  value: FeelValue,
  path: readonly string[],
): readonly Entry[] {
  if (!(node instanceof Map)) return [{ path, value, field: node && row.fields.get(node.field) }];
  if (!(value instanceof FeelContext) && itemsOf(value) === undefined)
    return [{ path, value, field: undefined }];
  return namesOf(value).flatMap((name) =>
    entriesOf(node.get(name), row, childOf(value, name) ?? null, [...path, name]),
  );
}

function obstacleTo(entry: Entry): string | undefined {
  const { field, value } = entry;
  if (field === undefined || field.isHidden) return whyLost(entry);
  if (!field.isEditable) return 'is read-only';
  if (!field.isList) return whyLost(entry);
  const items = itemsOf(value);
  if (items === undefined) return 'is not a list';
  const resizes = items.length !== field.rows.length || items.includes(null);
  return resizes && !field.canResize ? 'cannot have rows added or removed' : undefined;
}

/**
 * Returns the reason why the form would not submit an entered value, or undefined if it would. For example, a value that was
 * entered later may have hidden the field.
 */
function whyLost({ field, value }: Entry): string | undefined {
  if (field === undefined) return 'is not a field of the form';
  return field.isHidden ? 'is hidden' : field.instance.binding.type?.problemOf(value, field.instance);
}

function isDiscarded({ field }: Entry): boolean {
  return field?.isList === false && field.entry === undefined;
}

/**
 * Enters a value into a form field. For a list field, it only creates the rows, and returns the values that must still be entered
 * into them.
 */
function enter({ field, value, path }: Entry): readonly Entry[] {
  if (field?.isList !== true) {
    field?.enter(value);
    return [];
  }
  const old = field.rows.splice(0);
  return (itemsOf(value) ?? []).flatMap((item, index) => {
    if (item === null) return [];
    const row = field.addRow(old[index]);
    return entriesOf(row.opened.layout.tree, row, item, [...path, String(index)]);
  });
}
