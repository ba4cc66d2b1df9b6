/** Follows the links between restarted instances and their sources (ADR 320). */
import type { ErasurePreview, RestartLinks } from '@grevy/api';
import { FULL_ACCESS, keyFromText, keyToText } from '@grevy/protocol';
import { inPages, type ReadModel } from '@grevy/read-model';
import type { Call } from '../call.js';
import { entity } from '../entity.js';

export async function linksOf(key: string, call: Call): Promise<RestartLinks> {
  const { processInstanceKey, endDate } = await entity('process-instances', key, call);
  const found = await call.ask(
    'restart-links',
    { processInstanceKey, hasEnded: endDate !== null },
    FULL_ACCESS,
  );
  const links = found.flatMap((each) => each.links);
  return {
    restartedFrom: links.find((link) => link.processInstanceKey === processInstanceKey)?.sourceKey ?? null,
    restartedAs: links.find((link) => link.sourceKey === processInstanceKey)?.processInstanceKey ?? null,
  };
}

/**
 * Returns the keys of all other instances that are linked to these instances by restarts, directly or indirectly. The history of
 * some of them may have been deleted.
 */
export async function linkedKeysOf(
  keys: readonly string[],
  readModel: ReadModel,
): Promise<readonly string[]> {
  const ask = async ([processInstanceKey = '', ...otherKeys]: readonly string[]) =>
    (
      await readModel.ask('restart-links', { processInstanceKey, otherKeys, hasEnded: true }, FULL_ACCESS)
    ).flatMap(({ links }) => links);
  const all = new Set(keys);
  const given = all.size;
  for (let next = keys; next.length > 0;) {
    const links = await inPages(next, ask);
    next = [...new Set(links.flatMap((link) => [link.sourceKey, link.processInstanceKey]))].filter(
      (key) => !all.has(key),
    );
    for (const key of next) all.add(key);
  }
  return [...all].slice(given);
}

/**
 * Returns the root process instances that are linked to the given instances through restarts, if they are still in the history.
 */
export async function linkedInstancesOf(
  keys: readonly string[],
  readModel: ReadModel,
): Promise<ErasurePreview['linked']> {
  const linked = (await linkedKeysOf(keys, readModel)).flatMap((key) => keyFromText(key) ?? []);
  const instances = await inPages(linked, (page) =>
    readModel.ask('case-instances', { keys: page }, FULL_ACCESS),
  );
  return instances.flatMap(({ key, root, isRunning }) =>
    key === root ? { processInstanceKey: keyToText(key), isRunning: isRunning === 1 } : [],
  );
}
