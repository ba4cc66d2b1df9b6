/** What `zeebe:executionListeners` says (spec 30 §5.1). */
import type { XmlElement } from '@grevy/xml';
import { executionListenersOf } from '../document/execution-listeners.js';
import { featureOf8_9, type Semantics } from '../document/semantics.js';
import type { ExecutionListeners } from '../model/execution-listeners.js';
import { listenerJobDefinition, taskHeaders } from './job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

const EXECUTION_LISTENERS = featureOf8_9('execution listeners');

export const NO_LISTENERS: ExecutionListeners = { start: [], end: [] };

export function executionListeners(
  element: XmlElement,
  semantics: Semantics,
  expressions: ModelExpressions,
): ExecutionListeners {
  const listeners = executionListenersOf(element);
  if (listeners.length === 0 || !semantics.enables(EXECUTION_LISTENERS)) return NO_LISTENERS;
  const headers = taskHeaders(element);
  const jobsFor = (eventType: keyof ExecutionListeners) =>
    listeners
      .filter((listener) => listener.attribute('eventType') === eventType)
      .map((listener) => listenerJobDefinition(listener, headers, expressions));
  return { start: jobsFor('start'), end: jobsFor('end') };
}
