/** The values that the sources give below the prefix of a tree setting. Adding one takes a constant time. */
import type { Origin } from './sources/given-setting.js';
import type { RawValue } from './values/raw-value.js';
import { relaxed, type SettingTree } from './values/setting-tree.js';

export interface GivenLeaf {
  readonly name: string;
  readonly raw: RawValue;
  readonly origin: Origin;
}

/** The children of a branch by their relaxed names, each with the first spelling of its name. */
type Branch = Map<string, readonly [name: string, value: RawValue | Branch]>;

export class GivenTree {
  /** Where each value was configured, keyed by the value's dotted path in lower case. */
  readonly origins = new Map<string, Origin>();
  /** The values by their names, exactly as these were written. */
  readonly written = new Map<string, GivenLeaf>();
  /** The keys of `written` by their relaxed names. */
  readonly #spellings = new Map<string, readonly string[]>();
  readonly #root: Branch = new Map();
  #content: SettingTree | undefined;

  get content(): SettingTree {
    return (this.#content ??= treeOf(this.#root));
  }

  /** Adds a value, which replaces any leaf or branch at its path. */
  add(path: readonly string[], raw: RawValue, origin: Origin): void {
    const name = path.join('.');
    putLeaf(this.#root, path, raw);
    this.#content = undefined;
    this.origins.set(name.toLowerCase(), origin);
    const spellings = this.#spellings.get(relaxed(name)) ?? [];
    // An environment variable cannot express case or dashes, so it overrides every spelling of the name.
    const names = origin.kind === 'environment' && spellings.length > 0 ? spellings : [name];
    for (const each of names) this.written.set(each, { name: each, raw, origin });
    this.#spellings.set(relaxed(name), [...new Set([...spellings, ...names])]);
  }
}

function putLeaf(branch: Branch, [first, ...rest]: readonly string[], leaf: RawValue): Branch {
  if (first === undefined) return branch;
  const [name = first, below] = branch.get(relaxed(first)) ?? [];
  const value = rest.length === 0 ? leaf : putLeaf(below instanceof Map ? below : new Map(), rest, leaf);
  return branch.set(relaxed(first), [name, value]);
}

function treeOf(branch: Branch): SettingTree {
  return Object.fromEntries(
    [...branch.values()].map(([name, value]) => [name, value instanceof Map ? treeOf(value) : value]),
  );
}
