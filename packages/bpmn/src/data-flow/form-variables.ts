/** The variables that a form submits, and those that its fields, expressions and templates read. */
import { formDialectDifferences } from '@grevy/feel/forms';
import {
  FEEL_PROPERTIES,
  feelIn,
  fieldsOfForm,
  hasValue,
  hasRows,
  optionsOf,
  parseForm,
  propertyOf,
  type FormField,
  type FormProperties,
} from '@grevy/forms';
import { DATA_FLOW_LIMITS } from '../limits.js';
import type { Budget } from './budget.js';
import { Inference } from './inference.js';
import { EMPTY_SCOPE, withFieldsOf, withNames, type OnRead, type Place, type Scope } from './scope.js';
import {
  BOOLEAN,
  fieldsOf,
  itemOf,
  listOf,
  NUMBER,
  objectOf,
  orElse,
  STRING,
  stringLiteral,
  union,
  UNKNOWN,
  type Fields,
  type PathEntry,
  type Shape,
  type TimeText,
} from './shape.js';

/**
 * Where a field is in its form, and what it inherits from the groups around it. For a field inside a dynamic list, only the
 * groups within that list count.
 */
interface Position {
  /** The dynamic list that the field is in. */
  readonly list: FormField | undefined;
  readonly path: readonly string[];
  readonly isReadOnly: boolean;
  readonly isConditional: boolean;
}

const TOP: Position = { list: undefined, path: [], isReadOnly: false, isConditional: false };

export class FormVariables {
  readonly properties: FormProperties;
  /** All fields of the form, including nested ones, in document order. */
  readonly fields: readonly FormField[];
  readonly #positions = new Map<FormField, Position>();
  readonly #submitted: { whole?: Fields; partial?: Fields } = {};

  constructor(
    json: string,
    readonly place: Place,
    private readonly budget: Budget,
  ) {
    this.properties = parseForm(json) ?? {};
    this.fields = [...fieldsOfForm(this.properties)];
    for (const field of this.fields) {
      const { parent, binding, properties } = field;
      const around = (parent && this.#positions.get(parent)) ?? TOP;
      const outer =
        parent && hasRows(parent) ? { ...TOP, list: parent, isReadOnly: around.isReadOnly } : around;
      const switches = [
        properties['readonly'],
        properties['disabled'],
        propertyOf(field, 'conditional.hide'),
      ];
      this.#positions.set(field, {
        list: outer.list,
        path: [...outer.path, ...binding].slice(0, DATA_FLOW_LIMITS.maxShapeDepth + 2),
        isReadOnly: outer.isReadOnly || switches.includes(true),
        isConditional: outer.isConditional || switches.some(Boolean),
      });
    }
  }

  /**
   * Returns the variables that the form submits.
   * @param extent `whole` for a start form, which creates whole objects, and `partial` for a task's form, which may edit a part
   * of one
   */
  submitted(extent: 'whole' | 'partial'): Fields {
    return (this.#submitted[extent] ??= this.#readSubmitted(extent));
  }

  #readSubmitted(extent: 'whole' | 'partial'): Fields {
    const rows = new Map<FormField | undefined, PathEntry[]>();
    // Iterating in reverse visits the fields of a dynamic list before the list itself.
    for (const [field, position] of [...this.#positions].reverse()) {
      if (!hasValue(field) || onlyShows(field, position)) continue;
      const isRequired = propertyOf(field, 'validate.required') === true;
      const shape = hasRows(field)
        ? listOf(objectOf(fieldsOf(rows.get(field) ?? [], extent), extent))
        : shapeOf(field, isRequired, this.budget);
      const row = rows.get(position.list) ?? [];
      rows.set(position.list, row);
      row.push([position.path, { shape, isOptional: !isRequired || position.isConditional }]);
    }
    return fieldsOf(rows.get(undefined) ?? [], extent);
  }

  /** Returns the dotted paths of the fields and lists that edit this variable or a part of it. */
  editedPathsIn(name: string): readonly string[] {
    this.budget.spend(this.fields.length / 8);
    return [...this.#positions].flatMap(([field, position]) => {
      const { list, path } = position;
      return hasValue(field) && !onlyShows(field, position) && !list && path[0] === name
        ? path.join('.')
        : [];
    });
  }

  /** Returns whether the form writes this variable only through text fields, none of which is required or has a default value. */
  isOptionalText(name: string): boolean {
    this.budget.spend(this.fields.length / 8);
    const bound = [...this.#positions].filter(
      ([field, { list, path }]) => hasValue(field) && !list && path.join('.') === name,
    );
    return (
      bound.length > 0 &&
      bound.every(
        ([field]) =>
          (field.type === 'textfield' || field.type === 'textarea') &&
          propertyOf(field, 'validate.required') !== true &&
          field.properties['defaultValue'] === undefined,
      )
    );
  }

  /** Returns a message for each expression of a field that gives a different result in the Modeler's preview. */
  dialectDifferencesOf(field: FormField): ReadonlySet<string> {
    const expressions = FEEL_PROPERTIES.flatMap((name) => feelIn(name, propertyOf(field, name)));
    return new Set(
      expressions.flatMap(({ expression }) =>
        this.budget.spend(expression.length / 4) ? formDialectDifferences(expression) : [],
      ),
    );
  }

  /**
   * Reports each variable read of the form to `onRead`.
   * @param variables the scope of the task, with the variables that the form submits
   */
  read(variables: Scope, onRead: OnRead): void {
    const { budget } = this;
    const top = withContextNames(variables, UNKNOWN);
    const rows = new Map<FormField | undefined, Scope>();
    for (const [field, position] of this.#positions) {
      if (!budget.spend(FEEL_PROPERTIES.length / 4)) return;
      const inference = new Inference(budget, (read) => onRead(read, { ...this.place, field }), 'form');
      const scope = rows.get(position.list) ?? top;
      if (hasRows(field) || (hasValue(field) && onlyShows(field, position))) {
        const item = itemOf(
          inference.path(position.list ? ['this', ...position.path] : position.path, scope),
        );
        if (hasRows(field)) rows.set(field, withContextNames(withFieldsOf(scope, item), item));
      }
      const { valuesKey } = field.properties;
      if (typeof valuesKey === 'string' && valuesKey !== '') inference.path([valuesKey], scope);
      for (const name of FEEL_PROPERTIES) {
        const value = propertyOf(field, name);
        if (typeof value !== 'string' || !budget.spend(value.length / 64)) continue;
        const loops: Scope[] = [];
        for (const { tag, expression } of feelIn(name, value)) {
          const current = loops.at(-1) ?? scope;
          const item = itemOf(inference.expression(expression, current).shape);
          if (tag === '#loop') loops.push(withContextNames(withFieldsOf(current, item), item));
          if (tag === '/loop') loops.pop();
        }
      }
    }
  }
}

/** Adds the names that form-js predefines for expressions to a scope. */
function withContextNames(scope: Scope, item: Shape): Scope {
  return withNames(withNames(scope, ['parent', '_parent_', 'i', '_i_'], UNKNOWN), ['this', '_this_'], item);
}

function onlyShows({ type, properties }: FormField, { isReadOnly }: Position): boolean {
  return isReadOnly && type !== 'expression' && properties['defaultValue'] === undefined;
}

function shapeOf(field: FormField, isRequired: boolean, budget: Budget): Shape {
  const orEmpty = (shape: Shape): Shape => (isRequired ? shape : orElse(shape, 'null'));
  switch (field.type) {
    case 'textfield':
    case 'textarea':
      return STRING;
    case 'checkbox':
      return BOOLEAN;
    case 'number':
      return orEmpty(field.properties['serializeToString'] === true ? STRING : NUMBER);
    case 'datetime':
      return orEmpty({ ...STRING, times: [timeTextOf(field)] });
    case 'select':
    case 'radio':
      return orEmpty(optionShapeOf(field));
    case 'checklist':
    case 'taglist':
      return listOf(optionShapeOf(field));
    case 'filepicker':
      return orEmpty(listOf(UNKNOWN));
    default: {
      const [feel] = feelIn('expression', field.properties['expression']);
      const { shape } = new Inference(budget, undefined, 'form').expression(
        feel?.expression ?? '',
        EMPTY_SCOPE,
      );
      return isRequired ? shape : orElse(shape, 'unproven-null');
    }
  }
}

function timeTextOf({ properties: { subtype = 'date', timeSerializingFormat: zone } }: FormField): TimeText {
  if (subtype === 'date') return 'date';
  if (subtype === 'time') return 'form time';
  return zone === 'utc_offset' || zone === 'utc_normalized' ? 'form date-time' : 'local form date-time';
}

function optionShapeOf(field: FormField): Shape {
  const { values, valuesKey, valuesExpression } = field.properties;
  const options = optionsOf(field);
  if (valuesKey || valuesExpression || !Array.isArray(values) || options.length < values.length)
    return UNKNOWN;
  return union(
    options.map((value) =>
      typeof value === 'string' ? stringLiteral(value) : typeof value === 'number' ? NUMBER : BOOLEAN,
    ),
  );
}
