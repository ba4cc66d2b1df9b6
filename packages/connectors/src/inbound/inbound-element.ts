/** The elements of a model that have the property `inbound.type` (spec 34 §4.1). */
import { inboundFingerprintOf } from '@grevy/protocol';
import { descendantsOf, type XmlElement } from '@grevy/xml';
import type { Settings } from '../frame/output.js';
import type { DeployedModel } from '../gateway/deployed-model.js';

export interface ProcessDefinition {
  readonly processDefinitionKey: string;
  readonly processDefinitionId: string;
  readonly version: number;
  readonly tenantId: string;
}

export interface InboundElement {
  readonly type: string;
  readonly id: string;
  readonly definition: ProcessDefinition;
  /**
   * The kind of element. `catch` covers everything that waits inside an instance, including a receive task and the start event of
   * an event sub-process.
   */
  readonly kind: 'noneStart' | 'messageStart' | 'catch';
  /** Whether the element keeps waiting after a message, as a non-interrupting event does. */
  readonly isRepeating: boolean;
  /** The message name as written in the model, which may be FEEL. */
  readonly messageName: string | undefined;
  readonly properties: Settings;
  /** The fingerprint by which the engine identifies the element (ADR 160). */
  readonly fingerprint: string;
  readonly xml: XmlElement;
}

export const TYPE_PROPERTY = 'inbound.type';

export function inboundElementsOf(
  model: DeployedModel,
  definition: ProcessDefinition,
): readonly InboundElement[] {
  const process = model.element(definition.processDefinitionId)?.xml;
  if (process === undefined) return [];
  return [...descendantsOf(process)].flatMap((xml): InboundElement[] => {
    const element = model.element(xml.attribute('id') ?? '');
    const type = element?.properties[TYPE_PROPERTY]?.trim() ?? '';
    if (element?.xml !== xml || type === '') return [];
    const trigger = xml.children.find(({ localName }) => localName.endsWith('EventDefinition'));
    const messageId = (trigger ?? xml).attribute('messageRef')?.replace(/^.*:/, '') ?? '';
    const messageName = model.element(messageId)?.xml.attribute('name');
    const { id, properties } = element;
    const isRepeating = [xml.attribute('cancelActivity'), xml.attribute('isInterrupting')].includes('false');
    const fingerprint = inboundFingerprintOf(properties);
    return [
      {
        type,
        id,
        definition,
        kind: kindOf(xml, process, trigger),
        isRepeating,
        messageName,
        properties,
        fingerprint,
        xml,
      },
    ];
  });
}

function kindOf(
  xml: XmlElement,
  process: XmlElement,
  trigger: XmlElement | undefined,
): InboundElement['kind'] {
  if (xml.localName !== 'startEvent' || xml.parent !== process) return 'catch';
  return trigger === undefined ? 'noneStart' : 'messageStart';
}

export function describeElement({ id, definition }: InboundElement): string {
  return `'${id}' of the process '${definition.processDefinitionId}', version ${definition.version}`;
}

/** Returns a key that identifies a process across all of its versions. */
export function processOf({
  tenantId,
  processDefinitionId,
}: Pick<ProcessDefinition, 'tenantId' | 'processDefinitionId'>): string {
  return JSON.stringify([tenantId, processDefinitionId]);
}
