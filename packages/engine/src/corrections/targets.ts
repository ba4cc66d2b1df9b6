/** Decides which variables the names in a correction refer to, and rejects a name that is ambiguous (spec 13 §9.7). */
import {
  documentEntries,
  EMPTY_DOCUMENT,
  type JsonDocument,
  type JsonText,
  type Key,
  keyToText,
  type ValueOf,
} from '@grevy/protocol';
import { keepMaskedValues } from '../behaviours/variables/masked-values.js';
import { Rejection } from '../kernel/rejection.js';
import { variableOf } from '../state/variable-scopes.js';
import { inputCopiesOf } from './copies.js';
import { type FailedStep, formatScope } from './failed-step.js';
import { areCopies, type Namesake, namesakesIn } from './namesakes.js';

type Correction = ValueOf<'VARIABLE_DOCUMENT'>;

/** The local variables of one scope that a correction refers to. */
export interface ScopeTargets {
  readonly values: Map<string, JsonText>;
  /** The copies that the sender wants computed again. */
  readonly refreshed: Set<string>;
}

export class Targets {
  readonly #byScope = new Map<Key, ScopeTargets>();
  readonly #variables: ReadonlyMap<string, JsonText>;
  readonly #localVariables = new Map<Key, Map<string, JsonText>>();
  /** For each name that was given without a scope, its variable at the first step. */
  readonly #firstByName = new Map<string, Namesake>();

  private constructor(private readonly correction: Correction) {
    this.#variables = new Map(documentEntries(correction.variables));
    for (const { scopeKey, variables } of correction.localVariables) this.#addLocal(scopeKey, variables);
  }

  static find(steps: readonly FailedStep[], correction: Correction): Targets | Rejection {
    const targets = new Targets(correction);
    for (const step of steps) {
      const rejection = targets.#checkScope(step) ?? targets.#placeValues(step);
      if (rejection !== undefined) return rejection;
      targets.#markRefreshed(step);
    }
    return targets.#checkAllUsed(steps) ?? targets;
  }

  of(scopeKey: Key): ScopeTargets {
    const targets = this.#byScope.get(scopeKey) ?? { values: new Map(), refreshed: new Set() };
    this.#byScope.set(scopeKey, targets);
    return targets;
  }

  #addLocal(scopeKey: Key, variables: JsonDocument): void {
    const values = this.#localVariables.get(scopeKey) ?? new Map<string, JsonText>();
    for (const [name, text] of documentEntries(variables)) values.set(name, text);
    this.#localVariables.set(scopeKey, values);
  }

  /** A step outside the chosen scopes would be retried without any of the values. */
  #checkScope({ scopes, context }: FailedStep): Rejection | undefined {
    const { scopeId, variables, localVariables } = this.correction;
    const isInside =
      scopeId === ''
        ? variables !== EMPTY_DOCUMENT ||
          localVariables.length === 0 ||
          scopes.some(({ key }) => this.#localVariables.has(key))
        : scopes.some(({ element }) => element.id === scopeId);
    if (isInside) return undefined;
    return invalid(
      `The chosen scope does not contain the incident of ${formatScope(context)}. ` +
        `Leave that incident out, or choose one of its scopes: ${scopes.map(formatScope).join(', ')}`,
    );
  }

  #placeValues(step: FailedStep): Rejection | undefined {
    const { scopes } = step;
    const { scopeId } = this.correction;
    const start = scopeId === '' ? 0 : scopes.findLastIndex(({ element }) => element.id === scopeId);
    const levels = scopes.map((scope, index) => ({
      scope,
      given: new Map([
        ...(index === start ? this.#variables : []),
        ...(this.#localVariables.get(scope.key) ?? []),
      ]),
    }));
    for (const [index, { scope, given }] of levels.entries()) {
      for (const [name, text] of given) {
        // A value applies down to the next scope that is given its own value.
        const end = levels.findIndex((level, at) => at > index && level.given.has(name));
        const namesakes = namesakesIn(scope, scopes.slice(index + 1, end < 0 ? undefined : end), name, step);
        const hasScope = scopeId !== '' || this.#localVariables.get(scope.key)?.has(name) === true;
        const rejection = this.#placeValue(name, text, namesakes, hasScope && namesakes[0].scope === scope);
        if (rejection !== undefined) return rejection;
      }
    }
    return undefined;
  }

  /** @param isChosen whether the sender has named the scope of the outermost namesake */
  #placeValue(
    name: string,
    text: JsonText,
    namesakes: readonly [Namesake, ...Namesake[]],
    isChosen: boolean,
  ): Rejection | undefined {
    const [target, ...inner] = namesakes;
    const { values } = this.of(target.scope.key);
    const value = values.get(name) ?? this.#valueFor(target, name, text);
    if (value instanceof Rejection) return value;
    values.set(name, value);
    let outer = target;
    for (const namesake of inner) {
      if (!areCopies(outer, namesake, name, value))
        return isChosen ? undefined : ambiguous(name, namesakes, 'Choose one');
      this.of(namesake.scope.key).values.set(name, value);
      outer = namesake;
    }
    if (isChosen) return undefined;
    const first = this.#firstByName.get(name) ?? target;
    this.#firstByName.set(name, first);
    if (first.value === target.value && first.copy?.expression === target.copy?.expression) return undefined;
    return ambiguous(
      name,
      [first, target],
      'Select one incident by its key, or give all instances of an element the same value',
    );
  }

  #valueFor({ scope, value }: Namesake, name: string, text: JsonText): JsonText | Rejection {
    const stored = value ?? variableOf(scope.processing.state, scope.key, name);
    const [, variable] = /^([^.[]+)[.[]/.exec(name) ?? [];
    if (stored === undefined && variable !== undefined)
      return invalid(
        `No variable has the name '${name}'. To correct a field, give the whole value of '${variable}'`,
      );
    return this.correction.keepsMaskedValues ? keepMaskedValues(name, text, stored) : text;
  }

  /** A name refers to the copy that the step sees. A hidden namesake counts only if a refreshed copy reads it. */
  #markRefreshed({ scopes }: FailedStep): void {
    const { refresh } = this.correction;
    const wanted = new Set(refresh);
    for (const scope of scopes.toReversed()) {
      for (const { name, sources } of inputCopiesOf(scope).toReversed()) {
        if (!wanted.delete(name)) continue;
        this.of(scope.key).refreshed.add(name);
        for (const source of sources) if (refresh.includes(source)) wanted.add(source);
      }
    }
  }

  #checkAllUsed(steps: readonly FailedStep[]): Rejection | undefined {
    const keys = new Set(steps.flatMap(({ scopes }) => scopes.map(({ key }) => key)));
    const foreign = [...this.#localVariables.keys()].find((key) => !keys.has(key));
    if (foreign !== undefined)
      return invalid(
        `The scope with key '${keyToText(foreign)}' is not an element with a selected incident, and contains none`,
      );
    const copies = new Set([...keys].flatMap((key) => [...this.of(key).refreshed]));
    const unknown = this.correction.refresh.find((name) => !copies.has(name));
    if (unknown === undefined) return undefined;
    return invalid(
      `'${unknown}' cannot be refreshed, because no input mapping or loop around the incidents computes it`,
    );
  }
}

function invalid(reason: string): Rejection {
  return new Rejection('INVALID_ARGUMENT', `Nothing was changed. ${reason}`);
}

function ambiguous(name: string, namesakes: readonly Namesake[], advice: string): Rejection {
  const places = namesakes.map(({ scope }) => `in ${formatScope(scope)}`).join(' and ');
  const flags = [...new Set(namesakes.map(({ scope }) => `--variable-scope ${scope.element.id}`))].join(
    ' or ',
  );
  return new Rejection(
    'INVALID_STATE',
    `Nothing was changed. The name '${name}' is ambiguous, because the variables ${places} are not copies of each other. ` +
      `${advice} with ${flags} ("scopeId" in the API)`,
  );
}
