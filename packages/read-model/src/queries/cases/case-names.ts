/** Names the cases of process instances or user tasks for one reader, with the names of the roots that this reader may see. */
import { instanceCaseName, namingText, taskCaseName } from '@grevy/api/search';
import type { InstanceMasks } from '../../masking/instance-masks.js';
import type { CaseKind, CaseRow } from './case-rows.js';

export interface CaseNames {
  readonly caseName: string | null;
  /** Besides the name that is shown, a called instance is found by the name of its root and by its own. */
  readonly searchedTexts: readonly string[];
}

/** @param root of a called instance, if the reader may see it */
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

/** Contains all `searchedTexts` that the row can give. A JSON text without escapes contains its value, and need not be parsed. */
export function everyTextOf(row: CaseRow): string {
  let text = `${row.taskName ?? ''} ${row.processName ?? ''} ${row.businessId ?? ''}`;
  for (const { value } of row.variables.concat(row.localVariables))
    text += ` ${value.includes('\\') ? (namingText(value, false) ?? '') : value}`;
  return text;
}

/** The row has stored values, and none that is masked. This leaves out those that repeat a masked value. */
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
