/** The URL and the headers of a REST call while they are put together (spec 34 §3.1). */
import type { JsonValue } from '@grevy/client';
import { isJsonList, plainText } from '../json.js';
import { httpUrl } from '../network/guarded-network.js';

/** Matches the characters that a URL parser leaves unencoded, but that strict servers reject. */
const UNSAFE_CHARACTERS = /[[\]{}|^`\\]|%(?![\da-f]{2})/gi;
/** The headers that describe the framing on the connection, which only the HTTP client may set. */
const FRAMING_HEADERS = /^(content-length|transfer-encoding|connection|keep-alive|expect)$/;

export class RestRequest {
  readonly url: URL;
  /** The request's headers, by lower-case name. */
  readonly #headers = new Map<string, readonly [string, string]>();

  /**
   * Parses the URL. Existing percent escapes are kept, so `%2F` does not become a slash.
   * @throws ConnectorInputError
   */
  constructor(url: string, isEncoded: boolean) {
    this.url = httpUrl(url);
    if (isEncoded) return;
    this.url.pathname = this.url.pathname.replace(UNSAFE_CHARACTERS, encodeURIComponent);
    this.url.search = this.url.search.replace(UNSAFE_CHARACTERS, encodeURIComponent);
  }

  get headers(): Readonly<Record<string, string>> {
    return Object.fromEntries(this.#headers.values());
  }

  header(name: string): string | undefined {
    return this.#headers.get(name.toLowerCase())?.[1];
  }

  /** Sets a header, and replaces any header with the same name in another case. */
  setHeader(name: string, value: string): void {
    const key = name.toLowerCase();
    if (!FRAMING_HEADERS.test(key)) this.#headers.set(key, [name, value]);
  }

  /** Adds a query parameter. Null gives the name without a value, and a list repeats the parameter. */
  addParameter(name: string, value: JsonValue): void {
    const added = (isJsonList(value) ? value : [value]).map((item) =>
      item === null ? encoded(name) : `${encoded(name)}=${encoded(plainText(item))}`,
    );
    this.url.search = [this.url.search.slice(1), ...added].filter((part) => part !== '').join('&');
  }
}

/** Percent-encodes a text. The round trip through UTF-8 replaces lone surrogates, for which `encodeURIComponent` would throw. */
function encoded(text: string): string {
  return encodeURIComponent(Buffer.from(text).toString());
}
