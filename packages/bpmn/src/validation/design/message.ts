/**
 * Checks that a BPMN message has the name and the `zeebe:subscription` that the elements referring to it need. If several kinds
 * of elements refer to it, only one kind's rule applies: catch events first, then throw events, then start events of the process.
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
