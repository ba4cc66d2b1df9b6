/**
 * Finds pairs of tokens that cannot exist together in the target process of a migration. No gateway would join such a pair, so
 * both tokens would run the same steps.
 */
import { isInFlow, type ScopeTokens, waitsAtJoin } from './scope-tokens.js';
import { closure, type TokenNode } from './token-node.js';

export interface UnjoinedTokens {
  /** The two tokens. If the sequence flows lead from one token to the other, the upstream token is first. */
  readonly pair: readonly [TokenNode, TokenNode];
  readonly isInARow: boolean;
  /** The steps that both tokens would run, the nearest first. */
  readonly repeatedIds: readonly string[];
}

export function* unjoinedTokens({ source, target, sourceIds }: ScopeTokens): Generator<UnjoinedTokens> {
  const tokens = target.tokens
    .map((node) => ({ node, before: source.graph.get(sourceIds.get(node.id) ?? '') }))
    .filter(({ node }) => isInFlow(node));
  for (const [index, one] of tokens.entries()) {
    for (const other of tokens.slice(index + 1)) {
      if (one.node.concurrent.has(other.node)) continue;
      const wereConcurrent = other.before !== undefined && one.before?.concurrent.has(other.before) === true;
      const haveMet = one.before !== undefined && other.before !== undefined;
      if (haveMet && !wereConcurrent && mayMeetAnyway(one.node, other.node)) continue;
      const unjoined = consequenceOf(one.node, other.node);
      if (unjoined !== undefined) yield unjoined;
    }
  }
}

/**
 * Whether the target process could have both tokens at once although they are not on parallel branches. That is so if an event
 * can trigger twice, or if a modification has left a token at a join (spec 10 §2.5).
 */
function mayMeetAnyway(one: TokenNode, other: TokenNode): boolean {
  return (one.isRepeatable && other.isRepeatable) || waitsAtJoin(one) || waitsAtJoin(other);
}

/**
 * Determines which steps would run twice if both tokens continued in the target process. Returns undefined if having both tokens
 * does no harm.
 */
function consequenceOf(one: TokenNode, other: TokenNode): UnjoinedTokens | undefined {
  const [ofOne, ofOther] = [closure([one], 'later'), closure([other], 'later')];
  const common = [...(ofOne.has(other) ? ofOther : ofOne)].filter(
    (node) => ofOne.has(node) && ofOther.has(node),
  );
  const repeatedIds = common.flatMap(({ stepIds }) => stepIds);
  const matters = (node: TokenNode) => node.stepIds.length > 0 || node.gateway !== undefined;
  // The two tokens are assumed to be on alternative paths, of which only one should run. The exception is a token at an element
  // without incoming flows, because only a migration can put a token there.
  const areAlternatives = one.previous.length > 0 && other.previous.length > 0;
  const later = areAlternatives
    ? [...ofOne, ...ofOther].filter((node) => node !== one && node !== other)
    : [];
  if (![...common, ...later].some(matters)) return undefined;
  const pair = ofOther.has(one) ? ([other, one] as const) : ([one, other] as const);
  return { pair, isInARow: one !== other && (ofOne.has(other) || ofOther.has(one)), repeatedIds };
}
