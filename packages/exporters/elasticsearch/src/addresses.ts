/** Parses the argument `url` into addresses and their credentials. */

export interface Address {
  /** The server's URL, without credentials. */
  readonly url: URL;
  /** Value of the header `authorization`. */
  readonly authorization: string | undefined;
}

/**
 * Parses a comma-separated list of server addresses.
 * @throws {Error} that identifies an invalid address
 */
export function parseAddresses(
  text: string,
  authentication: { readonly username: string; readonly password: string },
): readonly Address[] {
  return text.split(',').map((part, index) => {
    const url = parseAddress(part.trim(), index + 1);
    const username = authentication.username || decodeURIComponent(url.username);
    const password = authentication.password || decodeURIComponent(url.password);
    url.username = url.password = '';
    const credentials = Buffer.from(`${username}:${password}`).toString('base64');
    return { url, authorization: username === '' || password === '' ? undefined : `Basic ${credentials}` };
  });
}

/** Parses one address. Its error does not quote the address, which may contain a password. */
function parseAddress(text: string, number: number): URL {
  const withScheme = text.includes('://') ? text : `http://${text}`;
  const url = URL.canParse(withScheme) ? new URL(withScheme) : undefined;
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
  throw new Error(
    `Expected argument 'url' to be addresses like http://localhost:9200 separated by commas, but address ${number} is not.`,
  );
}
