/** The problems of a form file, each at its line. */
import { formProblems, type FormField } from '@grevy/forms';
import { MAX_MODEL_WARNINGS } from '../limits.js';
import { shortened } from './model-place.js';

export interface FormWarning {
  readonly line?: number;
  /** The id of the form field. */
  readonly elementId?: string;
  readonly label?: string;
  readonly text: string;
}

export function isFormFile(resourceName: string): boolean {
  return resourceName.endsWith('.form');
}

export function* formWarnings(content: Uint8Array): Generator<FormWarning> {
  const json = new TextDecoder().decode(content);
  let count = 0;
  for (const { field, text } of formProblems(json)) {
    if (count++ > MAX_MODEL_WARNINGS) return;
    yield field?.id === undefined ? { text } : { ...placeOfField(field, field.id, json), text };
  }
}

/**
 * Returns the line, id and label of a form field. `JSON.parse` gives no positions, so the line is found by searching the text for
 * the field's id, or else its key.
 */
export function placeOfField(
  { id: ownId, properties: { label } }: FormField,
  id: string,
  json: string,
): Omit<FormWarning, 'text'> {
  const written = JSON.stringify(id);
  const property = ownId === undefined ? 'key' : 'id';
  const offset = Math.max(
    json.indexOf(`"${property}": ${written}`),
    json.indexOf(`"${property}":${written}`),
  );
  return {
    ...(offset < 0 ? {} : { line: json.slice(0, offset).split('\n').length }),
    elementId: shortened(id),
    ...(typeof label === 'string' && label !== '' ? { label: shortened(label.replace(/\s+/g, ' ')) } : {}),
  };
}
