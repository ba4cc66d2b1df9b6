/**
 * Finds where an element's input mappings put secret placeholders (ADR 157). A job has only the results, in which text from the
 * model cannot be told from text from variables. So the mappings themselves are analysed.
 * For example, `={token: "Bearer {{secrets.A}}", note: note}` has a secret at `token`, and none at `note`.
 */
import { type Node, readExpression } from '@grevy/feel/syntax';
import { ConnectorInputError } from '../errors.js';
import type { InputMapping } from '../gateway/deployed-model.js';
import { MAX_SECRET_PLACES } from '../limits.js';
import { PLACEHOLDER } from './used-secrets.js';

/** A path step that stands for every index of a list. */
export const ANY_ITEM = -1;

export interface SecretPlace {
  readonly path: readonly (string | number)[];
  /** A text from the model that contains at least one secret placeholder, such as `Bearer {{secrets.A}}`. */
  readonly text: string;
  /**
   * Where `text` is within the string at `path`. `static` means that the whole string is a constant from the model, and not a
   * FEEL expression. `below` means that a FEEL function has transformed the value, so `text` may be in any string at or below
   * `path`.
   */
  readonly position: 'static' | 'whole' | 'start' | 'end' | 'inside' | 'below';
}

/** Returns where secret placeholders occur in the value of the variable with this name. */
export type Scope = (name: string) => readonly SecretPlace[];

/** The mapping targets, nested as the engine nests them. Each name maps to a source, or to the targets below it. */
type Targets = Map<string, string | Targets>;

export function secretPlacesOf(mappings: readonly InputMapping[], outer: Scope): readonly SecretPlace[] {
  const targets: Targets = new Map();
  for (const { source, target } of mappings) {
    const path = target.split('.').map((name) => name.trim());
    const last = path.pop() ?? '';
    path.reduce(targetsBelow, targets).set(last, source);
  }
  return inTarget(targets, outer);
}

function targetsBelow(targets: Targets, name: string): Targets {
  const existing = targets.get(name);
  const below: Targets = existing instanceof Map ? existing : new Map<string, string | Targets>();
  targets.set(name, below);
  return below;
}

function inTarget(target: string | Targets, scope: Scope): readonly SecretPlace[] {
  if (typeof target !== 'string') return inEntries(target, scope, inTarget);
  if (!target.startsWith('=')) return inText(target, 'static');
  const parsed = readExpression(`${target.slice(1)}\n`);
  return parsed.ok ? inNode(parsed.node, scope) : [];
}

/**
 * Finds where secret placeholders end up in the entries of a FEEL context. The entries are processed in order, because each can
 * refer to the earlier ones.
 */
function inEntries<T>(
  entries: Iterable<readonly [string, T]>,
  outer: Scope,
  trace: (value: T, scope: Scope) => readonly SecretPlace[],
): readonly SecretPlace[] {
  const defined = new Map<string, readonly SecretPlace[]>();
  const scope: Scope = (name) => defined.get(name) ?? outer(name);
  return [...entries].flatMap(([key, value]) => {
    const places = trace(value, scope);
    if (places.length > MAX_SECRET_PLACES) {
      throw new ConnectorInputError(
        `'${key}' has secrets in more than ${MAX_SECRET_PLACES} places (MAX_SECRET_PLACES).`,
      );
    }
    defined.set(key, places);
    return under(key, places);
  });
}

function inText(text: string, position: SecretPlace['position']): readonly SecretPlace[] {
  return text.search(PLACEHOLDER) < 0 ? [] : [{ path: [], text, position }];
}

function inNode(node: Node, scope: Scope): readonly SecretPlace[] {
  if (node.kind === 'literal') return typeof node.value === 'string' ? inText(node.value, 'whole') : [];
  if (node.kind === 'variable') return scope(node.name);
  if (node.kind === 'context')
    return inEntries(
      node.entries.map(({ key, value }) => [key, value] as const),
      scope,
      inNode,
    );
  if (node.kind === 'list') return node.items.flatMap((item, index) => under(index, inNode(item, scope)));
  if (node.kind === 'if') return inEither(inNode(node.consequence, scope), inNode(node.alternative, scope));
  if (node.kind === 'for') {
    return [...under(ANY_ITEM, inNode(node.result, scope)), ...anywhere(inParts(node.iterators, scope))];
  }
  if (node.kind === 'arithmetic') {
    const operands = [node.first, ...node.rest.map(({ operand }) => operand)];
    return operands.flatMap((operand, index) =>
      inNode(operand, scope).map((place) => joined(place, index === 0, index === operands.length - 1)),
    );
  }
  if (node.kind === 'chain') {
    return node.steps.reduce(
      (places, step) => (step.kind === 'path' ? inField(step.name, places) : anywhere(places)),
      inNode(node.base, scope),
    );
  }
  return anywhere(inParts(node, scope));
}

/** Returns where secret placeholders occur in the literals and variables of a subtree of a FEEL expression. */
function inParts(part: unknown, scope: Scope): readonly SecretPlace[] {
  if (typeof part !== 'object' || part === null) return [];
  const isLeaf = 'kind' in part && (part.kind === 'literal' || part.kind === 'variable');
  return isLeaf ? inNode(part as Node, scope) : Object.values(part).flatMap((each) => inParts(each, scope));
}

/**
 * Merges the positions of secret placeholders in the two branches of a conditional. Only one branch is evaluated, so a position
 * that occurs in both is listed once.
 */
export function inEither(
  first: readonly SecretPlace[],
  second: readonly SecretPlace[],
): readonly SecretPlace[] {
  const unmatched = first.map((place) => JSON.stringify(place));
  const added = second.filter((place) => {
    const index = unmatched.indexOf(JSON.stringify(place));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
  return [...first, ...added];
}

export function inField(name: string, places: readonly SecretPlace[]): readonly SecretPlace[] {
  return places.flatMap((place) => {
    const [first, ...path] = place.path;
    if (first === name) return [{ ...place, path }];
    return typeof first === 'number' || (first === undefined && place.position === 'below')
      ? anywhere([place])
      : [];
  });
}

/** Given where secret placeholders are in a list, returns where they may be in any single item of that list. */
export function inItems(places: readonly SecretPlace[]): readonly SecretPlace[] {
  return places.flatMap((place) => {
    const [first, ...path] = place.path;
    if (typeof first === 'number') return [{ ...place, path }];
    return first === undefined && place.position === 'below' ? [place] : [];
  });
}

function under(step: string | number, places: readonly SecretPlace[]): readonly SecretPlace[] {
  return places.map((place) => ({ ...place, path: [step, ...place.path] }));
}

/**
 * Returns where a secret placeholder is after its string has been concatenated with other strings. `isFirst` and `isLast` tell
 * whether its string is the first or the last operand.
 */
function joined(place: SecretPlace, isFirst: boolean, isLast: boolean): SecretPlace {
  const { position } = place;
  if (position === 'below') return place;
  const isWhole = position === 'static' || position === 'whole';
  if (isFirst && (isWhole || position === 'start')) return { ...place, position: 'start' };
  return { ...place, position: isLast && (isWhole || position === 'end') ? 'end' : 'inside' };
}

/**
 * Returns where secret placeholders may be in the result of a FEEL function call. The function may move a placeholder or change
 * the text around it, so each placeholder is allowed anywhere in the result.
 */
function anywhere(places: readonly SecretPlace[]): readonly SecretPlace[] {
  return places.flatMap(({ text }) =>
    [...text.matchAll(PLACEHOLDER)].map(([placeholder]): SecretPlace => ({
      path: [],
      text: placeholder,
      position: 'below',
    })),
  );
}
