/** The message of an inbound connector reaches only the elements whose own settings have accepted its event (ADR 160). */
import {
  admitTheSame,
  type InboundEventValue,
  inboundFingerprintOf,
  type JsonDocument,
  type Key,
  type MessageValue,
  NO_KEY,
  OUTDATED_INBOUND_EVENT,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { EngineState } from '../../state/engine-state.js';

/** What a message gives to one element. */
export interface Offer {
  readonly variables: JsonDocument;
  /** The fingerprint that an inbound element must have to take these variables; empty if any may. */
  readonly offeredTo: string;
}

/** By the properties of an element, which live as long as their model. */
const FINGERPRINTS = new WeakMap<object, string>();

/** Empty for an element that is not inbound. */
export function fingerprintOf(state: EngineState, processDefinitionKey: Key, elementId: string): string {
  if (!state.featureLevel.has('ENGINE_OF_8_10')) return '';
  const properties = state.processModel(processDefinitionKey).inboundProperties.get(elementId);
  if (properties === undefined) return '';
  const fingerprint = FINGERPRINTS.get(properties) ?? inboundFingerprintOf(properties);
  FINGERPRINTS.set(properties, fingerprint);
  return fingerprint;
}

/** Undefined if the message is not for an element with this fingerprint. */
export function offerOf({ inbound, variables }: MessageValue, fingerprint: string): Offer | undefined {
  const [first] = inbound.fingerprints;
  if (first === undefined || fingerprint === '') return { variables, offeredTo: first ?? '' };
  if (inbound.excludedFingerprints.includes(fingerprint)) return undefined;
  const variants = [{ fingerprints: inbound.fingerprints, variables }, ...inbound.variants];
  const variant =
    variants.find(({ fingerprints }) => fingerprints.includes(fingerprint)) ??
    // A version that was deployed after the event would otherwise lose it because of a changed result expression.
    variants.find(({ fingerprints }) => fingerprints.some((each) => admitTheSame(each, fingerprint)));
  return variant && { variables: variant.variables, offeredTo: fingerprint };
}

export function isMessageFor(message: MessageValue, fingerprint: string): boolean {
  return offerOf(message, fingerprint) !== undefined;
}

/** A caller whom only an older version lets in must not be able to use up the id of an event for a newer one. */
export function isRepetitionOf(earlier: MessageValue, { inbound }: MessageValue): boolean {
  const accepting = new Set([inbound, ...inbound.variants].flatMap(({ fingerprints }) => fingerprints));
  // An exclusion wins, as in `offerOf`. Otherwise a message that lists a fingerprint on both sides would not repeat itself.
  for (const fingerprint of inbound.excludedFingerprints) accepting.delete(fingerprint);
  return !earlier.inbound.excludedFingerprints.some((fingerprint) => accepting.has(fingerprint));
}

/** The instances of a version that the connector has not seen would miss the event, so the connector has to read it again. */
export function outdatedEventRejection(
  { state }: Processing,
  { latestDefinitionKey }: InboundEventValue,
  tenantId: string,
): Rejection | undefined {
  if (latestDefinitionKey === NO_KEY) return undefined;
  const known = state.processDefinitions.get(latestDefinitionKey)?.value;
  if (known?.tenantId !== tenantId) return undefined;
  const latest = state.latestProcess(known.bpmnProcessId, tenantId);
  if (latest === undefined || latest.deleting || latest.value.version <= known.version) return undefined;
  return new Rejection(
    'INVALID_STATE',
    `Expected to publish the event of an inbound connector, but ${OUTDATED_INBOUND_EVENT}`,
  );
}
