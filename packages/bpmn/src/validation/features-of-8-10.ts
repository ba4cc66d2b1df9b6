/**
 * What Camunda 8.10 has added to models and is not executed here (spec 30 §13). It is rejected at deployment, because ignoring
 * it would change what the process does. Definitions that are deployed already are read without these rules.
 */
import { isFeel } from '../expression/expression-compiler.js';
import type { Rule, RuleTable } from './rule.js';

const UNSUPPORTED = 'is a feature of Camunda 8.10 that is not supported';

export function unsupportedFeatureOf8_10(feature: string): string {
  return `${feature} ${UNSUPPORTED}`;
}

export function isAboutFeatureOf8_10(message: string): boolean {
  return message.endsWith(UNSUPPORTED);
}

const extensionRule: Rule = ({ localName }) => [unsupportedFeatureOf8_10(`zeebe:${localName}`)];

const businessIdRule: Rule = function* (calledElement) {
  // An empty one has a meaning too: the called instance does not inherit the id.
  if (calledElement.attributes.some(({ name }) => name === 'businessId')) {
    yield unsupportedFeatureOf8_10("The attribute 'businessId'");
  }
};

const versionTagRule: Rule = function* (calledDecision) {
  if (
    calledDecision.attribute('bindingType') === 'versionTag' &&
    isFeel(calledDecision.attribute('versionTag') ?? '')
  ) {
    yield unsupportedFeatureOf8_10("An expression as 'versionTag'");
  }
};

export const EXTENSIONS_OF_8_10: RuleTable['zeebe'] = [
  [['agentDefinition'], extensionRule],
  [['calledElement'], businessIdRule],
  [['calledDecision'], versionTagRule],
];
