/** Takes the types of variables from the forms that set them. */
import { fieldsOfForm, parseForm, propertiesOf, propertyOf, type FormField } from '@grevy/bpmn';
import type { JsonValue } from '@grevy/client';
import { descendantsOf, type XmlElement } from '@grevy/xml';
import type { Domain } from './domain.js';

/** @param formFiles the JSON of each form; only those count that a start event or a user task names */
export function declareFormTypes(
  variables: Domain,
  models: readonly XmlElement[],
  formFiles: readonly string[],
): void {
  const elements = models.flatMap((root) => [...descendantsOf(root)]);
  const linked = new Map(formFiles.map(parseForm).map((form) => [form?.['id'], form]));
  const embedded = new Map(
    elements
      .filter(({ localName }) => localName === 'userTaskForm')
      .map((form) => [`camunda-forms:bpmn:${form.attribute('id') ?? ''}`, parseForm(form.text())]),
  );
  const isOfStartEvent = ({ parent }: XmlElement): number =>
    Number(parent?.parent?.localName === 'startEvent');
  const references = elements
    .filter(({ localName }) => localName === 'formDefinition')
    .sort((a, b) => isOfStartEvent(b) - isOfStartEvent(a));
  for (const reference of references) {
    const form =
      linked.get(reference.attribute('formId') ?? '') ?? embedded.get(reference.attribute('formKey') ?? '');
    const scopes = new Map<FormField | undefined, Domain>();
    for (const field of form === undefined ? [] : fieldsOfForm(form)) {
      const scope = scopes.get(field.parent) ?? variables;
      const domain = field.binding.reduce((outer, name) => outer.field(name), scope);
      if (field.binding.length > 0) declareField(domain, field);
      scopes.set(field, field.type === 'dynamiclist' && field.binding.length > 0 ? domain.item : domain);
    }
  }
}

function declareField(domain: Domain, field: FormField): void {
  switch (field.type) {
    case 'number':
      return propertyOf(field, 'serializeToString') === true
        ? domain.declare('digits')
        : domain.declare('number', boundOf(field, 'validate.min'), boundOf(field, 'validate.max'));
    case 'checkbox':
      return domain.declare('boolean');
    case 'textfield':
    case 'textarea':
      return domain.declare('string');
    case 'datetime':
      return domain.declare(propertyOf(field, 'subtype') === 'datetime' ? 'date and time' : 'date');
    case 'select':
    case 'radio':
      return domain.add(...optionsOf(field));
    case 'checklist':
    case 'taglist':
      return domain.item.add(...optionsOf(field));
    case 'group':
      return domain.declare('object');
  }
}

function boundOf(field: FormField, name: string): number | undefined {
  const bound = propertyOf(field, name);
  return typeof bound === 'number' ? bound : undefined;
}

export function optionsOf(field: FormField): readonly JsonValue[] {
  const options = propertyOf(field, 'values');
  return (Array.isArray(options) ? options : [])
    .map((option: unknown) => propertiesOf(option)?.['value'])
    .filter((value) => typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean');
}
