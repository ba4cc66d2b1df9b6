/** Joins the lists whose items are given one by one, as in `…_AUDIENCES_0` or `audiences[0]`. */
import { locate } from '../known-paths.js';
import type { GivenSetting } from './given-setting.js';
import { flatName } from './spelling.js';

const INDEX = /^\d{1,3}$/;

/**
 * Replaces the separately given items of each list with one setting for the whole list.
 * @param settings the settings of a single source, because a later source's list replaces an earlier list entirely
 */
export function withJoinedLists(settings: readonly GivenSetting[]): readonly GivenSetting[] {
  const others: GivenSetting[] = [];
  const lists = new Map<string, GivenSetting[]>();
  for (const setting of settings) {
    const index = setting.path.at(-1) ?? '';
    const path = setting.path.slice(0, -1);
    const located = INDEX.test(index) ? locate(path) : undefined;
    if (located?.kind === 'setting' && located.setting.type === 'list') {
      const items = lists.getOrInsertComputed(flatName(path), () => []);
      items[Number(index)] = { ...setting, path };
    } else others.push(setting);
  }
  const joined = [...lists.values()].flatMap((sparse) => {
    const items = Object.values(sparse);
    const { unfilled } = items.find((item) => item.unfilled !== undefined) ?? {};
    return items.slice(0, 1).map((first) => ({ ...first, unfilled, raw: items.flatMap(({ raw }) => raw) }));
  });
  return [...others, ...joined];
}
