/** Finds required decisions whose result is never read, usually because it is read under the name of its label or its column. */
import { descendantsOf } from '@grevy/xml';
import type { DataFlow } from '../data-flow.js';
import type { DecisionVariables } from '../decision-variables.js';
import type { Mistake } from './mistake.js';
import { similarNames } from './similar-names.js';

export function* unreadDecisions(flow: DataFlow): Generator<Mistake> {
  for (const decision of flow.models.decisions.values()) {
    const { file, xml } = decision;
    const required = decision.required().filter((each) => each.xml.localName === 'decision');
    if (required.length === 0) continue;
    const names = decision.readNames();
    if (flow.models.budget.isExhausted) return;
    const results = new Set(required.map(({ resultName }) => resultName));
    const unwritten = [...names].filter((name) => !flow.writes.has(name) && !results.has(name));
    for (const unread of required.filter(({ resultName }) => !names.has(resultName))) {
      const [aliases, inputs] = [aliasesOf(unread), unread.readNames()];
      const mistaken = unwritten.find(
        (name) =>
          !inputs.has(name) &&
          (aliases.has(name) || similarNames(name, aliases).some(({ isTypo }) => isTypo)),
      );
      const result = /^[\p{L}_][\p{L}\d_]*$/u.test(unread.resultName)
        ? unread.resultName
        : `\`${unread.resultName}\``;
      const path =
        mistaken !== undefined && unread.shape.object?.fields.has(mistaken)
          ? `${result}.${mistaken}`
          : result;
      const instead = mistaken === undefined ? '' : ` instead of '${mistaken}'`;
      yield {
        kind: 'unread-decision',
        place: { file, xml },
        message: `The result of the required decision '${unread.xml.attribute('name') ?? unread.id}' is never read. Read '${path}'${instead}.`,
        isCertain: mistaken !== undefined,
      };
    }
  }
}

/**
 * Returns the names by which a modeller might try to read a decision's result. For an ID such as `risk-level` they include
 * `risk`, because FEEL reads that ID as `risk` minus `level`.
 */
function aliasesOf({ id, xml, resultName }: DecisionVariables): ReadonlySet<string> {
  const outputs = [...descendantsOf(xml)].filter(({ localName }) => localName === 'output');
  const labels = [xml, ...outputs].flatMap((each) => each.attribute('name') ?? []);
  return new Set([
    resultName,
    ...id.split('-', 1),
    ...labels,
    ...labels.map((label) => label.replaceAll(' ', '')),
  ]);
}
