/**
 * Computes the display name of the case that a process instance or a user task belongs to. The name of the root instance is used
 * only if the user may see that instance.
 */
import { instanceCaseName, namingText, taskCaseName } from '@grevy/api/search';
import type { InstanceMasks } from '../../masking/instance-masks.js';
import type { CaseKind, CaseRow } from './case-rows.js';

export interface CaseNames {
  readonly caseName: string | null;
  /**
   * The texts that a search matches. Besides the shown name, a called instance is found by the name of its root and by its own
   * name.
   */
  readonly searchedTexts: readonly string[];
}

/**
 * Returns the display name of the case that an instance or a user task belongs to, and the texts by which a search finds it.
 * @param root the root instance, if the row belongs to a called instance and the user may see its root
 */
export function caseNamesOf(
  kind: CaseKind,
  row: CaseRow,
  root: CaseRow | undefined,
  masks: InstanceMasks | undefined,
): CaseNames {
  const nameOf = kind === 'user-tasks' ? taskCaseName : instanceCaseName;
  const [own, ofRoot] = [shownSourcesOf(row, masks), root && shownSourcesOf(root, masks)];
  const ownName = nameOf(own, own.localVariables);
  const rootName = ofRoot === undefined ? null : instanceCaseName(ofRoot, ofRoot.localVariables);
  return {
    caseName: rootName === null ? ownName : nameOf({ ...own, rootName }, own.localVariables),
    searchedTexts: [row.taskName, row.processName, ownName, rootName].filter((text) => text !== null),
  };
}

/**
 * Joins all texts by which a search could find the row into one string. A variable's JSON text already contains its value
 * literally, so it is decoded only if it has escapes.
 */
export function everyTextOf(row: CaseRow): string {
  let text = `${row.taskName ?? ''} ${row.processName ?? ''} ${row.businessId ?? ''}`;
  for (const { value } of row.variables.concat(row.localVariables))
    text += ` ${value.includes('\\') ? (namingText(value, false) ?? '') : value}`;
  return text;
}

/** Removes the variables that repeat a masked value from the row. The masked variables themselves are already missing from it. */
function shownSourcesOf(row: CaseRow, masks: InstanceMasks | undefined): CaseRow {
  if (masks === undefined || row.variables.length + row.localVariables.length === 0)
    return { ...row, isMasked: false };
  const hidden = masks.valuesOf(row.instance);
  const isShown = ({ value }: { readonly value: string }) => !hidden.areIn(value);
  return {
    ...row,
    isMasked: false,
    variables: row.variables.filter(isShown),
    localVariables: row.localVariables.filter(isShown),
  };
}
