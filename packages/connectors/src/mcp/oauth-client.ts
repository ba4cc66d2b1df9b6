/**
 * Reads the OAuth client settings of the MCP and agent templates, whose `clientAuthentication` has different values from the REST
 * template's (spec 34 §6.5).
 */
import { type Input, input, type InputValues } from '../input.js';
import { readAuthentication } from '../outbound/rest-authentication.js';

const readPlace = input.optional(
  input.choice('BASIC_AUTH_HEADER', 'CREDENTIALS_BODY', 'basicAuthHeader', 'credentialsBody'),
);

/** Reads `clientAuthentication`, and converts it to the REST connector's spelling. */
export const readClientAuthentication: Input<string> = (value, path) => {
  const place = readPlace(value, path);
  return place === 'CREDENTIALS_BODY' || place === 'credentialsBody' ? 'credentialsBody' : 'basicAuthHeader';
};

export const OAUTH_CLIENT = {
  oauthTokenEndpoint: input.text,
  clientId: input.text,
  clientSecret: input.text,
  clientAuthentication: readClientAuthentication,
  scopes: input.optional(input.text),
  audience: input.optional(input.text),
};

export function oauthClientOf(
  client: InputValues<typeof OAUTH_CLIENT>,
): ReturnType<typeof readAuthentication> {
  const { scopes = null, audience = null } = client;
  return readAuthentication(
    { ...client, scopes, audience, type: 'oauth-client-credentials-flow' },
    'authentication',
  );
}
