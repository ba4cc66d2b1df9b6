/** The fields and services of form-js that Grevy replaces (ADR 139). */
import {
  FeelersTemplating,
  FeelExpressionLanguage,
  type Form,
  type FormFields,
} from '@bpmn-io/form-js-viewer';
import { texts } from '../texts/texts.js';
import { addressOf } from './documents.js';
import { keepingChoiceWhile } from './fields/computed-options.js';
import { DateTimeField } from './fields/date-time-field.js';
import { DocumentsField, FilePickerField } from './fields/document-fields.js';
import { INVALID_ENTRY } from './fields/field.js';
import { HtmlField } from './fields/html-field.js';
import { NumberField } from './fields/number-field.js';
import { SelectField, TagListField } from './fields/option-fields.js';
import { type Field, inheritingReadOnly } from './fields/read-only-fields.js';
import { rootFieldOf } from './fields/root-field.js';
import { FormFailure } from './form-failure.js';
import { namesIn } from './form-feel.js';
import { translate } from './form-texts.js';
import { isInvalidEntry, isLongNumber, withLongNumbersAsText } from './form-values.js';
import { escapeMarkdown } from './markdown.js';
import { type People, PEOPLE_VARIABLE } from './named-people.js';
import { allComponents, type Component, FIELD_TYPES } from './schema.js';

const FIELDS = {
  number: NumberField,
  datetime: DateTimeField,
  documentPreview: DocumentsField,
  filepicker: FilePickerField,
  html: HtmlField,
  select: SelectField,
  taglist: TagListField,
};

interface Validator {
  validateFieldInstance(field: unknown, value: unknown): readonly string[];
}

interface EventBus {
  on(events: readonly string[], listener: (event: { shouldNotRecompute?: boolean }) => void): void;
}

interface FieldFactory {
  create(written: Component, isNew: boolean): { label?: string };
}

/** A module for the injector of form-js. */
export function servicesOf(schema: Component, people: People): object {
  return {
    translate: ['value', translate],
    templating: ['value', templatingOf(schema, people)],
    expressionLanguage: [
      'factory',
      ['eventBus', (eventBus: unknown) => expressionLanguageOf(schema, eventBus)],
    ],
    expressionLoopPreventer: [
      'factory',
      ['eventBus', (eventBus: EventBus) => loopPreventerOf(schema, eventBus)],
    ],
    documentEndpointBuilder: ['value', { buildUrl: addressOf }],
  };
}

/**
 * Registers Grevy's fields, and teaches the validator their values.
 * @param onFailure is told when drawing the form fails
 * @param readOnlyIds gets the instances of fields that are read-only
 * @param isOpening whether the computed fields have yet to get their first values
 */
export function replaceFields(
  form: Form,
  onFailure: (error: unknown) => void,
  readOnlyIds: Set<string>,
  isOpening: () => boolean,
): void {
  const fields = form.get<FormFields>('formFields');
  for (const [type, field] of Object.entries({ ...FIELDS, default: rootFieldOf(onFailure) }))
    fields.register(type, field);
  for (const type of ['radio', 'checklist', 'select', 'taglist'])
    fields.register(type, keepingChoiceWhile(isOpening, fields.get(type) as Field));
  for (const type of [...FIELD_TYPES, 'group', 'dynamiclist'])
    fields.register(type, inheritingReadOnly(fields.get(type) as Field, readOnlyIds));
  const validator = form.get<Validator>('validator');
  const validate = validator.validateFieldInstance.bind(validator);
  validator.validateFieldInstance = (field, value) => {
    if (isInvalidEntry(value)) return [INVALID_ENTRY];
    try {
      return validate(field, isLongNumber(value) ? value.__digits : value);
    } catch (error) {
      // The field's pattern is no regular expression.
      if (error instanceof SyntaxError) return [texts.form.pattern.invalid];
      throw error;
    }
  };
}

/** Translates what form-js says of an unknown component, and the label that it gives to a component without one. */
export function translateImport(form: Form): void {
  const factory = form.get<FieldFactory>('fieldFactory');
  const create = factory.create.bind(factory);
  factory.create = (written, isNew) => {
    if (form.get<FormFields>('formFields').get(written.type) === undefined)
      throw new FormFailure(texts.form.unknownComponent(written.type));
    const field = create(written, isNew);
    if (!('label' in written) && field.label !== undefined) field.label = translate(field.label);
    return field;
  };
}

/** Computed fields that depend on each other need a round for each of them, and form-js may report each result twice. */
export function computingRoundsOf(schema: Component): number {
  return 2 * (allComponents(schema).filter(({ type }) => type === 'expression').length + 1);
}

/** form-js computes a field only once after each entry, so a total stays wrong if one of its parts is computed later. */
function loopPreventerOf(schema: Component, eventBus: EventBus): object {
  const rounds = computingRoundsOf(schema);
  const counts = new Map<unknown, number>();
  eventBus.on(['field.updated', 'import.done', 'reset'], ({ shouldNotRecompute }) => {
    if (shouldNotRecompute !== true) counts.clear();
  });
  return {
    reset: () => counts.clear(),
    registerExpressionExecution(field: { readonly props: { readonly field: Component } }): boolean {
      const { key = '', expression = '' } = field.props.field;
      const count = counts.get(field) ?? 0;
      counts.set(field, count + 1);
      // A field that reads itself, such as a counter, would change in every round.
      return count < (namesIn(expression.slice(1)).includes(key) ? 1 : rounds);
    },
  };
}

/** The result of an expression field becomes a variable. Other results go to tables, options and limits, which need text. */
function expressionLanguageOf(schema: Component, eventBus: unknown): FeelExpressionLanguage {
  const ofFields = new Set(allComponents(schema).map(({ expression }) => expression));
  const language = new FeelExpressionLanguage(eventBus);
  const evaluate = language.evaluate.bind(language);
  language.evaluate = (expression, data) => {
    const value: unknown = evaluate(expression, data);
    return ofFields.has(expression) ? value : withLongNumbersAsText(value);
  };
  return language;
}

/** Values that a text inserts with `{{…}}` stay text. A text that is one expression is Markdown as a whole. */
function templatingOf(schema: Component, people: People): FeelersTemplating {
  const markdownTexts = new Set(
    allComponents(schema).flatMap(({ type, text = '' }) =>
      type === 'text' && !text.startsWith('=') ? [text] : [],
    ),
  );
  const sanitizer = (value: unknown) => (typeof value === 'string' ? escapeMarkdown(value) : value);
  const templating = new FeelersTemplating();
  const evaluate = templating.evaluate.bind(templating);
  templating.evaluate = (template, context, options) =>
    evaluate(
      template,
      { ...context, [PEOPLE_VARIABLE]: [...people.values()] },
      markdownTexts.has(template) ? { ...options, sanitizer } : options,
    );
  return templating;
}
