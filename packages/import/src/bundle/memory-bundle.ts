/** A bundle without files, for simulations and tests. It has no documents. */
import type { Bundle, BundleLists, ListName } from './bundle.js';
import type { SourceReading } from './bundle-item.js';
import { forEachList } from './bundle-layout.js';

export async function bundleInMemory(reading: SourceReading, id = 'in-memory'): Promise<Bundle> {
  const lists: { readonly [Name in ListName]: BundleLists[Name][] } = forEachList(() => []);
  for (;;) {
    const next = await reading.next();
    if (next.done === true) {
      return {
        id,
        createdAt: new Date(0).toISOString(),
        source: next.value,
        counts: forEachList((name) => lists[name].length),
        async *read(name) {
          yield* lists[name];
        },
      };
    }
    const item = next.value;
    if (item.kind === 'resource') lists.resources.push(item.entry);
    else if (item.kind === 'hierarchy') lists.hierarchies.push(item.hierarchy);
    else if (item.kind === 'message') lists.messages.push(item.entry);
    else if (item.kind === 'identity') lists.identity.push(item.entity);
    else if (item.kind === 'cluster-variable') lists.clusterVariables.push(item.value);
    else lists.globalListeners.push(item.value);
  }
}
