/** Decides which BPMN elements of inbound connectors share one listener (spec 34 §4.3). */
import { settingOf } from '../frame/output.js';
import { competeForEvents, hasKnownSource } from './event-sources.js';
import { type InboundElement, processOf } from './inbound-element.js';

/** The elements that share a listener, newest version first. The first element gives the listener its settings. */
export type ElementGroup = readonly [InboundElement, ...InboundElement[]];

/**
 * The properties that say how an event is handled, and not where it comes from. Elements that share a listener may differ in
 * them.
 */
const PROPERTIES_OF_THE_ELEMENT: ReadonlySet<string> = new Set([
  'activationCondition',
  'inbound.activationCondition',
  'consumeUnmatchedEvents',
  'resultVariable',
  'resultExpression',
  'inbound.variableMapping',
  'correlationKeyExpression',
  'messageIdExpression',
  'messageTtl',
  'synchronousResponse',
  'deduplicationMode',
  'deduplicationId',
  'correlationRequired',
  'deduplicationModeManualFlag',
]);

/** Groups the elements that share a listener. A group's key stays the same for as long as its listener can keep running. */
export function groupElements(elements: readonly InboundElement[]): ReadonlyMap<string, ElementGroup> {
  const byProcess = new Map<string, [InboundElement, ...InboundElement[]][]>();
  const sorted = [...elements].sort(
    (a, b) => b.definition.version - a.definition.version || (a.id < b.id ? -1 : 1),
  );
  for (const element of sorted) {
    const groups = byProcess.getOrInsertComputed(processOf(element.definition), () => []);
    const fitting = groups.filter(([first]) => mayJoin(element, first));
    const group = fitting.find((each) => each.some(({ id }) => id === element.id)) ?? fitting[0];
    if (group === undefined) groups.push([element]);
    else group.push(element);
  }
  const all = [...byProcess.values()].flat();
  return new Map(all.map((group) => [identityOf(group[0]) + listenerSettingsOf(group[0]), group]));
}

/**
 * Whether a BPMN element may share the inbound connector's listener that the element `first` uses. For elements of the same
 * process version, the model's deduplication settings decide. Elements of different versions share a listener if they receive
 * events in the same way, for example with equal listener settings.
 */
function mayJoin(element: InboundElement, first: InboundElement): boolean {
  const isSameIdentity = identityOf(element) === identityOf(first);
  if (element.definition.version === first.definition.version) return isSameIdentity;
  return (
    listenerSettingsOf(element) === listenerSettingsOf(first) ||
    competeForEvents(element, first) ||
    (isSameIdentity && deduplicationIdOf(element) !== undefined && !hasKnownSource(element))
  );
}

export function deduplicationIdOf({ properties }: InboundElement): string | undefined {
  return settingOf(properties, 'deduplicationMode') === 'MANUAL'
    ? settingOf(properties, 'deduplicationId')
    : undefined;
}

/**
 * Returns an element that shares the group's listener but has different listener settings, or undefined if there is none. Only
 * the elements of the newest process version are compared.
 */
export function conflictingElementOf([first, ...others]: ElementGroup): InboundElement | undefined {
  return others.find(
    (other) =>
      other.definition.version === first.definition.version &&
      listenerSettingsOf(other) !== listenerSettingsOf(first),
  );
}

function identityOf(element: InboundElement): string {
  const { tenantId, processDefinitionId } = element.definition;
  const process = [tenantId, processDefinitionId];
  const id = deduplicationIdOf(element);
  if (id !== undefined) return JSON.stringify([...process, 'MANUAL', id]);
  return settingOf(element.properties, 'deduplicationMode') === 'AUTO'
    ? JSON.stringify([...process, 'AUTO', listenerSettingsOf(element)])
    : JSON.stringify([...process, 'ELEMENT', element.id]);
}

function listenerSettingsOf({ properties }: InboundElement): string {
  const names = Object.keys(properties).filter(
    (name) => !PROPERTIES_OF_THE_ELEMENT.has(name) && settingOf(properties, name) !== undefined,
  );
  return JSON.stringify(names.sort().map((name) => [name, properties[name]]));
}
