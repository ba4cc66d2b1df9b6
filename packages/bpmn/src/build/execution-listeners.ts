/** Reads `zeebe:executionListeners` (spec 30 §5.1, spec 36 §5). */
import type { XmlElement } from '@grevy/xml';
import { isZeebe } from '../document/bpmn-document.js';
import { executionListenersOf, type ListenerEventType } from '../document/execution-listeners.js';
import { featureOf8_9, featureOf8_10, type ModelFeature, type Semantics } from '../document/semantics.js';
import type { ExecutionListeners } from '../model/execution-listeners.js';
import type { JobDefinition, TaskHeader } from '../model/job-definition.js';
import { headersIn, listenerJobDefinition, taskHeaders } from './job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

const EXECUTION_LISTENERS = featureOf8_9('execution listeners');
const LISTENER_HEADERS = featureOf8_10('headers of execution listeners');

const FEATURES: Readonly<Record<ListenerEventType, ModelFeature>> = {
  start: EXECUTION_LISTENERS,
  end: EXECUTION_LISTENERS,
  beforeAll: featureOf8_10("'beforeAll' listeners"),
  cancel: featureOf8_10("'cancel' listeners"),
};

export const NO_LISTENERS: ExecutionListeners = { start: [], end: [], cancel: [] };

export function executionListeners(
  element: XmlElement,
  semantics: Semantics,
  expressions: ModelExpressions,
): ExecutionListeners {
  if (executionListenersOf(element).length === 0) return NO_LISTENERS;
  const jobsFor = (eventType: ListenerEventType) => listenerJobs(element, eventType, semantics, expressions);
  return { start: jobsFor('start'), end: jobsFor('end'), cancel: jobsFor('cancel') };
}

/** The listeners that run once for a multi-instance activity, and not for each of its items. */
export function listenersOfBody(
  activity: XmlElement,
  semantics: Semantics,
  expressions: ModelExpressions,
): ExecutionListeners {
  const start = listenerJobs(activity, 'beforeAll', semantics, expressions);
  return start.length === 0 ? NO_LISTENERS : { ...NO_LISTENERS, start };
}

function listenerJobs(
  element: XmlElement,
  eventType: ListenerEventType,
  semantics: Semantics,
  expressions: ModelExpressions,
): readonly JobDefinition[] {
  const listeners = executionListenersOf(element).filter((each) => each.attribute('eventType') === eventType);
  if (listeners.length === 0 || !semantics.enables(FEATURES[eventType])) return [];
  const ofElement = taskHeaders(element);
  return listeners.map((listener) =>
    listenerJobDefinition(listener, withOwnHeaders(ofElement, listener, semantics), expressions),
  );
}

/** Merges the task headers of an element and of its listener. For equal keys, the listener's header wins. */
function withOwnHeaders(
  ofElement: readonly TaskHeader[],
  listener: XmlElement,
  semantics: Semantics,
): readonly TaskHeader[] {
  const own = headersIn(listener.children.find((child) => isZeebe(child, 'taskHeaders')));
  if (own.length === 0 || !semantics.enables(LISTENER_HEADERS)) return ofElement;
  const replaced = new Set(own.map(({ key }) => key));
  return [...ofElement.filter(({ key }) => !replaced.has(key)), ...own];
}
