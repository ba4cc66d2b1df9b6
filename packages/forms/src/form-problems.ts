/**
 * Finds the problems that prevent a task list from showing a form. The engine itself stores a form without reading its fields.
 */
import { readFormExpression, readFormUnaryTests } from '@grevy/feel/forms';
import { instanceCalls } from '@grevy/feel/syntax';
import { MAX_CHECKED_FORM_CHARACTERS } from './limits.js';
import { CONDITIONS, FEEL_PROPERTIES, feelIn } from './form-expressions.js';
import { fieldsOfForm, FORM_FIELD_TYPES, parseForm, propertyOf, type FormField } from './form-fields.js';

export interface FormProblem {
  /** The faulty field, or undefined if the problem concerns the whole form. */
  readonly field: FormField | undefined;
  readonly text: string;
  /** Whether form-js refuses to import the form. */
  readonly preventsShowing: boolean;
}

type Problem = Omit<FormProblem, 'field'>;

const notShown = (text: string): Problem => ({
  text: `${text}, so the form cannot be shown`,
  preventsShowing: true,
});

export function* formProblems(json: string): Generator<FormProblem> {
  const form = parseForm(json);
  if (form === undefined) {
    yield { field: undefined, ...notShown('the content is no JSON object') };
    return;
  }
  if (form['components'] !== undefined && !Array.isArray(form['components'])) {
    yield { field: undefined, ...notShown('components is no list') };
  }
  const checker = new FieldChecker();
  for (const field of fieldsOfForm(form)) {
    if (checker.isExhausted) return;
    for (const { text, preventsShowing } of checker.problemsOf(field))
      yield { field, preventsShowing, text: `${nameOf(field)} ${text}` };
  }
}

class FieldChecker {
  readonly #ids = new Set<string>();
  /** For each container field, the variable path that is prefixed to the keys of the fields inside it. */
  readonly #paths = new Map<FormField | undefined, string>();
  readonly #values = new Set<string>();
  readonly #objects = new Set<string>();
  #charactersLeft = MAX_CHECKED_FORM_CHARACTERS;

  get isExhausted(): boolean {
    return this.#charactersLeft <= 0;
  }

  *problemsOf(field: FormField): Generator<Problem> {
    const { type, id } = field;
    if (!FORM_FIELD_TYPES.has(type)) {
      yield notShown(`has ${type === '' ? 'no type' : `the unknown type '${type}'`}`);
    }
    if (id !== undefined && this.#ids.has(id)) yield notShown('has the id of another field');
    if (id !== undefined) this.#ids.add(id);
    if (!this.#bind(field))
      yield notShown(`binds '${field.binding.join('.')}', which another field binds too`);
    for (const name of FEEL_PROPERTIES) {
      for (const { expression } of feelIn(name, propertyOf(field, name))) {
        this.#charactersLeft -= expression.length;
        if (this.isExhausted) return;
        const error = syntaxErrorOf(name, expression);
        if (error !== undefined)
          yield { text: `has a syntax error in ${name}: ${error}`, preventsShowing: false };
        const [call] = instanceCalls(expression, 'expression');
        if (call !== undefined)
          yield {
            text: `calls '${call.name}' in ${name}, which gives null in a form: give the task its result with a mapping`,
            preventsShowing: false,
          };
      }
    }
  }

  /** Records the field's variable path. Returns false if another field binds the same variable, or a part of it. */
  #bind(field: FormField): boolean {
    const isValue = FORM_FIELD_TYPES.get(field.type) === 'key';
    let path = this.#paths.get(field.parent) ?? '';
    let isFree = true;
    for (const [index, name] of field.binding.entries()) {
      path += `.${name}`;
      this.#charactersLeft -= path.length;
      if (this.isExhausted) return true;
      const isLeaf = isValue && index === field.binding.length - 1;
      if (this.#values.has(path) || (isLeaf && this.#objects.has(path))) isFree = false;
      (isLeaf ? this.#values : this.#objects).add(path);
    }
    this.#paths.set(field, path);
    return isFree;
  }
}

/**
 * Describes the syntax error of an expression, if it has one.
 * @param name the name of the property that contains the expression
 */
export function syntaxErrorOf(name: string, expression: string): string | undefined {
  // The Modeler leaves `=` in a property that was switched to FEEL and not filled in.
  if (expression.trim() === '') return undefined;
  const read = readFormExpression(expression);
  if (read.ok || (CONDITIONS.includes(name) && readFormUnaryTests(expression).ok)) return undefined;
  return `'${expression.trim()}' is not valid FEEL`;
}

function nameOf({ id, binding }: FormField): string {
  const name = binding.length > 0 ? binding.join('.') : id;
  return name === undefined ? 'a field' : `the field '${name}'`;
}
