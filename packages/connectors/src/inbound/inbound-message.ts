/**
 * Sends an inbound connector's event to the engine as one BPMN message. Each element that has accepted the event gets its own
 * variables, and no other inbound element receives the message (ADR 160).
 */
import { GatewayError, type JsonValue } from '@grevy/client';
import { OUTDATED_INBOUND_EVENT, upgradeNotFinishedMessage } from '@grevy/protocol';
import type { RestGateway } from '../gateway/rest-gateway.js';
import type { Correlation } from '../inbound-connector.js';
import { jsonText } from '../json.js';
import { type Acceptance, type InboundMessage, isAcceptance, type Verdict } from './event-reader.js';

/**
 * The inbound elements that receive one message. The first element's settings decide whether the connector waits until the
 * message has been correlated.
 */
export type Receivers = readonly [Acceptance, ...Acceptance[]];

interface Knowledge {
  readonly verdicts: readonly Verdict[];
  readonly latestDefinitionKey: string | undefined;
}

type Acknowledgement = Omit<Correlation, 'outcome'>;

export function isOutdated(error: unknown): boolean {
  return error instanceof GatewayError && error.message.includes(OUTDATED_INBOUND_EVENT);
}

/**
 * Publishes or correlates the message for a group of receivers.
 * @throws GatewayError if the engine rejects the message or cannot be reached
 */
export async function sendMessage(
  rest: RestGateway,
  { name, correlationKey }: InboundMessage,
  receivers: Receivers,
  knowledge: Knowledge,
): Promise<Correlation> {
  const [{ element, variables, isSynchronous }] = receivers;
  const { tenantId } = element.definition;
  const messages = receivers.flatMap(({ message }) => message ?? []);
  const messageId = messages.find((each) => each.messageId !== undefined)?.messageId;
  const send = async (inbound: object | undefined, timeToLive: number): Promise<Correlation> => {
    const message = { name, correlationKey, variables, tenantId, inbound };
    if (isSynchronous)
      return {
        ...(await rest.post<Acknowledgement>('/messages/correlation', message)),
        outcome: 'correlated',
      };
    const publication = { ...message, messageId, timeToLive };
    return {
      ...(await rest.post<Acknowledgement>('/messages/publication', publication)),
      outcome: 'published',
    };
  };
  const timeToLive = Math.max(...messages.map((each) => each.timeToLive));
  try {
    return await send(inboundEventOf(receivers, knowledge), timeToLive).catch((error: unknown) => {
      if (!isUnsupported(error)) throw error;
      // This gateway cannot limit a message to certain process versions, so send a plain message, which reaches all versions. But
      // fail if some version must not get the event. A version is barred if its listener is down, or has not authenticated the
      // sender.
      const bar = knowledge.verdicts.find((each) => !isAcceptance(each) && each.kind === 'barred');
      if (bar === undefined) return send(undefined, timeToLive);
      throw new GatewayError(
        'PublishMessage',
        'UNAVAILABLE',
        upgradeNotFinishedMessage('A message for some versions'),
      );
    });
  } catch (error) {
    const isRepeated = error instanceof GatewayError && error.code === 'ALREADY_EXISTS';
    if (isRepeated && messageId !== undefined) return { outcome: 'duplicate', tenantId };
    throw error;
  }
}

function inboundEventOf(receivers: Receivers, { verdicts, latestDefinitionKey }: Knowledge): object {
  const byVariables = new Map<string, { fingerprints: string[]; variables: JsonValue }>();
  const included = new Set<string>();
  for (const { element, variables } of receivers) {
    if (included.has(element.fingerprint)) continue;
    included.add(element.fingerprint);
    const text = receivers.length === 1 ? '' : jsonText(variables);
    const variant = byVariables.get(text) ?? { fingerprints: [], variables };
    variant.fingerprints.push(element.fingerprint);
    byVariables.set(text, variant);
  }
  const [first, ...variants] = byVariables.values();
  const known = new Set(verdicts.map(({ element }) => element.fingerprint));
  return {
    latestDefinitionKey,
    fingerprints: first?.fingerprints,
    variants,
    excludedFingerprints: [...known].filter((fingerprint) => !included.has(fingerprint)),
  };
}

/**
 * Whether the gateway rejects the field `inbound`, because the cluster is being upgraded or the gateway's release does not know
 * it.
 */
function isUnsupported(error: unknown): boolean {
  return (
    error instanceof GatewayError &&
    (error.message.includes(upgradeNotFinishedMessage('')) ||
      (error.code === 'INVALID_ARGUMENT' && error.message.includes('[inbound]')))
  );
}
