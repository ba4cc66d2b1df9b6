/** Takes the types of variables from the forms that set them. */
import { hasRows, optionsOf, propertyOf, type FormField } from '@grevy/forms';
import type { Domain } from './domain.js';

/**
 * Tells the generator of test values which type each variable has, according to the form field that sets the variable.
 * @param fields the fields of one form, in document order
 */
export function declareFormTypes(variables: Domain, fields: readonly FormField[]): void {
  const scopes = new Map<FormField | undefined, Domain>();
  for (const field of fields) {
    const scope = scopes.get(field.parent) ?? variables;
    const domain = field.binding.reduce((outer, name) => outer.field(name), scope);
    if (field.binding.length > 0) declareField(domain, field);
    scopes.set(field, hasRows(field) ? domain.item : domain);
  }
}

function declareField(domain: Domain, field: FormField): void {
  switch (field.type) {
    case 'number':
      return propertyOf(field, 'serializeToString') === true
        ? domain.declare('digits')
        : domain.declare('number', limitOf(field, 'min'), limitOf(field, 'max'));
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

/** Returns a limit of the field's validation, such as `min`, unless it is missing or an expression. */
export function limitOf(field: FormField, name: string): number | undefined {
  const limit = propertyOf(field, `validate.${name}`);
  return typeof limit === 'number' ? limit : undefined;
}
