/**
 * Checks that a message has the name and subscription that its users need. If it has several kinds of users, only the first
 * matching kind is checked.
 */
import { extensionsOf } from '../../document/bpmn-document.js';
import type { Rule } from '../rule.js';
import { referencesTo } from './references.js';

const NAME_MISSING = 'Name must be present and not empty';
const NOT_ONE_SUBSCRIPTION = 'Must have exactly one zeebe:subscription extension element';

export const messageRule: Rule = function* (message, document) {
  const references = referencesTo(message, document);
  const subscriptions = extensionsOf(message, 'subscription').length;
  if (references.isCaught || references.subProcessStarts === 1) {
    if (!message.attribute('name')) yield NAME_MISSING;
    if (subscriptions !== 1) yield NOT_ONE_SUBSCRIPTION;
  } else if (references.isThrown) {
    if (!message.attribute('name')) yield NAME_MISSING;
  } else if (references.processStarts > 1) {
    yield 'A message cannot be referred by more than one start event';
  } else if (references.processStarts === 1) {
    if (!message.attribute('name')) yield NAME_MISSING;
    if (subscriptions > 1) yield NOT_ONE_SUBSCRIPTION;
  }
};
