/** What a BPMN file needs outside of the engine: workers for its jobs, connectors, and the forms of its start events. */
import { descendantsOf, type XmlDocument, type XmlElement } from '@grevy/xml';
import { bindingOf } from '../build/bindings.js';
import { BpmnDocument, childrenOf, extensionOf, idOf, isBpmn } from '../document/bpmn-document.js';
import { executionListenersOf } from '../document/execution-listeners.js';
import { BPMN_NAMESPACE, ZEEBE_NAMESPACE } from '../document/namespaces.js';
import { isNativeUserTask, taskListenersOf } from '../document/user-task.js';
import { isFeel } from '../expression/expression-compiler.js';
import { USER_TASK_JOB_TYPE } from '../model/job-definition.js';
import type { Reference } from '../model/references.js';
import { EXECUTED_EXTENSIONS } from './executed-extensions.js';

export interface ExternalNeed {
  readonly element: XmlElement;
  readonly kind: 'worker' | 'listener' | 'task-listener' | 'user-task' | 'connector' | 'inbound-connector';
  /** The job type or the inbound connector's type, as written in the file. It may be an expression. */
  readonly type: string;
}

/**
 * Matches the job types of connectors, such as `io.camunda:http-json:1` and `io.camunda.agenticai:aiagent:1`, but not the
 * engine's own `io.camunda.zeebe:…`.
 */
const CONNECTOR_JOB_TYPE = /^io\.camunda(?!\.zeebe:)(\.[\w.-]+)?:/;
const CONNECTOR_TEMPLATE_PREFIX = 'io.camunda.connectors.';

/**
 * Yields the file's external needs in document order. The file need not be valid, so that one run lists all needs of a rejected
 * model too.
 */
export function* externalNeeds(xml: XmlDocument): Generator<ExternalNeed> {
  const document = new BpmnDocument(xml);
  for (const process of document.executableProcesses) {
    for (const element of descendantsOf(process)) {
      if (element.namespace === BPMN_NAMESPACE) yield* needsOf(element, document);
    }
  }
}

function* needsOf(element: XmlElement, document: BpmnDocument): Generator<ExternalNeed> {
  const jobType = extensionOf(element, 'taskDefinition')?.attribute('type');
  if (jobType !== undefined && EXECUTED_EXTENSIONS.taskDefinition?.appliesTo?.(element, document) === true) {
    yield { element, kind: isConnectorJob(element, jobType) ? 'connector' : 'worker', type: jobType };
  }
  // A native user task needs no worker, because people complete it through the server's task list or REST API.
  if (isBpmn(element, 'userTask') && !isNativeUserTask(element))
    yield { element, kind: 'user-task', type: USER_TASK_JOB_TYPE };
  const inboundType = extensionOf(element, 'properties')
    ?.children.find((property) => property.attribute('name') === 'inbound.type')
    ?.attribute('value');
  if (inboundType !== undefined) yield { element, kind: 'inbound-connector', type: inboundType };
  for (const listener of executionListenersOf(element)) {
    const type = listener.attribute('type');
    if (type !== undefined) yield { element: listener, kind: 'listener', type };
  }
  for (const listener of taskListenersOf(element)) {
    const type = listener.attribute('type');
    if (type !== undefined) yield { element: listener, kind: 'task-listener', type };
  }
}

/**
 * Yields the references to start forms. Only task lists use these forms, so they are not among the references that a process
 * needs to run.
 */
export function* startFormReferences(xml: XmlDocument): Generator<Reference> {
  const { executableProcesses, semantics } = new BpmnDocument(xml);
  for (const event of executableProcesses.flatMap((process) => childrenOf(process, 'startEvent'))) {
    const form = extensionOf(event, 'formDefinition');
    const formId = form?.attribute('formId');
    if (formId === undefined) continue;
    const targetId = isFeel(formId) ? undefined : formId;
    yield { elementId: idOf(event) ?? '', kind: 'form', targetId, binding: bindingOf(form, semantics) };
  }
}

export function isConnectorJob(element: XmlElement, jobType: string): boolean {
  const template = element.attribute('modelerTemplate', ZEEBE_NAMESPACE) ?? '';
  return CONNECTOR_JOB_TYPE.test(jobType) || template.startsWith(CONNECTOR_TEMPLATE_PREFIX);
}
