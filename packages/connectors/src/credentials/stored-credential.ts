/** A stored credential of Camunda 8.10: a cluster variable with an authentication, and perhaps a URL (spec 34 §3.5). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { replaceSecretReferences, secretNamesIn } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { CredentialReference } from '@grevy/protocol/stored-credentials';
import { ConnectorInputError } from '../errors.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson } from '../json.js';
import { readAuthenticationType } from '../outbound/rest-authentication.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import { type CredentialVariable, INVALID_CREDENTIAL } from './credential-source.js';

export interface StoredCredential {
  readonly authentication: JsonObject;
  readonly url: string | undefined;
  /** The names of the secrets that the credential refers to. */
  readonly secretNames: readonly string[];
}

const PLACEHOLDERS = /\bcamunda\.secrets\.[\w-]+|\{\{\s*secrets\.[^\s{}]+\s*\}\}/g;

/**
 * Parses the cluster variable of a stored credential, and resolves its secrets.
 * @throws ConnectorInputError that names the credential, and quotes none of its values
 */
export async function readCredential(
  reference: CredentialReference,
  variable: Promise<CredentialVariable>,
  secrets: UsedSecrets,
): Promise<StoredCredential> {
  try {
    const { value, secretOf } = await variable;
    const json =
      secretOf && replaceSecretReferences(value, (secret) => secrets.note(secret, secretOf(secret)));
    return credentialOf(parseJson(json ?? value), secretOf ? secretNamesIn(value) : [], secrets);
  } catch (error) {
    throw unusableCredential(reference, messageOf(error));
  }
}

export function unusableCredential({ name }: CredentialReference, reason: string): ConnectorInputError {
  const message = `The credential '${name}' cannot be used, so nothing was sent. ${reason}`;
  return new ConnectorInputError(message, { code: INVALID_CREDENTIAL });
}

/**
 * Validates the value of a stored credential.
 * @param value the credential, with its secrets already resolved
 * @throws ConnectorInputError if the value is invalid
 */
export function credentialOf(
  value: JsonValue,
  secretNames: readonly string[],
  secrets: UsedSecrets,
): StoredCredential {
  if (!isJsonObject(value) || !isJsonObject(value.authentication))
    throw new ConnectorInputError("Expected its value to be a context with the context 'authentication'.");
  // A stored credential nests the refresh token's fields in `oauthRefreshToken`, whereas an element has them at the top level.
  // They are moved up here.
  const { oauthRefreshToken: nested, ...fields } = value.authentication;
  const isNested = fields.type === 'oauth-refresh-token' && isJsonObject(nested);
  const authentication = isNested ? { ...fields, ...nested } : fields;
  const used = withFieldNames(() => ({
    authentication: readAuthenticationType(authentication, 'authentication'),
    url: isBlank(value.url ?? null) ? undefined : input.text(value.url ?? null, 'url'),
  }));
  const left = jsonText(used)
    .match(PLACEHOLDERS)
    ?.find((placeholder) => !secrets.isPartOfValue(placeholder));
  if (left === undefined) return { authentication, url: used.url, secretNames };
  throw new ConnectorInputError(
    `It still has the placeholder ${left}. Write camunda.secrets.NAME, in a cluster variable of the kind SECRET_REFERENCE.`,
  );
}

/**
 * Returns the element's URL, or the stored credential's URL if the element's URL is blank. The exception is a concatenation that
 * gives null because a variable is missing. That null is returned, so that the credential's URL does not hide the mistake.
 * @param source the expression of the element's URL in the model
 */
export function urlWith({ url }: StoredCredential, own: JsonValue, source = ''): JsonValue {
  const hasFailed = own === null && source.includes('+');
  return isBlank(own) && !hasFailed ? (url ?? null) : own;
}

function isBlank(value: JsonValue): boolean {
  return value === null || (typeof value === 'string' && value.trim() === '');
}

/**
 * Runs `read`, and rewords the message of any error that it throws. The original messages speak of an element's input mappings,
 * but the values of a stored credential are fields of a cluster variable.
 */
function withFieldNames<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    const message = messageOf(error)
      .replace("input '", "field '")
      .replace("element's input mappings", 'cluster variable');
    throw new ConnectorInputError(message);
  }
}
