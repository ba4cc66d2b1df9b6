/** Reads the parts of a BPMN process that searches show: its names, its version tag, its start form and its sequence flows. */
import { parseXml, type XmlElement } from '@grevy/xml';

const BPMN = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const ZEEBE = 'http://camunda.org/schema/zeebe/1.0';
const EMBEDDED_FORM_PREFIX = 'camunda-forms:bpmn:';
const TOOL_PREFIX = 'io.camunda.tool:';

/** What the `zeebe:properties` of an element say about it. The other properties may have credentials, so they are not kept. */
export interface InboundProperties {
  readonly connectorType: string | null;
  readonly toolName: string | null;
  readonly toolProperties: Readonly<Record<string, string>>;
}

export interface ModelElement {
  readonly elementId: string;
  readonly name: string | null;
  /** The name of the element type in BPMN, such as `parallelGateway`. */
  readonly type: string;
  /** Only sequence flows have a source and a target. */
  readonly source: string | null;
  readonly target: string | null;
  /** Undefined unless the element stands for a tool or an inbound connector. */
  readonly inbound: InboundProperties | undefined;
}

export interface ModelDescription {
  readonly name: string | null;
  readonly versionTag: string | null;
  /** Id of the form that is filled in to start the process, or the form key of an embedded one. */
  readonly startFormId: string | null;
  readonly elements: readonly ModelElement[];
}

const NOTHING: ModelDescription = { name: null, versionTag: null, startFormId: null, elements: [] };

export function describeProcess(file: Uint8Array, processId: string): ModelDescription {
  const process = processIn(file, processId);
  if (process === undefined) return NOTHING;
  const startEvents = process.children.filter((element) => isBpmn(element, 'startEvent'));
  return {
    name: process.attribute('name') ?? null,
    versionTag: extension(process, 'versionTag')?.attribute('value') ?? null,
    startFormId: startEvents.map(formIdOf).find((formId) => formId !== null) ?? null,
    elements: elementsIn(process),
  };
}

/** Whether a client can start the process, and not only a message, a timer or another event. */
export function hasNoneStartEvent(xml: string, processId: string): boolean {
  const isDefinition = ({ namespace, localName }: XmlElement) =>
    namespace === BPMN && /EventDefinition$|^eventDefinitionRef$/.test(localName);
  const elements = processIn(Buffer.from(xml), processId)?.children ?? [];
  return elements.some((element) => isBpmn(element, 'startEvent') && !element.children.some(isDefinition));
}

/** The value of the process's first `zeebe:property` with this name. */
export function propertyOfProcess(file: Uint8Array, processId: string, name: string): string | undefined {
  const process = processIn(file, processId);
  const properties = process && extension(process, 'properties');
  return properties?.children.find((each) => each.attribute('name') === name)?.attribute('value');
}

export function processIn(file: Uint8Array, processId: string): XmlElement | undefined {
  const parsed = parseXml(file);
  if (!parsed.ok) return undefined;
  return parsed.document.root.children.find(
    (element) => isBpmn(element, 'process') && element.attribute('id') === processId,
  );
}

function elementsIn(scope: XmlElement): readonly ModelElement[] {
  return scope.children.flatMap((element) => {
    const elementId = element.attribute('id');
    if (element.namespace !== BPMN || elementId === undefined) return [];
    const described = {
      elementId,
      name: element.attribute('name') ?? null,
      type: element.localName,
      source: element.attribute('sourceRef') ?? null,
      target: element.attribute('targetRef') ?? null,
      inbound: inboundPropertiesOf(element),
    };
    // The inner instance of an ad-hoc sub-process is not drawn, so it gets the name of the sub-process.
    const inner = isBpmn(element, 'adHocSubProcess')
      ? [{ ...described, elementId: `${elementId}#innerInstance` }]
      : [];
    return [described, ...inner, ...elementsIn(element)];
  });
}

function inboundPropertiesOf(element: XmlElement): InboundProperties | undefined {
  const properties = new Map(
    extension(element, 'properties')?.children.map((each) => [
      each.attribute('name') ?? '',
      each.attribute('value') ?? '',
    ]),
  );
  const connectorType = properties.get('inbound.type') ?? null;
  const ofTool = [...properties].filter(([name]) => name.startsWith(TOOL_PREFIX));
  if (connectorType === null && ofTool.length === 0) return undefined;
  const toolName = properties.get(`${TOOL_PREFIX}name`) ?? null;
  return { connectorType, toolName, toolProperties: Object.fromEntries(ofTool) };
}

function formIdOf(startEvent: XmlElement): string | null {
  const form = extension(startEvent, 'formDefinition');
  const formKey = form?.attribute('formKey');
  return form?.attribute('formId') ?? (formKey?.startsWith(EMBEDDED_FORM_PREFIX) === true ? formKey : null);
}

/** The id and the JSON of the embedded form that a form key refers to. Undefined if the key refers to something else. */
export function embeddedFormOf(
  file: Uint8Array,
  formKey: string,
): { readonly id: string; readonly schema: string } | undefined {
  const parsed = formKey.startsWith(EMBEDDED_FORM_PREFIX) ? parseXml(file) : undefined;
  if (parsed?.ok !== true) return undefined;
  const id = formKey.slice(EMBEDDED_FORM_PREFIX.length);
  const form = parsed.document.root.children
    .flatMap((process) => process.children.filter((child) => isBpmn(child, 'extensionElements')))
    .flatMap(({ children }) => children)
    .find(
      (child) =>
        child.namespace === ZEEBE && child.localName === 'userTaskForm' && child.attribute('id') === id,
    );
  return form && { id, schema: form.text() };
}

function extension(element: XmlElement, name: string): XmlElement | undefined {
  return element.children
    .find((child) => isBpmn(child, 'extensionElements'))
    ?.children.find((child) => child.namespace === ZEEBE && child.localName === name);
}

function isBpmn(element: XmlElement, name: string): boolean {
  return element.namespace === BPMN && element.localName === name;
}
