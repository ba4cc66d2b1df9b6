/** Shows the findings of a form's fields inside the form. */
import type { PreviewFinding } from '@grevy/api/preview';
import type { Component } from '../forms/schema.js';
import { jsonOf, parseExactly } from '../server/json-text.js';

/** Returns the schema with a text component inserted below each field that has a finding. */
export function withFieldFindings(schema: string, findings: readonly PreviewFinding[]): string {
  if (findings.every(({ elementId }) => elementId === undefined)) return schema;
  const annotated = (component: Component): Component => ({
    ...component,
    ...(Array.isArray(component.components) && {
      components: component.components.flatMap((field: Component & { readonly id?: string }) => [
        annotated(field),
        ...findings.filter(({ elementId }) => elementId !== undefined && elementId === field.id).map(textOf),
      ]),
    }),
  });
  return jsonOf(annotated(parseExactly(schema) as Component));
}

/**
 * Returns a text component that shows a finding. Special characters become HTML entities, so that they are not read as Markdown
 * or as a template.
 */
function textOf({ message }: PreviewFinding): Component {
  const escaped = message.replace(/[^\p{L}\p{N} ]/gu, (character) => `&#${character.codePointAt(0)};`);
  return { type: 'text', text: `<div class="field-finding">${escaped}</div>` };
}
