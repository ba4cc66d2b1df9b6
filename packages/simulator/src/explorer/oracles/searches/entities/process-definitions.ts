/** Process definitions, and the names that their models give to elements. */
import { type Key, keyToText, type RecordOf } from '@grevy/protocol';
import { descendantsOf, parseXml, type XmlElement } from '@grevy/xml';
import type { Entity } from '../entity.js';
import type { History } from '../history.js';
import { groupsOf, type Item, textOrNull } from '../item.js';

export interface Definition {
  readonly item: Item;
  readonly elementNames: ReadonlyMap<string | undefined, string | undefined>;
  /** The `zeebe:properties` of each element. */
  readonly properties: ReadonlyMap<string | undefined, readonly XmlElement[]>;
}

export const PROCESS_DEFINITIONS: Entity = {
  id: ['processDefinitionKey'],
  key: 'processDefinitionKey',
  itemsOf: (history) => {
    const items = [...history.computed(definitionsOf)].flatMap(([key, { item }]) =>
      history.isDeleted(key) ? [] : [item],
    );
    const deployed = items.filter(({ state }) => state === 'ACTIVE');
    return items.map((item) => ({
      ...item,
      isLatestVersion: isLatestVersion(item, deployed, 'processDefinitionId'),
    }));
  },
};

/** Whether an item is the latest deployed version in its tenant. `id` names the field that all versions share. */
export function isLatestVersion(item: Item, deployed: readonly Item[], id: string): boolean {
  const versions = deployed
    .filter((other) => other[id] === item[id] && other['tenantId'] === item['tenantId'])
    .map(({ version }) => Number(version));
  return item['version'] === Math.max(...versions);
}

export function definitionOf(history: History, processDefinitionKey: Key): Definition {
  const definition = history.computed(definitionsOf).get(processDefinitionKey);
  if (definition !== undefined) return definition;
  throw new Error(`No event has created the process definition ${keyToText(processDefinitionKey)}.`);
}

/** Returns the fields with which other entities refer to their process definition. */
export function definitionFields(history: History, processDefinitionKey: Key): Item {
  const { item } = definitionOf(history, processDefinitionKey);
  return {
    processDefinitionKey: keyToText(processDefinitionKey),
    processDefinitionId: item['processDefinitionId'] ?? null,
    processDefinitionName: item['name'] ?? null,
    processDefinitionVersion: item['version'] ?? null,
    processDefinitionVersionTag: item['versionTag'] ?? null,
    tenantId: item['tenantId'] ?? null,
  };
}

function definitionsOf(history: History): ReadonlyMap<Key, Definition> {
  const lifeCycles = groupsOf(history.eventsOf('PROCESS'), ({ value }) => value.processDefinitionKey);
  return new Map(
    lifeCycles.map((events) => {
      const { value } = events[0];
      const process = processIn(value.resource, value.bpmnProcessId);
      const startForms = process.children
        .filter(({ localName }) => localName === 'startEvent')
        .map((start) => extensionOf(start, 'formDefinition'));
      const item = {
        processDefinitionKey: keyToText(value.processDefinitionKey),
        processDefinitionId: value.bpmnProcessId,
        name: process.attribute('name') ?? null,
        resourceName: value.resourceName,
        version: value.version,
        versionTag: textOrNull(extensionOf(process, 'versionTag')?.attribute('value')),
        tenantId: value.tenantId,
        hasNoneStartEvent: process.children.some(isNoneStartEvent),
        hasStartForm: startForms.some(isFormOfGrevy),
        state: stateOf(events),
      };
      const names = [...descendantsOf(process)].map(
        (each) => [each.attribute('id'), each.attribute('name')] as const,
      );
      const properties = [...descendantsOf(process)].map(
        (each) => [each.attribute('id'), extensionOf(each, 'properties')?.children ?? []] as const,
      );
      return [
        value.processDefinitionKey,
        { item, elementNames: new Map(names), properties: new Map(properties) },
      ];
    }),
  );
}

/** Returns a definition's state. It is DRAINING while any partition has begun to delete it but has not finished. */
function stateOf(events: readonly RecordOf<'PROCESS'>[]): string {
  const count = (wanted: string) => events.filter(({ intent }) => intent === wanted).length;
  if (count('DELETING') > count('DELETED')) return 'DRAINING';
  return count('DELETED') > 0 ? 'DELETED' : 'ACTIVE';
}

function processIn(resource: Uint8Array, processId: string): XmlElement {
  const parsed = parseXml(resource);
  const process = parsed.ok
    ? parsed.document.root.children.find((each) => each.attribute('id') === processId)
    : undefined;
  if (process === undefined) throw new Error(`The deployed file does not have the process ${processId}.`);
  return process;
}

function extensionOf(element: XmlElement, name: string): XmlElement | undefined {
  return element.children.flatMap(({ children }) => children).find(({ localName }) => localName === name);
}

/** Whether a form is linked or embedded, as opposed to external. */
function isFormOfGrevy(form: XmlElement | undefined): boolean {
  return (
    form?.attribute('formId') !== undefined || /^camunda-forms:bpmn:/.test(form?.attribute('formKey') ?? '')
  );
}

function isNoneStartEvent({ localName, children }: XmlElement): boolean {
  return localName === 'startEvent' && !children.some((child) => child.localName.endsWith('EventDefinition'));
}
