/**
 * Finds where in their results input mappings put references to secrets (spec 36 §7, ADR 225). Searching for a reference's text
 * is not enough, because a client could set a variable to the same text. So the mappings are evaluated a second time, with a
 * random marker for each secret. A string contains real references if its two results differ only by such markers.
 */
import type { VariableMapping } from '@grevy/bpmn';
import {
  CAMUNDA_VARIABLE,
  contextOf,
  type Evaluation,
  type Lookup,
  LimitExceeded,
  metered,
  spend,
} from '@grevy/feel';
import {
  replaceStrings,
  SECRET_REFERENCE_PREFIX,
  secretReferenceOf,
  stringAt,
  type JsonDocument,
  type JsonPath,
  type JsonText,
  type SecretPlace,
} from '@grevy/protocol';
import { isFailure, Failure } from '../../failure.js';
import type { ElementContext } from '../../elements/element.js';
import { variableOf } from '../../state/variable-scopes.js';
import { camundaOfScope } from '../variables/camunda-variable.js';
import type { EvaluationContext } from '../variables/expressions.js';
import { randomHex } from '../random-hex.js';
import { resultText } from '../variables/result-text.js';

const MARKER_WORDS = 3;
const SEARCHED_CHARACTERS_PER_STEP = 32;

/**
 * Creates a lookup of the input variables that were mapped earlier. In their values, each secret reference is replaced by
 * `textOf(name)`.
 */
export type StoredInputs = (textOf: (name: string) => string) => Lookup;

/** Evaluates the input mappings of one element instance twice: once for their values, and once to locate their secrets. */
export class MappingWithSecrets {
  readonly #context: ElementContext;
  readonly #mapping: VariableMapping;
  readonly #variables: EvaluationContext;
  readonly #storedInputs: StoredInputs | undefined;
  /**
   * The random numbers that were drawn when the input mappings were evaluated. A second evaluation, which locates the secrets,
   * reuses them so that `uuid()` gives the same result.
   */
  readonly #randomNumbers: number[] = [];
  /** The names of the secrets that the input mappings have read, either directly or through cluster variables. */
  readonly #names = new Set<string>();

  constructor(
    context: ElementContext,
    mapping: VariableMapping,
    variables: EvaluationContext,
    storedInputs?: StoredInputs,
  ) {
    this.#context = context;
    this.#mapping = mapping;
    this.#variables = variables;
    this.#storedInputs = storedInputs;
  }

  /** Evaluates the mappings, with each secret represented by the text of its reference. */
  evaluate(): Evaluation {
    return this.#evaluateWith((name) => {
      this.#names.add(name);
      return secretReferenceOf(name);
    });
  }

  /**
   * Locates the secrets in the mapped variables.
   * @param document the result of `evaluate`
   * @returns undefined if the mappings have read no secret
   */
  placesIn(document: JsonDocument): readonly SecretPlace[] | Failure | undefined {
    if (this.#names.size === 0) return undefined;
    try {
      return metered(this.#context.processing.expressionBudget, () => this.#markedPlaces(document));
    } catch (error) {
      if (!(error instanceof LimitExceeded)) throw error;
      return new Failure(
        'IO_MAPPING_ERROR',
        `Failed to find the secrets of the input mappings: ${error.message}`,
      );
    }
  }

  #markedPlaces(document: JsonDocument): readonly SecretPlace[] {
    const marker = `<${randomHex(this.#context.processing, MARKER_WORDS)}>`;
    const evaluation = this.#evaluateWith((name) => marker + name + marker);
    const marked = evaluation.ok
      ? resultText(this.#context, evaluation.value, 'IO_MAPPING_ERROR')
      : undefined;
    // `spend(0)` throws if the evaluation budget is used up. Without this check, an evaluation that ran out of budget would be
    // mistaken for a result that contains no secrets.
    spend(0);
    if (marked === undefined || isFailure(marked)) return [];
    const places: SecretPlace[] = [];
    replaceStrings(marked, marker, (text, path) => {
      spend((document.length * path.length) / SEARCHED_CHARACTERS_PER_STEP);
      const place = placeOf(path, text.split(marker));
      const isNamed = place.references.every(({ name }) => this.#names.has(name));
      if (isNamed && stringAt(document, path) === place.text) places.push(place);
      return text;
    });
    return places;
  }

  #evaluateWith(textOf: (name: string) => string): Evaluation {
    const { state } = this.#context.processing;
    const scopeKey = this.#context.key;
    const { lookup, runtime } = this.#variables;
    const { secretNames } = this.#mapping;
    const named =
      secretNames.length === 0 ? undefined : contextOf(secretNames.map((name) => [name, textOf(name)]));
    const storedInputs = this.#storedInputs?.(textOf);
    const withSecrets: Lookup = (name) => {
      if (name === CAMUNDA_VARIABLE && variableOf(state, scopeKey, name) === undefined)
        return camundaOfScope(state, scopeKey, { named, textOf });
      const stored = storedInputs?.(name);
      return stored === undefined ? lookup(name) : stored;
    };
    let drawn = 0;
    const random = (): number => (this.#randomNumbers[drawn++] ??= runtime.random());
    return this.#mapping.compiled.evaluate(withSecrets, { ...runtime, random });
  }
}

/**
 * Replaces each secret reference in a stored value by `textOf(name)`. Strings that have been overwritten since are left alone.
 * @param path the path of the value, beginning with the name of its variable
 */
export function withSecretsAs(
  value: JsonText,
  path: JsonPath,
  places: readonly SecretPlace[],
  textOf: (name: string) => string,
): JsonText {
  if (places.length === 0) return value;
  const byPath = new Map(places.map((place) => [JSON.stringify(place.path), place]));
  return replaceStrings(value, SECRET_REFERENCE_PREFIX, (text, rest) => {
    const place = byPath.get(JSON.stringify([...path, ...rest]));
    if (place?.text !== text) return text;
    return place.references.reduceRight(
      (result, { name, offset }) =>
        result.slice(0, offset) + textOf(name) + result.slice(offset + secretReferenceOf(name).length),
      text,
    );
  });
}

/**
 * Joins the pieces of a string, and records the offset of each secret reference in the result.
 * @param pieces alternating plain text and secret names
 */
function placeOf(path: JsonPath, pieces: readonly string[]): SecretPlace {
  const references: SecretPlace['references'][number][] = [];
  let text = '';
  pieces.forEach((piece, index) => {
    const isName = index % 2 === 1;
    if (isName) references.push({ name: piece, offset: text.length });
    text += isName ? secretReferenceOf(piece) : piece;
  });
  return { path, text, references };
}
