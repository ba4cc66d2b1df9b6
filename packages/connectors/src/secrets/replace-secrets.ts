/** Replaces the placeholders of secrets in an input, at the places where the deployed process has them and nowhere else. */
import type { JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import { isJsonList, isJsonObject } from '../json.js';
import { scopeAround } from './process-secrets.js';
import { ANY_ITEM, type SecretPlace, secretPlacesOf } from './secret-places.js';
import { PLACEHOLDER, type UsedSecrets } from './used-secrets.js';

type Path = SecretPlace['path'];

/** A string of the input that mentions secrets. */
interface Candidate {
  readonly path: Path;
  readonly text: string;
  /** The parts of `text` that come from the model rather than from a variable, keyed by their offset. */
  readonly pieces: Map<number, string>;
}

const PLACES = new WeakMap<DeployedElement, readonly SecretPlace[]>();

/**
 * Replaces the secret placeholders that the model has put into the input variable `name`.
 * @param exempt dotted paths at and below which nothing is replaced
 * @throws ConnectorInputError if a secret does not exist, or if it is unclear whether a placeholder comes from the model or from
 * a variable
 */
export function replaceSecrets(
  element: DeployedElement,
  name: string,
  value: JsonValue,
  secrets: UsedSecrets,
  exempt: readonly string[] = [],
): JsonValue {
  const all = PLACES.getOrInsertComputed(element, () =>
    secretPlacesOf(element.inputs, scopeAround(element.xml)),
  );
  const places = all.filter(({ path }) => path[0] === name);
  if (places.length === 0) return value;
  const candidates = new Map<string, Candidate>();
  mapStrings(value, [name], (text, path) => {
    const isExempt = exempt.some((prefix) => startsWith(path, prefix.split('.')));
    if (!isExempt) candidates.set(JSON.stringify(path), { path, text, pieces: new Map() });
    return text;
  });
  for (const candidate of candidates.values()) markAnchored(candidate, places);
  markFloating([...candidates.values()], places);
  return mapStrings(value, [name], (text, path) =>
    replaced(text, candidates.get(JSON.stringify(path))?.pieces, secrets),
  );
}

function mapStrings(value: JsonValue, path: Path, map: (text: string, path: Path) => string): JsonValue {
  if (typeof value === 'string') return value.includes('secrets.') ? map(value, path) : value;
  if (isJsonList(value)) return value.map((item, index) => mapStrings(item, [...path, index], map));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, mapStrings(item, [...path, key], map)]),
  );
}

function startsWith(path: Path, prefix: Path): boolean {
  return prefix.every(
    (step, index) => step === path[index] || (step === ANY_ITEM && typeof path[index] === 'number'),
  );
}

function appliesTo(place: SecretPlace, { path }: Candidate): boolean {
  return startsWith(path, place.path) && (place.position === 'below' || path.length === place.path.length);
}

function markAnchored(candidate: Candidate, places: readonly SecretPlace[]): void {
  const { text, pieces } = candidate;
  for (const { position, text: piece } of places.filter((place) => appliesTo(place, candidate))) {
    if ((position === 'whole' && text === piece) || (position === 'start' && text.startsWith(piece)))
      pieces.set(0, piece);
    if (position === 'end' && text.endsWith(piece)) pieces.set(text.length - piece.length, piece);
    if (position !== 'static') continue;
    // The model maps a static text to this input. Each secret placeholder in that text is trusted wherever it occurs in the
    // input's value. The text around the placeholders need not match, because the engine interprets escapes, and an operator may
    // have corrected the value.
    const named = new Set(piece.match(PLACEHOLDER));
    for (const match of text.matchAll(PLACEHOLDER))
      if (named.has(match[0])) pieces.set(match.index, match[0]);
  }
}

/**
 * Searches the input for those of the model's secret placeholders whose exact position is unknown. The matches are trusted only
 * if there are no more of them than the model has. Any extra match has come from a variable, and variables must not be able to
 * read secrets.
 */
function markFloating(candidates: readonly Candidate[], places: readonly SecretPlace[]): void {
  const floating = places.filter(({ position }) => position === 'inside' || position === 'below');
  const groups = new Map<string, { readonly places: Set<SecretPlace>; readonly found: Set<string> }>();
  const marks: (() => void)[] = [];
  for (const [index, candidate] of candidates.entries()) {
    for (const place of floating.filter((each) => appliesTo(each, candidate))) {
      const key = JSON.stringify([candidate.path.slice(0, place.path.length), place.text]);
      const group = groups.getOrInsertComputed(key, () => ({ places: new Set(), found: new Set() }));
      group.places.add(place);
      for (const offset of freeOffsets(candidate, place.text)) {
        group.found.add(`${index}:${offset}`);
        marks.push(() => candidate.pieces.set(offset, place.text));
      }
    }
  }
  for (const { places: own, found } of groups.values()) {
    const [place] = own;
    if (place === undefined || found.size <= own.size) continue;
    throw new ConnectorInputError(
      `The input '${place.path.join('.')}' has the placeholder of a secret more often than its mapping, so a variable may have brought one. None is replaced. Give the secret a field of its own.`,
    );
  }
  for (const mark of marks) mark();
}

function* freeOffsets({ text, pieces }: Candidate, piece: string): Generator<number> {
  for (let offset = text.indexOf(piece); offset >= 0; offset = text.indexOf(piece, offset + 1)) {
    const isTaken = [...pieces].some(
      ([start, taken]) => offset >= start && offset + piece.length <= start + taken.length,
    );
    if (!isTaken) yield offset;
  }
}

function replaced(text: string, pieces: Candidate['pieces'] | undefined, secrets: UsedSecrets): string {
  let result = '';
  let end = 0;
  for (const [offset, piece] of [...(pieces ?? [])].sort(([a], [b]) => a - b)) {
    if (offset < end) continue;
    result += text.slice(end, offset) + secrets.replaceIn(piece, text);
    end = offset + piece.length;
  }
  return result + text.slice(end);
}
