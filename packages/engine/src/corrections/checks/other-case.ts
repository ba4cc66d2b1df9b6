/** Detects an edit that creates a field or a variable beside one whose name differs only in case (spec 13 §9.7). */
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import { formatVariablePath, isWithin } from '@grevy/protocol/variable-path';
import { valueAt } from '../edited-values.js';
import { linksOfNode, nodesBelow } from '../model-reads.js';
import { treeOf } from '../parsed-variables.js';
import type { ChangePlan } from '../plan/change-plan.js';

export function findOtherCase({ request: { given } }: ChangePlan): CorrectionReason | undefined {
  for (const variable of given) {
    const { scope, previous, edits } = variable;
    for (const { path, index } of edits) {
      const [parent, name] = [path.slice(0, -1), path.at(-1)];
      if (index === undefined || typeof name !== 'string' || valueAt(variable, path) !== undefined) continue;
      const siblings =
        parent.length === 0
          ? scope.processing.state.localVariables(scope.key).map((each) => each.name)
          : [...(treeOf(scope.processing, previous)?.at(parent.slice(1))?.children.keys() ?? [])];
      const sibling = siblings.find((each) => String(each).toLowerCase() === name.toLowerCase());
      if (sibling === undefined) continue;
      const existing = [...parent, sibling];
      // The new name is meant if the request also changes or removes the old one, or if a model reads the new one.
      const isMeant =
        given.some((each) => each.edits.some((edit) => isWithin(edit.path, existing))) ||
        nodesBelow(scope).some((node) => linksOfNode(node).some(({ source }) => source.includes(name)));
      if (isMeant) continue;
      const [created, old] = [formatVariablePath(path), formatVariablePath(existing)];
      return { kind: 'OTHER_CASE', stepId: scope.element.id, name: created, variable: old };
    }
  }
  return undefined;
}
