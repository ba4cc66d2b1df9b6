/**
 * Prevents a secret placeholder that was not replaced from being sent as a credential or as part of an address (spec 34 §2.4).
 */
import type { JsonValue } from '@grevy/client';
import { isCredentialName } from '@grevy/runtime/secrets/credential-names';
import { ConnectorInputError } from '../errors.js';
import { childrenOf } from '../json.js';
import { PLACEHOLDER, type UsedSecrets } from './used-secrets.js';

const ADDRESS = /(url|uri|endpoint|host|servers)$/i;
const LOGIN = /^(authentication|connection)$/;
const REQUEST_FIELDS = /^(headers|queryParameters)$/;

/**
 * Throws if a credential or an address still contains a secret placeholder.
 * @param value the value of the input or property `name`, after its secrets were replaced
 * @param fields the input paths that the BPMN element sets directly. Values nested below these paths are user data, and may
 * contain any text.
 */
export function rejectLeftPlaceholders(
  name: string,
  value: JsonValue,
  fields: readonly string[],
  secrets: UsedSecrets,
): void {
  const isField = (path: readonly string[]): boolean =>
    path[0] !== 'body' && fields.some((field) => `${field.trim()}.`.startsWith(`${path.join('.')}.`));
  const isGuarded = (path: readonly string[]): boolean => {
    const [last = '', parent = ''] = [...path].reverse();
    return (
      secrets.credentials.isDeclared(path) ||
      (ADDRESS.test(last) && isField(path)) ||
      (REQUEST_FIELDS.test(parent) && isCredentialName(last) && isField(path.slice(0, -1))) ||
      path.some((step, at) => LOGIN.test(step) && isField(path.slice(0, at + 1)))
    );
  };
  const visit = (part: JsonValue, path: readonly string[]): void => {
    if (typeof part === 'object' && part !== null)
      for (const [key, item] of childrenOf(part)) visit(item, [...path, key]);
    if (typeof part !== 'string' || !part.includes('secrets.')) return;
    for (const [placeholder, braced] of part.matchAll(PLACEHOLDER)) {
      // Text such as `secrets.example` without braces is not rejected, because it may be a host name or a username and not a
      // placeholder.
      if (braced === undefined || secrets.isPartOfValue(placeholder) || !isGuarded(path)) continue;
      throw new ConnectorInputError(
        `The input '${path.join('.')}' still has the placeholder ${placeholder}, so nothing was sent. A secret is replaced only where the model names it, and this text came from a variable. Name the secret in the element's own field.`,
      );
    }
  };
  visit(value, name.split('.'));
}
