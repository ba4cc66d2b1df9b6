/** The fields and services of form-js that Grevy replaces (ADR 188). */
import {
  FeelersTemplating,
  FeelExpressionLanguage,
  type Form,
  type FormFields,
} from '@bpmn-io/form-js-viewer';
import { texts } from '../texts/texts.js';
import { addressOf } from './documents.js';
import { DateTimeField } from './fields/date-time-field.js';
import { INVALID_ENTRY } from './fields/field.js';
import { localNumberText, NumberField } from './fields/number-field.js';
import { SelectField, TagListField } from './fields/option-fields.js';
import { isInvalidEntry, isLongNumber, withLongNumbersAsText } from './form-values.js';
import { escapeMarkdown } from './markdown.js';
import { allComponents, type Component, type Data } from './schema.js';

const FIELDS = { number: NumberField, datetime: DateTimeField, select: SelectField, taglist: TagListField };

interface Validator {
  validateFieldInstance(field: unknown, value: unknown): readonly string[];
}

/** A module for the injector of form-js. */
export function servicesOf(schema: Component): object {
  return {
    translate: ['value', translate],
    templating: ['value', templatingOf(schema)],
    expressionLanguage: [
      'factory',
      ['eventBus', (eventBus: unknown) => expressionLanguageOf(schema, eventBus)],
    ],
    documentEndpointBuilder: ['value', { buildUrl: addressOf }],
  };
}

/** Registers Grevy's fields, and teaches the validator their values. */
export function replaceFields(form: Form): void {
  for (const [type, field] of Object.entries(FIELDS))
    form.get<FormFields>('formFields').register(type, field);
  const validator = form.get<Validator>('validator');
  const validate = validator.validateFieldInstance.bind(validator);
  validator.validateFieldInstance = (field, value) =>
    isInvalidEntry(value) ? [INVALID_ENTRY] : validate(field, isLongNumber(value) ? value.__digits : value);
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
function templatingOf(schema: Component): FeelersTemplating {
  const markdownTexts = new Set(
    allComponents(schema).flatMap(({ type, text = '' }) =>
      type === 'text' && !text.startsWith('=') ? [text] : [],
    ),
  );
  const sanitizer = (value: unknown) => (typeof value === 'string' ? escapeMarkdown(value) : value);
  const templating = new FeelersTemplating();
  const evaluate = templating.evaluate.bind(templating);
  templating.evaluate = (template, context, options) =>
    evaluate(template, context, markdownTexts.has(template) ? { ...options, sanitizer } : options);
  return templating;
}

/** A limit in a message is written as the person would enter it. */
function translate(template: string, values: Data = {}): string {
  const text = texts.form.messages[template] ?? template;
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const value = String(values[name] ?? placeholder);
    return /^-?\d+\.\d+$/.test(value) ? localNumberText(value) : value;
  });
}
