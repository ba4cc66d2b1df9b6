/** Caches the results of a pure function of an immutable object, for as long as that object lives. */
export function memoize<Argument extends object, Result extends object | string>(
  compute: (argument: Argument) => Result,
): (argument: Argument) => Result {
  const results = new WeakMap<Argument, Result>();
  return (argument) => {
    let result = results.get(argument);
    if (result === undefined) results.set(argument, (result = compute(argument)));
    return result;
  };
}
