/** Shows the findings of a form's fields inside the form. */
import type { PreviewFinding } from '@grevy/api/preview';
import type { Component } from '../forms/schema.js';
import { jsonOf, parseExactly } from '../server/json-text.js';

/** The schema with a text below each field that has a finding. */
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

/** As entities, the characters of a message are neither Markdown nor a template. */
function textOf({ message }: PreviewFinding): Component {
  const escaped = message.replace(/[^\p{L}\p{N} ]/gu, (character) => `&#${character.codePointAt(0)};`);
  return { type: 'text', text: `<div class="field-finding">${escaped}</div>` };
}
