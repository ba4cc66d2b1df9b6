/** The fields and services of form-js that Grevy replaces (ADR 139). */
import {
  FeelersTemplating,
  FeelExpressionLanguage,
  type Form,
  type FormFields,
} from '@bpmn-io/form-js-viewer';
import { type FilledForm, FORM_FIELD_TYPES } from '@grevy/forms';
import { texts } from '../texts/texts.js';
import { addressOf } from './documents.js';
import { drawnValueOf } from './drawn-values.js';
import { boundField, type Field, type FieldHost } from './fields/bound-field.js';
import { DateTimeField } from './fields/date-time-field.js';
import { DocumentsField, FilePickerField } from './fields/document-fields.js';
import { HtmlField } from './fields/html-field.js';
import { NumberField } from './fields/number-field.js';
import { SelectField, TagListField } from './fields/option-fields.js';
import { rootFieldOf } from './fields/root-field.js';
import { FormFailure } from './form-failure.js';
import { translate } from './form-texts.js';
import { withLongNumbersAsText } from './form-values.js';
import { escapeMarkdown } from './markdown.js';
import { type People, PEOPLE_VARIABLE } from './named-people.js';
import { allComponents, type Component, listOf, valueAt } from './schema.js';

const FIELDS = {
  number: NumberField,
  datetime: DateTimeField,
  documentPreview: DocumentsField,
  filepicker: FilePickerField,
  html: HtmlField,
  select: SelectField,
  taglist: TagListField,
};

interface FieldFactory {
  create(written: Component, isNew: boolean): { label?: string };
}

/**
 * Returns the schema for form-js, without the rules that Grevy applies itself. Each component's hide condition is replaced by its
 * index in document order, by which Grevy looks up whether it is hidden.
 */
export function drawnSchemaOf(schema: Component): Component {
  let count = 0;
  const drawn = (component: Component): Component => {
    const position = count++;
    const rules = {
      readonly: undefined,
      valuesKey: undefined,
      valuesExpression: undefined,
      conditional: { hide: String(position) },
      position,
    };
    return { ...withDrawnChildren(component), ...rules };
  };
  const withDrawnChildren = (parent: Component): Component => ({
    ...parent,
    ...(parent.components && { components: parent.components.map(drawn) }),
  });
  return withDrawnChildren(schema);
}

/** Returns the module that overrides services in the dependency injector of form-js. */
export function servicesOf(schema: Component, people: People, filled: FilledForm): object {
  const visibleData = () => {
    const names = [...filled.variables.keys(), ...filled.layout.tree.keys()];
    return Object.fromEntries(names.map((name) => [name, drawnValueOf(filled.root.scope.lookup(name))]));
  };
  return {
    translate: ['value', translate],
    templating: ['value', templatingOf(schema, people)],
    expressionLanguage: [
      'factory',
      ['eventBus', (eventBus: unknown) => expressionLanguageOf(filled, eventBus)],
    ],
    conditionChecker: ['value', { applyConditions: visibleData }],
    validator: ['value', { validateFieldInstance: () => [] }],
    viewerCommands: ['value', { updateFieldInstanceValidation: () => undefined }],
    documentEndpointBuilder: ['value', { buildUrl: addressOf }],
  };
}

/**
 * Registers Grevy's field components in form-js.
 * @param onFailure called if rendering the form fails
 */
export function replaceFields(form: Form, host: FieldHost, onFailure: (error: unknown) => void): void {
  const fields = form.get<FormFields>('formFields');
  for (const [type, field] of Object.entries({ ...FIELDS, default: rootFieldOf(onFailure) }))
    fields.register(type, field);
  for (const [type, binding] of FORM_FIELD_TYPES)
    if (binding !== undefined) fields.register(type, boundField(fields.get(type) as Field, host));
  // Disables the data initialization of form-js, which would apply defaults and clear the values that it cannot show.
  form._getInitializedFieldData = (data: object) => data;
}

/** Localizes two texts of the form-js import: the error for an unknown component, and the default label of a component. */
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

function expressionLanguageOf(filled: FilledForm, eventBus: unknown): FeelExpressionLanguage {
  const language = new FeelExpressionLanguage(eventBus);
  const evaluate = language.evaluate.bind(language);
  language.evaluate = (expression, data) => withLongNumbersAsText(evaluate(expression, data));
  language.evaluateUnaryTest = (position, data) => {
    const component = filled.layout.fields[parseInt(position)];
    return component !== undefined && filled.isHidden(component, listOf(valueAt(data, ['_i_'])).map(Number));
  };
  return language;
}

/**
 * Creates the templating service. It escapes Markdown in values that are inserted with `{{…}}`. A text that is a single
 * expression is not escaped.
 */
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
