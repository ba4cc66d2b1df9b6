/**
 * Lists the `zeebe:` extension elements that the engine executes, with the BPMN elements that may have them and the attributes
 * that they support (spec 10 §4).
 */
import type { XmlElement } from '@grevy/xml';
import { childOf, extensionOf, isBpmn, type BpmnDocument } from '../document/bpmn-document.js';
import { CATCH_EVENTS, THROW_EVENTS } from '../document/element-kinds.js';
import { executionListenersOf } from '../document/execution-listeners.js';
import { isNativeUserTask } from '../document/user-task.js';
import type { ExpectedResult } from './failing-constants.js';

export interface ExecutedExtension {
  /** The attributes that are FEEL if they begin with `=`, each with its expected result. */
  readonly expressions?: Readonly<Record<string, ExpectedResult>>;
  /** The attributes that are never evaluated as expressions. */
  readonly literals?: readonly string[];
  readonly children?: Readonly<Record<string, ExecutedExtension>>;
  /** Whether the extension has an effect on the BPMN element that it extends. If absent, it has an effect on every element. */
  readonly appliesTo?: (owner: XmlElement, document: BpmnDocument) => boolean;
}

const JOB_TASKS = ['serviceTask', 'sendTask', 'scriptTask', 'businessRuleTask', 'adHocSubProcess'];
const MAPPED_ACTIVITIES = [...JOB_TASKS, 'userTask', 'receiveTask', 'callActivity', 'subProcess'];
const MAPPING: ExecutedExtension = { expressions: { source: 'any' }, literals: ['target'] };
const HEADER: ExecutedExtension = { literals: ['id', 'key', 'value'] };
const BINDING = ['bindingType', 'versionTag'];

export const EXECUTED_EXTENSIONS: Readonly<Record<string, ExecutedExtension>> = {
  taskDefinition: { expressions: { type: 'job-type', retries: 'retries' }, appliesTo: isWorkerJob },
  jobPriorityDefinition: {
    expressions: { priority: 'job-priority' },
    appliesTo: (owner) => isBpmn(owner, 'process') || isWorkerJob(owner),
  },
  taskHeaders: {
    children: {
      header: {
        ...HEADER,
        appliesTo: (owner) =>
          isWorkerJob(owner) || isBpmn(owner, 'userTask') || executionListenersOf(owner).length > 0,
      },
    },
  },
  executionListeners: {
    children: {
      executionListener: {
        expressions: { type: 'job-type', retries: 'retries' },
        literals: ['eventType'],
        children: { taskHeaders: { children: { header: HEADER } } },
      },
    },
  },
  ioMapping: {
    children: {
      input: { ...MAPPING, appliesTo: appliesInputMappings },
      output: { ...MAPPING, appliesTo: appliesOutputMappings },
    },
  },
  subscription: { expressions: { correlationKey: 'identifier' }, appliesTo: on('message') },
  publishMessage: {
    expressions: { correlationKey: 'identifier', messageId: 'identifier', timeToLive: 'time-to-live' },
    appliesTo: throwsMessage,
  },
  // Modelers write `variableNames`, although the names always come from the condition (spec 30 §3.1).
  conditionalFilter: {
    literals: ['variableEvents', 'variableNames'],
    appliesTo: on('conditionalEventDefinition'),
  },
  loopCharacteristics: {
    expressions: { inputCollection: 'list', outputElement: 'any' },
    literals: ['inputElement', 'outputCollection'],
    appliesTo: on('multiInstanceLoopCharacteristics'),
  },
  adHoc: {
    expressions: { activeElementsCollection: 'strings', outputElement: 'any' },
    literals: ['outputCollection'],
    appliesTo: on('adHocSubProcess'),
  },
  calledElement: {
    expressions: { processId: 'string', businessId: 'business-id' },
    literals: ['propagateAllChildVariables', 'propagateAllParentVariables', ...BINDING],
    appliesTo: on('callActivity'),
  },
  calledDecision: {
    expressions: { decisionId: 'string', versionTag: 'string' },
    literals: ['resultVariable', 'bindingType'],
    appliesTo: on('businessRuleTask'),
  },
  script: { expressions: { expression: 'any' }, literals: ['resultVariable'], appliesTo: on('scriptTask') },
  assignmentDefinition: {
    expressions: { assignee: 'assignee', candidateGroups: 'strings', candidateUsers: 'strings' },
    appliesTo: on('userTask'),
  },
  taskSchedule: {
    expressions: { dueDate: 'task-date', followUpDate: 'task-date' },
    appliesTo: on('userTask'),
  },
  userTask: { appliesTo: on('userTask') },
  priorityDefinition: { expressions: { priority: 'priority' }, appliesTo: isNativeUserTask },
  taskListeners: {
    children: {
      taskListener: { expressions: { type: 'job-type', retries: 'retries' }, literals: ['eventType'] },
    },
  },
  formDefinition: {
    expressions: { formId: 'string', externalReference: 'string' },
    literals: ['formKey', ...BINDING],
    appliesTo: on('userTask', 'startEvent'),
  },
  versionTag: { literals: ['value'], appliesTo: on('process') },
  linkedResources: {
    children: {
      linkedResource: {
        literals: ['resourceId', 'resourceType', 'linkName', ...BINDING],
        appliesTo: (owner) => JOB_TASKS.includes(owner.localName) && isWorkerJob(owner),
      },
    },
  },
  // The next three extensions are read not by the engine but by other programs, such as the monitor, task lists and connectors.
  agentDefinition: { literals: ['agentType'], appliesTo: on('serviceTask', 'adHocSubProcess') },
  userTaskForm: { literals: ['id'] },
  properties: { children: { property: { literals: ['name', 'value'] } } },
};

function on(...names: readonly string[]): (owner: XmlElement) => boolean {
  return (owner) => names.includes(owner.localName);
}

function has(event: XmlElement, definition: string): boolean {
  return childOf(event, `${definition}EventDefinition`) !== undefined;
}

function throwsMessage(owner: XmlElement): boolean {
  return isBpmn(owner, 'sendTask') || (THROW_EVENTS.has(owner.localName) && has(owner, 'message'));
}

export function isWorkerJob(owner: XmlElement): boolean {
  const mayBeJob = JOB_TASKS.includes(owner.localName) || throwsMessage(owner);
  return mayBeJob && extensionOf(owner, 'taskDefinition') !== undefined;
}

function appliesInputMappings(owner: XmlElement, document: BpmnDocument): boolean {
  if (THROW_EVENTS.has(owner.localName)) {
    const publishes = throwsMessage(owner) && extensionOf(owner, 'publishMessage') !== undefined;
    return has(owner, 'signal') || isWorkerJob(owner) || publishes;
  }
  if (!isBpmn(owner, 'intermediateCatchEvent')) return MAPPED_ACTIVITIES.includes(owner.localName);
  const gateway = document.reference(document.lastFlowTo(owner), 'sourceRef', 'eventBasedGateway');
  return !has(owner, 'link') && gateway === undefined;
}

function appliesOutputMappings(owner: XmlElement): boolean {
  if (THROW_EVENTS.has(owner.localName)) return !has(owner, 'error') && !has(owner, 'terminate');
  return MAPPED_ACTIVITIES.includes(owner.localName) || CATCH_EVENTS.has(owner.localName);
}
