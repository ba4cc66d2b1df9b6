/** The secrets of a test engine, which are given as an option and not as files. */
import type { SecretSource } from '@grevy/gateway';

/** Returns a secret source with the given values, keyed by name. Every tenant can use all of them. */
export function testSecrets(values: Readonly<Record<string, string>>): SecretSource {
  const known = new Map(Object.entries(values));
  return {
    isEmpty: known.size === 0,
    read(name) {
      const value = known.get(name);
      const reason = `the test engine does not have it. Start it with { secrets: { '${name}': '…' } }`;
      return Promise.resolve(value === undefined ? { kind: 'NOT_FOUND', reason } : { kind: 'value', value });
    },
    names: () => Promise.resolve([...known.keys()]),
  };
}
