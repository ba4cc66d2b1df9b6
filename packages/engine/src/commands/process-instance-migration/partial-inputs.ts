/**
 * Re-evaluates some of an element's input mappings during a migration, while the others keep their stored values (spec 30 §8.7).
 * All mappings are combined into one FEEL context, as when the element is activated, so a mapping can read the results of earlier
 * mappings in the same way.
 */
import { feelTextOf, type MappedTarget, type VariableMapping } from '@grevy/bpmn';
import { compile, FeelContext, fromJson, isTemporal, type FeelValue } from '@grevy/feel';
import { readExpression } from '@grevy/feel/syntax';
import {
  documentEntries,
  documentFromEntries,
  JSON_NULL,
  type JsonDocument,
  type JsonText,
  type SecretPlace,
} from '@grevy/protocol';
import { withSecretsAs, type StoredInputs } from '../../behaviours/jobs/secret-places.js';
import type { EvaluationContext } from '../../behaviours/variables/expressions.js';
import { resultText } from '../../behaviours/variables/result-text.js';
import { evaluateInputMappings } from '../../behaviours/variables/variable-mappings.js';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import type { InputComparison } from './input-differences.js';

export interface NewInputs {
  /** The new values of the variables in which at least one field was evaluated. */
  readonly values: ReadonlyMap<string, JsonText>;
  readonly secretPlaces: readonly SecretPlace[];
}

export class PartialInputs {
  /** The targets of the input mappings that must be evaluated again, and the objects that contain such a target. */
  readonly #outdated = new Set<MappedTarget>();
  readonly #stored = new Map<MappedTarget, JsonText | undefined>();
  /** The targets that are not evaluated again, keyed by the name under which the expression reads their stored value. */
  readonly #kept = new Map<string, MappedTarget>();

  /**
   * Determines which input mappings must be evaluated again after the migration.
   * @param renamedVariables the element's local variables whose names have another meaning in the target process
   */
  constructor(
    private readonly context: ElementContext,
    private readonly comparison: InputComparison,
    private readonly renamedVariables: readonly string[],
  ) {
    for (const input of comparison.wanted) this.#mark(input, this.#localOf(input)?.value);
  }

  /**
   * Evaluates the outdated inputs.
   * @param variables the variables that an activation of the element would see
   */
  evaluate(whole: VariableMapping, variables: EvaluationContext): NewInputs | Failure {
    const written = this.comparison.wanted.filter((input) => this.#outdated.has(input));
    if (written.length === 0) return { values: new Map(), secretPlaces: [] };
    const text = this.#contextText(this.comparison.wanted);
    const result = compile(text);
    if (!result.ok) return new Failure('IO_MAPPING_ERROR', result.failure.message);
    const mapping = { ...whole, text, compiled: result.expression };
    const inputs = evaluateInputMappings(
      this.context,
      mapping,
      variables,
      this.#keptValues(whole, variables),
    );
    if (isFailure(inputs)) return inputs;
    const evaluated = entriesOf(inputs.document);
    const values = new Map(
      written.map((input) => [input.name, this.#merged(input, evaluated?.get(input.name))]),
    );
    return { values, secretPlaces: inputs.places?.filter(({ path: [name = ''] }) => values.has(name)) ?? [] };
  }

  /**
   * Marks the target of an input mapping as outdated if the mapping has changed, or if it reads an outdated target. A mapping
   * reads only the targets of earlier mappings, so one pass in order is enough.
   * @param isForced marks the target in any case. It is set for the fields of an outdated target whose stored value is not an
   * object.
   */
  #mark(target: MappedTarget, stored: JsonText | undefined, isForced = false): void {
    const { fields } = target;
    const storedFields = fields.length === 0 ? undefined : entriesOf(stored);
    this.#stored.set(target, stored);
    for (const field of fields) this.#mark(field, storedFields?.get(field.name), isForced);
    const readsChange = target.reads.some(({ target: earlier, path: [name = ''] }) =>
      earlier === undefined ? this.renamedVariables.includes(name) : this.#outdated.has(earlier),
    );
    const hasOutdatedField = fields.some((field) => this.#outdated.has(field));
    if (!(isForced || readsChange || hasOutdatedField || this.comparison.changed.has(target))) return;
    this.#outdated.add(target);
    if (storedFields === undefined && !isForced)
      for (const field of fields) this.#mark(field, undefined, true);
  }

  #contextText(targets: readonly MappedTarget[]): string {
    return `{${targets.map((target) => `${feelTextOf(target.name)}:${this.#sourceOf(target)}`).join(',')}}`;
  }

  /**
   * Returns the FEEL code for an input's value. This is the input's own expression if the input is outdated or has no stored
   * value (a function, for example). Otherwise it is a reference to the stored value. A newline follows each expression, in case
   * it ends in a line comment.
   */
  #sourceOf(target: MappedTarget): string {
    if (this.#outdated.has(target) && target.fields.length > 0) return this.#contextText(target.fields);
    if (this.#outdated.has(target) || this.#stored.get(target) === undefined) return `${target.source}\n`;
    const name = `kept input ${this.#kept.size + 1}`;
    this.#kept.set(name, target);
    return `\`${name}\``;
  }

  #keptValues(whole: VariableMapping, { lookup, runtime }: EvaluationContext): StoredInputs {
    const readsKept = [...this.#outdated].some(({ reads }) =>
      reads.some(({ target }) => target !== undefined),
    );
    const evaluation = readsKept ? whole.compiled.evaluate(lookup, runtime) : undefined;
    const fresh = evaluation?.ok === true ? evaluation.value : undefined;
    return (textOfSecret) => (name) => {
      const target = this.#kept.get(name);
      const stored = target && this.#stored.get(target);
      if (target === undefined || stored === undefined) return undefined;
      const places = this.#localOf(target)?.secretPlaces ?? [];
      const text = withSecretsAs(stored, target.path, places, textOfSecret);
      return this.#typed(text, target.path.reduce(fieldOf, fresh));
    };
  }

  /**
   * Converts a stored input from JSON back to a FEEL value. JSON stores a date as a plain string, so `fresh`, the result of
   * evaluating the input again, is used to tell whether the value is a date.
   */
  #typed(stored: JsonText, fresh: FeelValue | undefined): FeelValue {
    if (fresh === undefined) return fromJson(stored);
    if (resultText(this.context, fresh, 'IO_MAPPING_ERROR') === stored) return fresh;
    const literal = isTemporal(fresh) ? readExpression(`@${stored}`) : undefined;
    const value = literal?.ok === true && literal.node.kind === 'literal' ? literal.node.value : null;
    // Fall back to the stored JSON value if it is not a valid date, which a correction may have caused.
    return value ?? fromJson(stored);
  }

  /** Merges re-evaluated fields into the stored value. Fields that a correction has added or removed stay added or removed. */
  #merged(target: MappedTarget, evaluated: JsonText | undefined): JsonText {
    const [stored, fresh] = [entriesOf(this.#stored.get(target)), entriesOf(evaluated)];
    if (target.fields.length === 0 || stored === undefined) return evaluated ?? JSON_NULL;
    const former = this.comparison.formerOf.get(target)?.fields ?? [];
    const mapped = new Set([...former, ...target.fields].map(({ name }) => name));
    const fields = target.fields.flatMap((field) => {
      const { name } = field;
      const text = this.#outdated.has(field) ? this.#merged(field, fresh?.get(name)) : stored.get(name);
      return text === undefined ? [] : [[name, text] as const];
    });
    const added = former.length === 0 ? [] : [...stored].filter(([name]) => !mapped.has(name));
    return documentFromEntries([...fields, ...added]);
  }

  #localOf({ path: [name = ''] }: MappedTarget) {
    return this.context.processing.state.localVariable(this.context.key, name);
  }
}

/** Returns the entries of a JSON object, or undefined for any other value. */
function entriesOf(value: JsonText | undefined): ReadonlyMap<string, JsonText> | undefined {
  return value?.startsWith('{') === true ? new Map(documentEntries(value as JsonDocument)) : undefined;
}

function fieldOf(value: FeelValue | undefined, name: string): FeelValue | undefined {
  return value instanceof FeelContext ? value.get(name) : undefined;
}
