/** The tokens of a scope that the target would never have at the same time, so that each of them runs what only one should. */
import { isInFlow, type ScopeTokens, waitsAtJoin } from './scope-tokens.js';
import { closure, type TokenNode } from './token-node.js';

export interface UnjoinedTokens {
  /** If one token is on the path of the other, that one is the second. */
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
      if (!wereConcurrent && mayMeetAnyway(one.node, other.node)) continue;
      const unjoined = consequenceOf(one.node, other.node);
      if (unjoined !== undefined) yield unjoined;
    }
  }
}

/** An event may have been triggered twice, and a modification leaves tokens at a join that it has passed (spec 10 §2.5). */
function mayMeetAnyway(one: TokenNode, other: TokenNode): boolean {
  return (one.isRepeatable && other.isRepeatable) || waitsAtJoin(one) || waitsAtJoin(other);
}

/** Undefined if it does no harm that both tokens go on. */
function consequenceOf(one: TokenNode, other: TokenNode): UnjoinedTokens | undefined {
  const [ofOne, ofOther] = [closure([one], 'later'), closure([other], 'later')];
  const common = [...(ofOne.has(other) ? ofOther : ofOne)].filter(
    (node) => ofOne.has(node) && ofOther.has(node),
  );
  const repeatedIds = common.flatMap(({ stepIds }) => stepIds);
  const matters = (node: TokenNode) => node.stepIds.length > 0 || node.gateway !== undefined;
  // An element that no flow leads to is only there for the tokens of older versions, and is no alternative to the others.
  const areAlternatives = one.previous.length > 0 && other.previous.length > 0;
  const later = areAlternatives
    ? [...ofOne, ...ofOther].filter((node) => node !== one && node !== other)
    : [];
  if (![...common, ...later].some(matters)) return undefined;
  const pair = ofOther.has(one) ? ([other, one] as const) : ([one, other] as const);
  return { pair, isInARow: one !== other && (ofOne.has(other) || ofOther.has(one)), repeatedIds };
}
