/**
 * Memoizes the parsing of a header that nearly all requests share, such as `Host`. Only the last result is kept, so clients
 * cannot grow the cache.
 */

/** Wraps a pure parse function so that it caches its last result. */
export function rememberLast<Result>(parse: (text: string) => Result): (text: string) => Result {
  let last: { readonly text: string; readonly result: Result } | undefined;
  return (text) => {
    if (last?.text !== text) last = { text, result: parse(text) };
    return last.result;
  };
}
