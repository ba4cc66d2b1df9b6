/**
 * Computes the fingerprint of an inbound connector element from its `zeebe:properties` (ADR 160). Elements with equal
 * fingerprints accept the same events and derive the same variables from them. The engine and the connectors both compute it, so
 * the computation must never change.
 */
const RESULT_PROPERTIES: ReadonlySet<string> = new Set([
  'resultVariable',
  'resultExpression',
  'inbound.variableMapping',
]);

/**
 * The properties that are left out of the fingerprint, because they affect neither whether an element accepts an event nor which
 * variables it gets.
 */
const NEUTRAL_PROPERTIES: ReadonlySet<string> = new Set([
  'consumeUnmatchedEvents',
  'correlationRequired',
  'deduplicationId',
  'deduplicationMode',
  'deduplicationModeManualFlag',
  'inbound.responseBodyExpression',
  'inbound.responseExpression',
  'inbound.verificationExpression',
  'messageIdExpression',
  'messageTtl',
  'synchronousResponse',
]);

/**
 * Returns an element's fingerprint as two hashes, `ADMISSION.RESULT`: the first covers which events it accepts, and the second
 * which variables it creates. It is empty for an element that is not inbound.
 */
export function inboundFingerprintOf(properties: Readonly<Record<string, string | undefined>>): string {
  const entries = Object.entries(properties)
    .map(([name, value = '']) => [name, value.trim()] as const)
    .filter(([name, value]) => value !== '' && !NEUTRAL_PROPERTIES.has(name))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  if (!entries.some(([name]) => name === 'inbound.type')) return '';
  const part = (isResult: boolean): string =>
    fnv1a(JSON.stringify(entries.filter(([name]) => RESULT_PROPERTIES.has(name) === isResult)));
  return `${part(false)}.${part(true)}`;
}

/** Whether the two elements have the same source, authentication, condition and correlation key. */
export function admitTheSame(one: string, other: string): boolean {
  return one.split('.', 1)[0] === other.split('.', 1)[0];
}

/**
 * Computes the 64-bit FNV-1a hash. It need not resist forgery, because anyone who can deploy a model can also copy the
 * properties.
 */
function fnv1a(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (let index = 0; index < text.length; index++)
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(index))) * 0x100000001b3n);
  return hash.toString(36);
}
