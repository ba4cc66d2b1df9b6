/** Validates the required attributes of `zeebe:` extension elements. */
import type { Rule } from '../rule.js';

function present(attributes: readonly string[]): Rule {
  return function* (extension) {
    for (const name of attributes) {
      if (extension.attribute(name) === undefined) yield `Attribute '${name}' must be present and not empty`;
    }
  };
}

export const taskDefinitionRule = present(['type']);
export const calledElementRule = present(['processId']);
export const correlationKeyRule = present(['correlationKey']);
export const calledDecisionRule = present(['decisionId', 'resultVariable']);
export const scriptRule = present(['expression', 'resultVariable']);

export const loopCharacteristicsRule: Rule = function* (loop, document) {
  yield* present(['inputCollection'])(loop, document);
  const hasCollection = Boolean(loop.attribute('outputCollection'));
  const hasElement = Boolean(loop.attribute('outputElement'));
  if (hasCollection && !hasElement) {
    yield "Attribute 'outputElement' must be present if the attribute 'outputCollection' is set";
  }
  if (hasElement && !hasCollection) {
    yield "Attribute 'outputCollection' must be present if the attribute 'outputElement' is set";
  }
};

export const userTaskFormRule: Rule = function* (form) {
  if (form.text().trim() === '') yield 'User task form text content has to be present and not empty';
};
