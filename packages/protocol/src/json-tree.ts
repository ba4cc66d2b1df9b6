/** A lazily parsed tree over canonical JSON text. Parts that are not visited keep their text, so numbers stay exact. */
import { documentEntries, documentFromEntries } from './documents.js';
import { JsonList } from './json-list.js';
import type { JsonDocument, JsonText } from './json-text.js';
import type { PathStep } from './variable-path.js';

export class JsonTree {
  #children: ReadonlyMap<PathStep, JsonTree> | undefined;

  constructor(readonly text: JsonText) {}

  get isObject(): boolean {
    return this.text.startsWith('{');
  }

  get isList(): boolean {
    return this.text.startsWith('[');
  }

  /** The fields of an object by name, or the items of a list by their 1-based position. */
  get children(): ReadonlyMap<PathStep, JsonTree> {
    return (this.#children ??= new Map<PathStep, JsonTree>(
      this.isObject
        ? documentEntries(this.text as JsonDocument).map(([name, text]) => [name, new JsonTree(text)])
        : JsonList.of(this.text)?.items.map((text, index) => [index + 1, new JsonTree(text)]),
    ));
  }

  at(path: readonly PathStep[]): JsonTree | undefined {
    return path.reduce<JsonTree | undefined>((tree, step) => tree?.children.get(step), this);
  }

  /**
   * Returns the JSON text of this object or list with the changes applied. Undefined removes a child, and new fields come last.
   */
  with(changed: ReadonlyMap<PathStep, JsonText | undefined>): JsonText {
    const texts = new Map<PathStep, JsonText | undefined>();
    for (const [step, { text }] of this.children) texts.set(step, text);
    for (const [step, text] of changed) texts.set(step, text);
    const entries = [...texts].flatMap(([step, text]) =>
      text === undefined ? [] : [[String(step), text] as const],
    );
    return this.isObject
      ? documentFromEntries(entries)
      : (`[${entries.map(([, text]) => text).join(',')}]` as JsonText);
  }
}
