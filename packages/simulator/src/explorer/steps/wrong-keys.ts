/**
 * Replaces a key in a request with a wrong one: a key that is outdated, belongs to another entity, has the wrong kind, or is
 * unknown.
 */
import { KEY_KINDS, type KnownKey, PLACEHOLDER } from '../keys.js';
import type { Request } from '../product.js';
import { type Situation, UNKNOWN_KEY } from './situation.js';

const ENDINGS = /(COMPLETED|TERMINATED|CANCELED|RESOLVED|DELETED|TRIGGERED)$/;

export function withWrongKey({ dice, keys }: Situation, request: Request): Request {
  const text = JSON.stringify(request);
  const known = KEY_KINDS.flatMap((kind) => keys.ofKind(kind));
  const match = dice.anyOf([...text.matchAll(PLACEHOLDER)]);
  const right = known.find(({ placeholder }) => placeholder === match?.[0]);
  if (match === undefined || right === undefined) return request;
  const isWrong = dice.oneOf<(other: KnownKey) => boolean>([
    ({ kind, last }) => kind === right.kind && ENDINGS.test(last.intent),
    // Choose the key of another entity of the same kind, which often belongs to another instance, process or tenant.
    ({ kind, key }) => kind === right.kind && key !== right.key,
    ({ kind }) => kind !== right.kind,
    ({ kind, last }) =>
      kind !== right.kind && /^(job|userTask|.*Instance)$/.test(kind) && !ENDINGS.test(last.intent),
    () => false,
  ]);
  const wrong = dice.anyOf(known.filter(isWrong))?.placeholder ?? UNKNOWN_KEY;
  return JSON.parse(
    text.slice(0, match.index) + wrong + text.slice(match.index + match[0].length),
  ) as Request;
}
