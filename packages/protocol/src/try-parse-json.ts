/** Reads JSON whose shape the caller checks anyway, so that a syntax error needs no handling of its own. */

/** Returns undefined for a text that is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
