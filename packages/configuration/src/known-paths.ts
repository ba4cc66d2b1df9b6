/**
 * Finds the setting that a name in the user's configuration refers to. Case and dashes are ignored. The gateway's settings are
 * accepted under two prefixes, and many settings also under their name in Camunda's unified configuration.
 */
import { distance } from 'fastest-levenshtein';
import { MAX_SUGGESTION_EDITS_PER_TEN } from './limits.js';
import {
  FOREIGN_PREFIXES,
  GATEWAY_ALIAS,
  isTreeSetting,
  SETTING_ENTRIES,
  type AnySetting,
} from './settings/settings.js';
import { UNIFIED_NAMES, type UnifiedName } from './settings/unified-names.js';
import { relaxed } from './values/setting-tree.js';

export type Located =
  | {
      readonly kind: 'setting';
      readonly path: string;
      readonly setting: AnySetting;
      readonly below: readonly string[];
      readonly isUnifiedName: boolean;
    }
  | { readonly kind: 'foreign' }
  | { readonly kind: 'unknown'; readonly suggestion: string | undefined };

const BY_RELAXED_PATH: ReadonlyMap<string, UnifiedName> = new Map(
  [...SETTING_ENTRIES.map(([path, setting]) => ({ name: path, path, setting })), ...UNIFIED_NAMES].map(
    (known) => [relaxedPath(known.name.split('.')), known],
  ),
);

export function locate(written: readonly string[]): Located {
  const names = withoutAlias(written.map(relaxed));
  for (let length = names.length; length > 0; length -= 1) {
    const found = BY_RELAXED_PATH.get(relaxedPath(names.slice(0, length)));
    if (found === undefined) continue;
    const { name, path, setting } = found;
    // A plain setting matches only if it uses up the whole name. A tree setting, whose children are named freely, matches only if
    // at least one more name part follows.
    if (isTreeSetting(setting) === (length === names.length)) break;
    const below = written.slice(written.length - (names.length - length));
    return { kind: 'setting', path, setting, below, isUnifiedName: name !== path };
  }
  const whole = relaxedPath(names);
  if (FOREIGN_PREFIXES.some((prefix) => `${whole}.`.startsWith(prefix))) return { kind: 'foreign' };
  return { kind: 'unknown', suggestion: nearest(whole) };
}

function withoutAlias(names: readonly string[]): readonly string[] {
  const { prefix, means } = GATEWAY_ALIAS;
  const whole = relaxedPath(names);
  return whole.startsWith(prefix) ? (means + whole.slice(prefix.length)).split('.') : names;
}

/** Returns the known path with the smallest edit distance, if it is close enough to suggest. */
function nearest(whole: string): string | undefined {
  let best: { readonly path: string; readonly edits: number } | undefined;
  for (const [known, { name: path }] of BY_RELAXED_PATH) {
    const edits = distance(whole, known);
    if (best === undefined || edits < best.edits) best = { path, edits };
  }
  const allowed = Math.ceil((whole.length / 10) * MAX_SUGGESTION_EDITS_PER_TEN);
  return best !== undefined && best.edits <= allowed ? best.path : undefined;
}

function relaxedPath(names: readonly string[]): string {
  return names.map(relaxed).join('.');
}
