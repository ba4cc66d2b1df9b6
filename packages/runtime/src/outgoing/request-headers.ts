/** Which headers a caller may give to a request. The HTTP mocks of the test engine apply the same check. */
import { validateHeaderName, validateHeaderValue } from 'node:http';

/** Matches the headers that control framing. A caller could use them to smuggle a second, unguarded request in the body. */
const FRAMING_HEADER =
  /^((transfer-encoding|trailer|upgrade|expect|keep-alive):|connection:(?!(close|keep-alive)$))/i;

/**
 * Checks that the headers are valid, and that none of them controls the framing of the request.
 * @throws Error that names the header, but not its value
 */
export function checkRequestHeaders(fields: readonly (readonly [name: string, value: string])[]): void {
  for (const [name, value] of fields) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    if (FRAMING_HEADER.test(`${name}:${value}`)) throw new Error(`the header '${name}' cannot be set`);
  }
}
