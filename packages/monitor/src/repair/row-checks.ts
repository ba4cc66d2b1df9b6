/**
 * A path names a row only by its position, which another row takes if somebody changes the list. An edit inside a row is therefore
 * sent with checks, by which the server rejects it unless the row is still the one that the dialog has shown.
 */
import { formatVariablePath, parseVariablePath, type PathStep } from '@grevy/protocol/variable-path';
import { JsonText, jsonOf, parseExactly } from '../server/json-text.js';
import { hasHiddenPart } from '../server/masks.js';
import { type Edit, idOf, type StoredVariable } from './value-edits.js';

type Path = readonly PathStep[];

/** Returns the name of the variable if a path leads into a list. */
export function listVariableOf(path: string): string | undefined {
  const steps = stepsOf(path);
  return steps.some(isPosition) ? String(steps[0]) : undefined;
}

/** Returns the edits that only compare the rows which `edits` change, with their values in the variables that were shown. */
export function rowChecksOf(edits: readonly Edit[], shown: readonly StoredVariable[]): readonly Edit[] {
  const checks = shown.flatMap(({ name, scopeKey, value: json }) => {
    const own = edits.filter((edit) => edit.scopeKey === scopeKey && listVariableOf(edit.path) === name);
    const value = own.length === 0 ? undefined : parseExactly(json);
    const parts = own.flatMap(({ path }) => checkedParts(value, stepsOf(path).slice(1), false));
    return parts.map((part) => {
      const expected = new JsonText(jsonOf(at(value, part)));
      return { path: formatVariablePath([name, ...part]), scopeKey, expected };
    });
  });
  const keyOf = (edit: Edit) => `${idOf(edit)} ${edit.expected?.text}`;
  const known = new Set(edits.map(keyOf));
  return checks.filter((check) => !known.has(keyOf(check)) && known.add(keyOf(check)));
}

/**
 * Returns the parts of a value that identify the rows on a path. The innermost row counts as a whole. A row around it counts
 * without the list on the path, so that the other rows of that list may change.
 */
function checkedParts(value: unknown, [step, ...rest]: Path, isInRow: boolean): readonly Path[] {
  const child = step === undefined ? undefined : at(value, [step]);
  if (step === undefined || child === undefined) return [];
  if (!isPosition(step)) {
    // A string with a masked part is no help, because the command line cannot expect it.
    const others = Object.entries(isInRow ? (value as object) : {}).flatMap(([name, other]) =>
      name === step || (typeof other === 'string' && hasHiddenPart(other)) ? [] : [[name]],
    );
    return [...others, ...checkedParts(child, rest, isInRow).map((part) => [step, ...part])];
  }
  const fitsSeveral = (parts: readonly Path[]) => {
    const textOf = (row: unknown) => JSON.stringify(parts.map((part) => at(row, part)));
    const text = textOf(child);
    return (value as readonly unknown[]).filter((row) => textOf(row) === text).length > 1;
  };
  // Rows that differ only in masked values cannot be told apart, so their whole list has to be unchanged.
  if (hasHiddenPart(JSON.stringify(child)) && fitsSeveral([[]])) return [[]];
  const parts = checkedParts(child, rest, true);
  const isOuter = rest.slice(0, -1).some(isPosition) && at(child, rest.slice(0, -1)) !== undefined;
  return isOuter && !fitsSeveral(parts) ? parts.map((part) => [step, ...part]) : [[step]];
}

function at(value: unknown, path: Path): unknown {
  return path.reduce<unknown>((parent, step) => {
    if (typeof parent !== 'object' || parent === null || Array.isArray(parent) !== isPosition(step))
      return undefined;
    return Object.getOwnPropertyDescriptor(parent, isPosition(step) ? step - 1 : step)?.value;
  }, value);
}

function stepsOf(path: string): Path {
  const parsed = parseVariablePath(path);
  return parsed.ok ? parsed.path : [];
}

function isPosition(step: PathStep): step is number {
  return typeof step === 'number';
}
