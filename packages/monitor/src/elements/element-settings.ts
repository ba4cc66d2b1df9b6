/** Reads the settings of an element from its BPMN: its job type, conditions, mappings and so on. */
import { isConnectorType } from '@grevy/api/connector-types';
import { type Model, nameIn } from '../diagram/model.js';

export interface Setting {
  readonly label: string;
  readonly value: string;
  /** The sequence flow, if the setting is a condition. */
  readonly flowId?: string;
}

/** The label of each setting, keyed by the name of its XML element (in BPMN or Zeebe's extensions) and then by attribute name. */
const ATTRIBUTES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  taskDefinition: { type: 'Job type', retries: 'Retries' },
  jobPriorityDefinition: { priority: 'Job priority' },
  calledElement: {
    processId: 'Called process',
    bindingType: 'Binding',
    versionTag: 'Version tag',
    businessId: 'Business ID',
  },
  agentDefinition: { agentType: 'Agent' },
  calledDecision: {
    decisionId: 'Decision',
    resultVariable: 'Result variable',
    bindingType: 'Binding',
    versionTag: 'Version tag',
  },
  script: { expression: 'Script', resultVariable: 'Result variable' },
  assignmentDefinition: {
    assignee: 'Assignee',
    candidateGroups: 'Candidate groups',
    candidateUsers: 'Candidate users',
  },
  taskSchedule: { dueDate: 'Due date', followUpDate: 'Follow-up date' },
  priorityDefinition: { priority: 'Priority' },
  formDefinition: { formId: 'Form', formKey: 'Form', externalReference: 'Form' },
  loopCharacteristics: {
    inputCollection: 'Input collection',
    inputElement: 'Input element',
    outputCollection: 'Output collection',
    outputElement: 'Output element',
  },
  adHoc: { activeElementsCollection: 'Active elements' },
  message: { name: 'Message' },
  subscription: { correlationKey: 'Correlation key' },
  signal: { name: 'Signal' },
  error: { errorCode: 'Error code' },
  escalation: { escalationCode: 'Escalation code' },
  linkEventDefinition: { name: 'Link' },
};

/** The labels of the settings whose value is the text content of an XML element, keyed by that element's name. */
const TEXTS: Readonly<Record<string, string>> = {
  timeDuration: 'Duration',
  timeDate: 'Date',
  timeCycle: 'Cycle',
  condition: 'Condition',
  completionCondition: 'Completion condition',
};

/**
 * The settings that are shown as two attributes of an XML element. Each entry has the label, the left attribute, a symbol and the
 * right attribute.
 */
const PAIRS: Readonly<Record<string, readonly [string, string, string, string]>> = {
  input: ['Input', 'target', '←', 'source'],
  output: ['Output', 'target', '←', 'source'],
  header: ['Header', 'key', '=', 'value'],
  executionListener: ['Execution listener', 'eventType', '→', 'type'],
  taskListener: ['Task listener', 'eventType', '→', 'type'],
};

const REFERENCES = ['messageRef', 'signalRef', 'errorRef', 'escalationRef'];

const indexes = new WeakMap<Model, ReadonlyMap<string, Element>>();

export function settingsOf(model: Model, elementId: string): readonly Setting[] {
  const byId = indexOf(model);
  const element = byId.get(elementId);
  if (element === undefined) return [];
  // Collects the XML nodes that describe this element. It skips the elements inside a sub-process, whose settings are their own.
  const partsOf = (node: Element): readonly Element[] => [
    node,
    ...[
      ...[...node.children].filter(({ id }) => !model.elements.has(id) && !model.flows.has(id)),
      ...REFERENCES.flatMap((name) => byId.get(node.getAttribute(name) ?? '') ?? []),
    ].flatMap(partsOf),
  ];
  const conditions = [...model.flows]
    .filter(([, { source }]) => source === elementId)
    .flatMap(([flowId, { target }]) => {
      const isDefault = element.getAttribute('default') === flowId;
      const value = isDefault
        ? 'default flow'
        : textOf(byId.get(flowId)?.querySelector('conditionExpression'));
      return [{ label: `To ${nameIn(model, target)}`, value, flowId }];
    });
  return [...partsOf(element).flatMap(settingsIn), ...conditions].filter(({ value }) => value !== '');
}

export function isConnectorTask(model: Model, elementId: string): boolean {
  return settingsOf(model, elementId).some(
    ({ label, value }) => label === 'Job type' && isConnectorType(value),
  );
}

function settingsIn(node: Element): readonly Setting[] {
  const valueOf = (attribute: string) => node.getAttribute(attribute) ?? '';
  const pair = PAIRS[node.localName];
  if (pair !== undefined) {
    const [label, left, sign, right] = pair;
    return [{ label, value: `${valueOf(left)} ${sign} ${valueOf(right)}` }];
  }
  if (node.localName === 'property' && valueOf('name') === 'io.camunda.tool:name')
    return [{ label: 'MCP tool', value: valueOf('value') }];
  const label = TEXTS[node.localName];
  if (label !== undefined) return [{ label, value: textOf(node) }];
  return Object.entries(ATTRIBUTES[node.localName] ?? {}).map(([attribute, name]) => ({
    label: name,
    value: valueOf(attribute),
  }));
}

function textOf(node: Element | null | undefined): string {
  return node?.textContent?.trim() ?? '';
}

function indexOf(model: Model): ReadonlyMap<string, Element> {
  const known = indexes.get(model);
  if (known !== undefined) return known;
  const nodes = new DOMParser().parseFromString(model.xml, 'text/xml').querySelectorAll('[id]');
  const index = new Map([...nodes].map((node) => [node.id, node]));
  indexes.set(model, index);
  return index;
}
