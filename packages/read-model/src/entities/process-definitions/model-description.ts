/** Reads the parts of a BPMN process that searches show: its names, its version tag, its start form and its sequence flows. */
import {
  BPMN_NAMESPACE,
  BpmnDocument,
  childOf,
  childrenOf,
  EMBEDDED_FORM_PREFIX,
  embeddedFormsOf,
  eventDefinitionsOf,
  extensionOf,
  isBpmn,
  processIn,
  startFormIdOf,
} from '@grevy/bpmn/document';
import { parseXml, type XmlElement } from '@grevy/xml';

const TOOL_PREFIX = 'io.camunda.tool:';

/**
 * The connector and tool settings in the `zeebe:properties` of an element. Other properties may contain credentials, so they are
 * not kept.
 */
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
  /** The inbound properties, or undefined unless the element is a tool or an inbound connector. */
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
  return {
    name: process.attribute('name') ?? null,
    versionTag: extensionOf(process, 'versionTag')?.attribute('value') ?? null,
    startFormId: startFormIdOf(process) ?? null,
    elements: elementsIn(process),
  };
}

/** Whether a client can start the process, and not only a message, a timer or another event. */
export function hasNoneStartEvent(xml: string, processId: string): boolean {
  const process = processIn(Buffer.from(xml), processId);
  const isNone = (event: XmlElement) =>
    eventDefinitionsOf(event).length === 0 && childOf(event, 'eventDefinitionRef') === undefined;
  return process !== undefined && childrenOf(process, 'startEvent').some(isNone);
}

/** The value of the process's first `zeebe:property` with this name. */
export function propertyOfProcess(file: Uint8Array, processId: string, name: string): string | undefined {
  const process = processIn(file, processId);
  const properties = process && extensionOf(process, 'properties');
  return properties?.children.find((each) => each.attribute('name') === name)?.attribute('value');
}

function elementsIn(scope: XmlElement): readonly ModelElement[] {
  return scope.children.flatMap((element) => {
    const elementId = element.attribute('id');
    if (element.namespace !== BPMN_NAMESPACE || elementId === undefined) return [];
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
    extensionOf(element, 'properties')?.children.map((each) => [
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

/** The id and the JSON of the embedded form that a form key refers to. Undefined if the key refers to something else. */
export function embeddedFormOf(
  file: Uint8Array,
  formKey: string,
): { readonly id: string; readonly schema: string } | undefined {
  const parsed = formKey.startsWith(EMBEDDED_FORM_PREFIX) ? parseXml(file) : undefined;
  if (parsed?.ok !== true) return undefined;
  const schema = embeddedFormsOf(new BpmnDocument(parsed.document)).get(formKey);
  return schema === undefined ? undefined : { id: formKey.slice(EMBEDDED_FORM_PREFIX.length), schema };
}
