/** An object that stands for whichever part is the current one, for holders that outlive a part. */

export function forwardingTo<Part extends object>(current: () => Part): Part {
  return new Proxy(current(), { get: (_, name) => Reflect.get(current(), name) });
}
