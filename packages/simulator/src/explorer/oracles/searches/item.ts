/** An item is the JSON that the API should show for an entity. It may have more fields, which only filters use. */
import { type Key, keyToText } from '@grevy/protocol';
import type { Json } from '../../product.js';

export type Item = Readonly<Record<string, Json>>;

export function keyOrNull(key: Key): string | null {
  return key < 0 ? null : keyToText(key);
}

export function textOrNull(text: string | undefined): string | null {
  return text === undefined || text === '' ? null : text;
}

export function dateOf(epochMs: number | undefined): string | null {
  return epochMs === undefined ? null : new Date(epochMs).toISOString();
}

export function isList(json: Json | undefined): json is readonly Json[] {
  return Array.isArray(json);
}

export function isItem(json: Json | undefined): json is Item {
  return typeof json === 'object' && json !== null && !isList(json);
}

/** Returns the value if it is a list, and otherwise an empty list. */
export function listIn(json: Json | undefined): readonly Json[] {
  return isList(json) ? json : [];
}

export function itemsIn(json: Json | undefined): readonly Item[] {
  return listIn(json).filter(isItem);
}

/** Returns the value if it is an object, and otherwise an empty object. */
export function itemIn(json: Json | undefined): Item {
  return isItem(json) ? json : {};
}

/** Returns a string unchanged, and any other value as JSON text. */
export function textIn(json: Json | undefined): string {
  return typeof json === 'string' ? json : JSON.stringify(json ?? null);
}

export function withFields(item: Item, fields: readonly string[]): Item {
  return Object.fromEntries(fields.map((field) => [field, item[field] ?? null]));
}

export type Group<Member> = readonly [Member, ...Member[]];

/** Groups members by a computed name. Groups and members keep the order of their first appearance. */
export function groupsOf<Member>(
  members: readonly Member[],
  nameOf: (member: Member) => Json | undefined,
): readonly Group<Member>[] {
  const groups = new Map<string, [Member, ...Member[]]>();
  for (const member of members) {
    const name = textIn(nameOf(member));
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [member]);
    else group.push(member);
  }
  return [...groups.values()];
}

export function lastOf<Member>(group: Group<Member>): Member {
  return group.at(-1) ?? group[0];
}

export function countDistinct(items: readonly Item[], field: string): number {
  return groupsOf(items, (item) => item[field]).length;
}
