/** Ensures that a stored credential with a URL is not sent to another origin that a variable has chosen (spec 34 §3.5). */
import { unescape } from 'node:querystring';
import type { JsonObject } from '@grevy/client';
import type { CredentialReference } from '@grevy/protocol/stored-credentials';
import { endpointOf } from '@grevy/runtime/outgoing/host-pattern';
import { ConnectorInputError } from '../errors.js';
import { plainText } from '../json.js';
import { ADDRESS_NOT_ALLOWED } from '../network/address-guard.js';
import { httpUrl } from '../network/guarded-network.js';
import { readAuthenticationType } from '../outbound/rest-authentication.js';
import type { UsedSecrets } from '../secrets/used-secrets.js';
import type { StoredCredential } from './stored-credential.js';

/** The inputs of a request that decide who receives it. */
export interface Destination {
  readonly url: string;
  readonly headers: JsonObject;
}

export class ForeignOriginError extends ConnectorInputError {
  /**
   * The error message without the target's origin. The monitor shows this one for an inbound listener, because the origin comes
   * from a variable and must not be displayed there.
   */
  readonly messageWithoutOrigin: string;

  constructor(name: string, origin: string, chooser: string) {
    const messageFor = (target: string) =>
      `The credential '${name}' was not sent to ${target}, because ${chooser} has chosen that origin, and the credential's URL has another. ` +
      'Correct the address, write its host into the model, or bind a secret of the credential to that host with --secret-host.';
    super(messageFor(origin), { code: ADDRESS_NOT_ALLOWED });
    this.messageWithoutOrigin = messageFor('the address');
  }
}

/**
 * Checks that a stored credential may be sent to a request's destination, and installs the same check for redirects.
 * @param writtenAt returns the literal texts that the BPMN model has for an input of the request, as opposed to values from
 * variables
 * @throws ForeignOriginError if the destination comes from a variable, and the credential is not meant for it
 */
export function confineCredential(
  { name }: CredentialReference,
  credential: StoredCredential,
  request: Destination,
  secrets: UsedSecrets,
  writtenAt: (input: readonly string[]) => readonly string[],
): void {
  const own = credential.url;
  if (own === undefined) return;
  const hasOrigin = (text: string, { origin }: URL) => URL.canParse(text) && new URL(text).origin === origin;
  const isAllowed = (target: URL) =>
    hasOrigin(own, target) ||
    credential.secretNames.some((secret) => secrets.isBoundTo(secret, endpointOf(target)));
  const isWritten = (target: URL, input: readonly string[], prefix = '') =>
    writtenAt(input).some((text) => hasOrigin(prefix + secrets.withUsedValues(text), target));

  const url = httpUrl(request.url);
  if (!isAllowed(url) && !isWritten(url, ['url']))
    throw new ForeignOriginError(name, url.origin, 'a variable');
  // The `Host` header is checked too, because a proxy or a server with several sites routes by it.
  for (const [header, value] of Object.entries(request.headers)) {
    if (header.toLowerCase() !== 'host' || value === null) continue;
    const scheme = `${url.protocol}//`;
    const site = httpUrl(scheme + plainText(value));
    if (site.origin !== url.origin && !isAllowed(site) && !isWritten(site, ['headers', header], scheme))
      throw new ForeignOriginError(name, site.origin, "a variable in the header 'Host'");
  }
  // Redirects need a check only if the credential is an API key in the query string, because the redirect's URL may repeat that
  // key. Credentials in headers are dropped anyway on a redirect to another origin.
  const authentication = readAuthenticationType(credential.authentication, 'authentication');
  if (authentication.type !== 'apiKey' || authentication.apiKeyLocation !== 'query') return;
  secrets.checkRedirect = (target) => {
    const hasKey = [unescape(target.href), ...target.searchParams.values()].some((text) =>
      text.includes(authentication.value),
    );
    if (hasKey && !isAllowed(target)) throw new ForeignOriginError(name, target.origin, 'a redirect');
  };
}
