/**
 * Computes a digest of everything that the check of a migration depends on (spec 30 §8.10). A client can send the digest from its
 * dry run with the migration, to be sure that nothing has changed since the check.
 */
import { keyToText, type TokenConflictValue } from '@grevy/protocol';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ElementPlan } from './element-plan.js';

const DIGEST_BYTES = 12;

/**
 * Computes a digest of an instance's state, to detect changes since a migration's dry run. Instance keys and token counts are
 * left out, so that a busy multi-instance activity keeps the same digest. Texts from the models are left out too: the definition
 * keys already determine them, and the client may not be allowed to read them.
 */
export function fingerprintOf(
  elements: readonly ElementPlan[],
  conflicts: readonly TokenConflictValue[],
): string {
  const facts = [
    ...elements.flatMap(({ instance: { value, state, interruptingElementId }, context, tokens, kept }) => [
      [keyToText(value.processDefinitionKey), value.elementId, state, interruptingElementId],
      [keyToText(context.value.processDefinitionKey), context.element.id],
      ...tokens.map(({ sequenceFlowId }) => sequenceFlowId),
      ...kept.map(({ elementId, property, name }) => [elementId, property, name]),
    ]),
    ...conflicts,
  ];
  const text = [...new Set(facts.map((fact) => JSON.stringify(fact)))].sort().join();
  return bytesToHex(sha256(utf8ToBytes(text)).subarray(0, DIGEST_BYTES));
}
