/**
 * A short language for the models of tests, translated to BPMN XML.
 *
 *   process order                                  one line per element or flow, in document order
 *     start: startEvent
 *     charge: serviceTask type=charge-card retries=3 header.currency=EUR in.x="=total" out.y="=paid"
 *     sub: subProcess {
 *       inner: startEvent
 *     }
 *     f1: start -> charge
 *     f2: gateway -> charge if "=total > 10"
 *
 * Flow nodes get their <incoming> and <outgoing> children from the flows. Attributes without a dot are listed in
 * `XmlWriter`; what is not known there is a mistake of the test. `definition=cancel` gives an event a definition of a
 * kind that the engine does not know. `listeners=start:prepare,end:audit:5` has event type, job type and retries of each.
 * `listenerHeader.audit.level=2` gives the listener with the job type `audit` a header.
 * `embeddedForm=f` on a process gives it the form that a task names by `formKey=camunda-forms:bpmn:f`.
 * A value that has double quotes stands in single quotes.
 */

export interface ModelElement {
  readonly id: string;
  readonly type: string;
  readonly attributes: Map<string, string>;
  readonly children: (ModelElement | ModelFlow)[];
}

export interface ModelFlow {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly condition: string | undefined;
}

type Node = ModelElement | ModelFlow;

/**
 * Translates the text of one or more processes to BPMN XML.
 * @throws Error if a line cannot be parsed
 */
export function modelToXml(text: string): string {
  return new XmlWriter(parseModel(text)).write();
}

/**
 * Parses the text of one or more processes.
 * @throws Error if a line cannot be parsed
 */
export function parseModel(text: string): ModelElement[] {
  const processes: ModelElement[] = [];
  const scopes: ModelElement[] = [];
  for (const raw of text.split('\n')) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    if (line === '}') {
      scopes.pop();
      continue;
    }
    const process = /^process ([\w-]+)(.*)$/.exec(line);
    if (process !== null) {
      const [, id = '', rest = ''] = process;
      const element = { id, type: 'process', attributes: attributesOf(rest), children: [] };
      processes.push(element);
      scopes.splice(0, scopes.length, element);
      continue;
    }
    const scope = scopes.at(-1);
    if (scope === undefined) throw new Error(`Expected 'process <id>' before: ${line}`);
    const node = readNode(line);
    scope.children.push(node);
    if (!('source' in node) && line.endsWith('{')) scopes.push(node);
  }
  return processes;
}

/** The inverse of `parseModel`. */
export function formatModel(processes: readonly ModelElement[]): string {
  return processes.flatMap((process) => [...linesOf(process, ''), '']).join('\n');
}

function linesOf(node: Node, indent: string): string[] {
  if ('source' in node) {
    const condition = node.condition === undefined ? '' : ` if "${node.condition}"`;
    return [`${indent}${node.id}: ${node.source} -> ${node.target}${condition}`];
  }
  const attributes = [...node.attributes].map(([name, value]) => ` ${name}=${quoted(value)}`).join('');
  const children = node.children.flatMap((child) => linesOf(child, `${indent}  `));
  if (node.type === 'process') return [`process ${node.id}${attributes}`, ...children];
  const line = `${indent}${node.id}: ${node.type}${attributes}`;
  return children.length === 0 ? [line] : [`${line} {`, ...children, `${indent}}`];
}

function quoted(value: string): string {
  if (/^\w[^\s{}]*$/.test(value)) return value;
  return value.includes('"') ? `'${value}'` : `"${value}"`;
}

function readNode(line: string): Node {
  const flow = /^([\w-]+): ([\w-]+) -> ([\w-]+)(?: if "(.*)")?$/.exec(line);
  if (flow !== null) {
    const [, id = '', source = '', target = '', condition] = flow;
    return { id, source, target, condition };
  }
  const element = /^([\w-]+): (\w+)(.*?)(\{)?$/.exec(line);
  if (element === null) throw new Error(`Expected an element or a flow, but was: ${line}`);
  const [, id = '', type = '', rest = ''] = element;
  return { id, type, attributes: attributesOf(rest), children: [] };
}

function attributesOf(text: string): Map<string, string> {
  const attributes = new Map<string, string>();
  for (const match of text.matchAll(/([\w.:-]+)=(?:"([^"]*)"|'([^']*)'|(\S+))/g)) {
    attributes.set(match[1] ?? '', match[2] ?? match[3] ?? match[4] ?? '');
  }
  return attributes;
}

class XmlWriter {
  readonly #lines: string[] = [];
  readonly #rootElements = new Map<string, string>();

  constructor(private readonly processes: readonly ModelElement[]) {}

  write(): string {
    for (const process of this.processes) {
      const name = this.#xmlAttributes('process', process.attributes);
      this.#open(`<bpmn:process id="${process.id}"${name} isExecutable="true">`);
      const versionTag = process.attributes.get('versionTag');
      const tag = versionTag === undefined ? '' : `<zeebe:versionTag value="${escape(versionTag)}" />`;
      const extensions = tag + this.#extensions(process.attributes);
      if (extensions !== '') this.#open(`<bpmn:extensionElements>${extensions}</bpmn:extensionElements>`);
      this.#writeChildren(process.children);
      this.#open('</bpmn:process>');
    }
    return [
      '<?xml version="1.0" encoding="UTF-8"?>',
      '<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"',
      '  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"',
      ...this.#platformVersion(),
      '  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="http://grevy.test">',
      ...this.#lines,
      ...this.#rootElements.values(),
      '</bpmn:definitions>',
      '',
    ].join('\n');
  }

  /** Returns the XML attributes for the platform version, which a model sets as in `process p platform=8.9`. */
  #platformVersion(): string[] {
    const version = this.processes[0]?.attributes.get('platform');
    const namespace = 'xmlns:modeler="http://camunda.org/schema/modeler/1.0"';
    return version === undefined ? [] : [`  ${namespace} modeler:executionPlatformVersion="${version}.0"`];
  }

  #open(line: string): void {
    this.#lines.push(line);
  }

  #writeChildren(children: readonly Node[]): void {
    const flows = children.filter((child): child is ModelFlow => 'source' in child);
    for (const child of children) {
      if ('source' in child) this.#writeFlow(child);
      else this.#writeElement(child, flows);
    }
    for (const child of children) {
      const handler = 'source' in child ? undefined : child.attributes.get('compensatedBy');
      if (handler === undefined) continue;
      this.#open(
        `<bpmn:association id="${child.id}-association" sourceRef="${child.id}" targetRef="${handler}" />`,
      );
    }
  }

  #writeFlow({ id, source, target, condition }: ModelFlow): void {
    const start = `<bpmn:sequenceFlow id="${id}" sourceRef="${source}" targetRef="${target}"`;
    if (condition === undefined) this.#open(`${start} />`);
    else {
      const expression = `<bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">${escape(condition)}</bpmn:conditionExpression>`;
      this.#open(`${start}>${expression}</bpmn:sequenceFlow>`);
    }
  }

  #writeElement(element: ModelElement, flows: readonly ModelFlow[]): void {
    const { id, type, attributes, children } = element;
    this.#open(`<bpmn:${type} id="${id}"${this.#xmlAttributes(type, attributes)}>`);
    const extensions = this.#extensions(attributes);
    if (extensions !== '') this.#open(`<bpmn:extensionElements>${extensions}</bpmn:extensionElements>`);
    for (const flow of flows) if (flow.target === id) this.#open(`<bpmn:incoming>${flow.id}</bpmn:incoming>`);
    for (const flow of flows) if (flow.source === id) this.#open(`<bpmn:outgoing>${flow.id}</bpmn:outgoing>`);
    this.#writeLoop(attributes);
    this.#writeChildren(children);
    this.#writeEventDefinition(id, attributes);
    const condition = attributes.get('completionCondition');
    if (condition !== undefined)
      this.#open(`<bpmn:completionCondition>${escape(condition)}</bpmn:completionCondition>`);
    this.#open(`</bpmn:${type}>`);
  }

  #xmlAttributes(type: string, attributes: ReadonlyMap<string, string>): string {
    const written: string[] = [];
    const add = (from: string, name: string): void => {
      const value = attributes.get(from);
      if (value !== undefined) written.push(` ${name}="${escape(value)}"`);
    };
    add('name', 'name');
    add('default', 'default');
    add('forCompensation', 'isForCompensation');
    add('attachedTo', 'attachedToRef');
    add('cancelActivity', 'cancelActivity');
    add('interrupting', 'isInterrupting');
    add('triggeredByEvent', 'triggeredByEvent');
    add('cancelRemainingInstances', 'cancelRemainingInstances');
    const message = attributes.get('message');
    if ((type === 'receiveTask' || type === 'sendTask') && message !== undefined) {
      written.push(` messageRef="${this.#message(message, attributes.get('correlationKey'))}"`);
    }
    return written.join('');
  }

  #extensions(attributes: ReadonlyMap<string, string>): string {
    const parts: string[] = [];
    const tag = (name: string, fields: readonly (readonly [string, string | undefined])[]): void => {
      const present = fields.filter((field): field is readonly [string, string] => field[1] !== undefined);
      if (present.length === 0) return;
      parts.push(`<zeebe:${name}${present.map(([key, value]) => ` ${key}="${escape(value)}"`).join('')} />`);
    };
    const get = (name: string) => attributes.get(name);
    const prefixed = (prefix: string) =>
      [...attributes]
        .filter(([name]) => name.startsWith(prefix))
        .map(([name, value]) => [name.slice(prefix.length), value] as const);
    const binding = [
      ['bindingType', get('binding')],
      ['versionTag', get('versionTag')],
    ] as const;
    const bindingOf = (target: string) => (attributes.has(target) ? binding : []);
    // A linked resource is written as `links.script=bot`, with the link name and the ID of the resource.
    const links = prefixed('links.');
    if (links.length > 0) {
      parts.push('<zeebe:linkedResources>');
      for (const [name, id] of links) {
        tag('linkedResource', [['linkName', name], ['resourceId', id], ['resourceType', 'RPA'], ...binding]);
      }
      parts.push('</zeebe:linkedResources>');
    }
    tag('taskDefinition', [
      ['type', get('type')],
      ['retries', get('retries')],
    ]);
    tag('jobPriorityDefinition', [['priority', get('jobPriority')]]);
    const listeners = get('listeners')
      ?.split(',')
      .map((listener) => {
        const [eventType, type = '', retries] = listener.split(':');
        const given = retries === undefined ? '' : ` retries="${escape(retries)}"`;
        const opening = `<zeebe:executionListener eventType="${eventType}" type="${escape(type)}"${given}`;
        const own = taskHeaders(prefixed(`listenerHeader.${type}.`));
        return own === '' ? `${opening} />` : `${opening}>${own}</zeebe:executionListener>`;
      });
    if (listeners !== undefined)
      parts.push(`<zeebe:executionListeners>${listeners.join('')}</zeebe:executionListeners>`);
    parts.push(taskHeaders(prefixed('header.')));
    const properties = prefixed('property.');
    if (properties.length > 0) {
      parts.push('<zeebe:properties>');
      for (const [name, value] of properties) tag('property', Object.entries({ name, value }));
      parts.push('</zeebe:properties>');
    }
    tag('agentDefinition', [['agentType', get('agentType')]]);
    const mappings = [
      ...prefixed('in.').map(
        ([target, source]) => `<zeebe:input source="${escape(source)}" target="${target}" />`,
      ),
      ...prefixed('out.').map(
        ([target, source]) => `<zeebe:output source="${escape(source)}" target="${target}" />`,
      ),
    ];
    if (mappings.length > 0) parts.push(`<zeebe:ioMapping>${mappings.join('')}</zeebe:ioMapping>`);
    if (attributes.has('script'))
      tag('script', [
        ['expression', get('script')],
        ['resultVariable', get('result')],
      ]);
    if (attributes.has('decision')) {
      tag('calledDecision', [['decisionId', get('decision')], ...binding, ['resultVariable', get('result')]]);
    }
    tag('adHoc', [
      ['activeElementsCollection', get('activeElements')],
      ['outputCollection', get('outputCollection')],
      ['outputElement', get('outputElement')],
    ]);
    tag('publishMessage', [
      ['correlationKey', get('publishes')],
      ['messageId', get('messageId')],
      ['timeToLive', get('timeToLive')],
    ]);
    tag('calledElement', [
      ['processId', get('calls')],
      ...bindingOf('calls'),
      ['businessId', get('businessId')],
      ['propagateAllChildVariables', get('propagateAllChildVariables')],
      ['propagateAllParentVariables', get('propagateAllParentVariables')],
    ]);
    tag('assignmentDefinition', [
      ['assignee', get('assignee')],
      ['candidateGroups', get('candidateGroups')],
      ['candidateUsers', get('candidateUsers')],
    ]);
    tag('taskSchedule', [
      ['dueDate', get('dueDate')],
      ['followUpDate', get('followUpDate')],
    ]);
    // `native=true` makes a native user task. `taskListeners` has the same syntax as `listeners`.
    if (attributes.has('native')) parts.push('<zeebe:userTask />');
    tag('priorityDefinition', [['priority', get('priority')]]);
    if (attributes.has('taskListeners')) {
      parts.push('<zeebe:taskListeners>');
      for (const listener of get('taskListeners')?.split(',') ?? []) {
        const [eventType, type, retries] = listener.split(':');
        tag('taskListener', Object.entries({ eventType, type, retries }));
      }
      parts.push('</zeebe:taskListeners>');
    }
    const form = get('embeddedForm');
    if (form !== undefined)
      parts.push(`<zeebe:userTaskForm id="${form}">{"components":[]}</zeebe:userTaskForm>`);
    tag('formDefinition', [
      ['formKey', get('formKey')],
      ['externalReference', get('externalReference')],
      ['formId', get('formId')],
      ...bindingOf('formId'),
    ]);
    return parts.join('');
  }

  #writeEventDefinition(id: string, attributes: ReadonlyMap<string, string>): void {
    for (const kind of ['timeDuration', 'timeDate', 'timeCycle']) {
      const value = attributes.get(kind);
      if (value === undefined) continue;
      const expression = `<bpmn:${kind} xsi:type="bpmn:tFormalExpression">${escape(value)}</bpmn:${kind}>`;
      this.#open(`<bpmn:timerEventDefinition id="${id}-timer">${expression}</bpmn:timerEventDefinition>`);
    }
    const message = attributes.get('onMessage');
    if (message !== undefined) {
      const reference = this.#message(message, attributes.get('correlationKey'));
      this.#open(`<bpmn:messageEventDefinition id="${id}-message" messageRef="${reference}" />`);
    }
    this.#reference(id, attributes.get('signal'), 'signal', 'name');
    this.#reference(id, attributes.get('error'), 'error', 'errorCode');
    this.#reference(id, attributes.get('escalation'), 'escalation', 'escalationCode');
    const condition = attributes.get('condition');
    if (condition !== undefined) {
      const events = attributes.get('variableEvents');
      const filter = `<bpmn:extensionElements><zeebe:conditionalFilter variableEvents="${events}" /></bpmn:extensionElements>`;
      this.#open(
        `<bpmn:conditionalEventDefinition id="${id}-conditional">${events === undefined ? '' : filter}` +
          `<bpmn:condition xsi:type="bpmn:tFormalExpression">${escape(condition)}</bpmn:condition></bpmn:conditionalEventDefinition>`,
      );
    }
    const link = attributes.get('link');
    if (link !== undefined) this.#open(`<bpmn:linkEventDefinition id="${id}-link" name="${escape(link)}" />`);
    if (attributes.has('terminate')) this.#open(`<bpmn:terminateEventDefinition id="${id}-terminate" />`);
    // Compensation is written as `compensatedBy=undo` on a boundary event, and as `compensate=*` or `compensate=<activity>` on a
    // throw event.
    const compensated = attributes.has('compensatedBy') ? '*' : attributes.get('compensate');
    if (compensated !== undefined) {
      const reference = compensated === '*' ? '' : ` activityRef="${compensated}"`;
      this.#open(`<bpmn:compensateEventDefinition id="${id}-compensation"${reference} />`);
    }
    const unsupported = attributes.get('definition');
    if (unsupported !== undefined) {
      const content = unsupported === 'conditional' ? '<bpmn:condition xsi:type="bpmn:tExpression" />' : '';
      const tag = `bpmn:${unsupported}EventDefinition`;
      this.#open(`<${tag} id="${id}-definition">${content}</${tag}>`);
    }
    const thrown = attributes.get('messageThrow');
    if (thrown !== undefined) {
      const reference = this.#message(thrown, undefined);
      this.#open(`<bpmn:messageEventDefinition id="${id}-message" messageRef="${reference}" />`);
    }
  }

  /**
   * Writes a signal, error or escalation definition. The value `*` gives a definition without a reference, which catches
   * everything.
   */
  #reference(
    id: string,
    value: string | undefined,
    kind: 'signal' | 'error' | 'escalation',
    attribute: string,
  ): void {
    if (value === undefined) return;
    if (value === '*') {
      this.#open(`<bpmn:${kind}EventDefinition id="${id}-${kind}" />`);
      return;
    }
    const key = `${kind}:${value}`;
    const reference = `${kind}-${[...this.#rootElements.keys()].indexOf(key) + 1 || this.#rootElements.size + 1}`;
    if (!this.#rootElements.has(key)) {
      this.#rootElements.set(key, `<bpmn:${kind} id="${reference}" ${attribute}="${escape(value)}" />`);
    }
    this.#open(`<bpmn:${kind}EventDefinition id="${id}-${kind}" ${kind}Ref="${reference}" />`);
  }

  #message(name: string, correlationKey: string | undefined): string {
    const key = `message:${name}:${correlationKey ?? ''}`;
    const position = [...this.#rootElements.keys()].indexOf(key) + 1;
    const reference = `message-${position > 0 ? position : this.#rootElements.size + 1}`;
    if (position > 0) return reference;
    const subscription =
      correlationKey === undefined
        ? ''
        : `<bpmn:extensionElements><zeebe:subscription correlationKey="${escape(correlationKey)}" /></bpmn:extensionElements>`;
    this.#rootElements.set(
      key,
      `<bpmn:message id="${reference}" name="${escape(name)}">${subscription}</bpmn:message>`,
    );
    return reference;
  }

  #writeLoop(attributes: ReadonlyMap<string, string>): void {
    const inputCollection = attributes.get('loop.inputCollection');
    if (inputCollection === undefined) return;
    const fields = ['inputCollection', 'inputElement', 'outputCollection', 'outputElement']
      .map((name) => [name, attributes.get(`loop.${name}`)] as const)
      .flatMap(([name, value]) => (value === undefined ? [] : [` ${name}="${escape(value)}"`]));
    const condition = attributes.get('loop.completionCondition');
    this.#open(
      `<bpmn:multiInstanceLoopCharacteristics isSequential="${attributes.get('loop.sequential') ?? 'false'}">` +
        `<bpmn:extensionElements><zeebe:loopCharacteristics${fields.join('')} /></bpmn:extensionElements>` +
        (condition === undefined
          ? ''
          : `<bpmn:completionCondition xsi:type="bpmn:tFormalExpression">${escape(condition)}</bpmn:completionCondition>`) +
        `</bpmn:multiInstanceLoopCharacteristics>`,
    );
  }
}

function escape(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

function taskHeaders(headers: readonly (readonly [string, string])[]): string {
  const items = headers.map(
    ([key, value]) => `<zeebe:header key="${escape(key)}" value="${escape(value)}" />`,
  );
  return items.length === 0 ? '' : `<zeebe:taskHeaders>${items.join('')}</zeebe:taskHeaders>`;
}
