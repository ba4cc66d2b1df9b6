/**
 * Decides which elements receive an inbound connector's message. It reaches only those whose own connector settings have accepted
 * the external event (ADR 160).
 */
import {
  admitTheSame,
  type InboundEventValue,
  inboundFingerprintOf,
  type JsonDocument,
  type Key,
  type MessageValue,
  NO_KEY,
} from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { EngineState } from '../../state/engine-state.js';

/** The variables that a message offers to one element. */
export interface Offer {
  readonly variables: JsonDocument;
  /**
   * The fingerprint of the connector settings that an element must have to receive these variables. If empty, any element may.
   */
  readonly offeredTo: string;
}

/** Caches fingerprints by the element's properties object, which lives as long as its model. */
const FINGERPRINTS = new WeakMap<object, string>();

/** Returns the fingerprint of an element's inbound connector settings, or an empty string if it has no such settings. */
export function fingerprintOf(state: EngineState, processDefinitionKey: Key, elementId: string): string {
  const properties = state.processModel(processDefinitionKey).inboundProperties.get(elementId);
  if (properties === undefined) return '';
  const fingerprint = FINGERPRINTS.get(properties) ?? inboundFingerprintOf(properties);
  FINGERPRINTS.set(properties, fingerprint);
  return fingerprint;
}

/** Returns the variables that the message offers to an element with this fingerprint, or undefined if it is not meant for it. */
export function offerOf({ inbound, variables }: MessageValue, fingerprint: string): Offer | undefined {
  const [first] = inbound.fingerprints;
  if (first === undefined || fingerprint === '') return { variables, offeredTo: first ?? '' };
  if (inbound.excludedFingerprints.includes(fingerprint)) return undefined;
  const variants = [{ fingerprints: inbound.fingerprints, variables }, ...inbound.variants];
  const variant =
    variants.find(({ fingerprints }) => fingerprints.includes(fingerprint)) ??
    // If no fingerprint matches exactly, accept connector settings that differ only in their result expression. This lets the
    // message reach a process version that was deployed after the event arrived.
    variants.find(({ fingerprints }) => fingerprints.some((each) => admitTheSame(each, fingerprint)));
  return variant && { variables: variant.variables, offeredTo: fingerprint };
}

export function isMessageFor(message: MessageValue, fingerprint: string): boolean {
  return offerOf(message, fingerprint) !== undefined;
}

/**
 * Whether an inbound connector's message is a duplicate of an earlier message with the same ID. It is not a duplicate if it
 * addresses an element that the earlier message excluded. Otherwise an event that only an old process version accepts could use
 * up the ID, and block the real event for the new version.
 */
export function isRepetitionOf(earlier: MessageValue, { inbound }: MessageValue): boolean {
  const accepting = new Set([inbound, ...inbound.variants].flatMap(({ fingerprints }) => fingerprints));
  // A fingerprint identifies an inbound connector element. If the new message both accepts and excludes an element, the exclusion
  // wins, as in `offerOf`. Otherwise an identical repetition would seem to reach a new element, and would never count as a
  // duplicate.
  for (const fingerprint of inbound.excludedFingerprints) accepting.delete(fingerprint);
  return !earlier.inbound.excludedFingerprints.some((fingerprint) => accepting.has(fingerprint));
}

/**
 * Rejects an inbound event if the connector has not seen the latest process version, whose instances would miss the event. The
 * connector then has to read the event again.
 */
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
  return new Rejection('INVALID_STATE', errorMessageOf('OUTDATED_INBOUND_EVENT'));
}
