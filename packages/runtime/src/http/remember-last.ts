/** For what is parsed from a header that nearly all requests share, such as `Host`. It keeps one result, whatever clients send. */

/** @param parse a pure function */
export function rememberLast<Result>(parse: (text: string) => Result): (text: string) => Result {
  let last: { readonly text: string; readonly result: Result } | undefined;
  return (text) => {
    if (last?.text !== text) last = { text, result: parse(text) };
    return last.result;
  };
}
