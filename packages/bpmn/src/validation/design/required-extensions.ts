/** Checks how often an element has each `zeebe:` extension element, both the required and the optional ones. */
import { extensionsOf } from '../../document/bpmn-document.js';
import type { Rule } from '../rule.js';

function exactlyOne(extension: string): Rule {
  return function* (element) {
    if (extensionsOf(element, extension).length !== 1) {
      yield `Must have exactly one 'zeebe:${extension}' extension element`;
    }
  };
}

function eitherOne(first: string, second: string): Rule {
  return function* (element) {
    if (extensionsOf(element, first).length + extensionsOf(element, second).length !== 1) {
      yield `Must have either one 'zeebe:${first}' or one 'zeebe:${second}' extension element`;
    }
  };
}

export const serviceTaskRule = exactlyOne('taskDefinition');
export const callActivityRule = exactlyOne('calledElement');
export const multiInstanceRule = exactlyOne('loopCharacteristics');
export const businessRuleTaskRule = eitherOne('calledDecision', 'taskDefinition');
export const scriptTaskRule = eitherOne('script', 'taskDefinition');

/** The optional extensions that may appear at most once, because the engine would have to ignore a second one. */
const SINGLE_EXTENSIONS = [
  'ioMapping',
  'taskHeaders',
  'assignmentDefinition',
  'taskSchedule',
  'formDefinition',
  'userTask',
  'priorityDefinition',
  'jobPriorityDefinition',
  'taskListeners',
  'linkedResources',
] as const;

export const singleExtensionsRule: Rule = function* (element) {
  for (const extension of SINGLE_EXTENSIONS) {
    if (extensionsOf(element, extension).length > 1) {
      yield `Must have exactly one 'zeebe:${extension}' extension element when exists. Please check process definition XML and retain only one extension element.`;
    }
  }
};
