/**
 * `instanceof` for classes that exist more than once in a process. The server has its own copy of the classes that it gives
 * to exporters, and a package that is linked from a clone has its own copy of the client.
 */

/** Makes `instanceof type` true for the instances of every copy of the class that is registered under the same name. */
export function recognizeAcrossCopies(type: { readonly prototype: object }, name: string): void {
  const brand = Symbol.for(`grevy.${name}`);
  Object.defineProperty(type.prototype, brand, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, candidate: unknown): boolean {
      // A subclass inherits this method, and must match only its own instances.
      if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, candidate);
      return typeof candidate === 'object' && candidate !== null && brand in candidate;
    },
  });
}
