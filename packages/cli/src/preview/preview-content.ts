/** The data that the preview page needs to show a model file: the file's text, sample variables, and its forms or decisions. */
import type { ElementForm, PreviewContent } from '@grevy/api/preview';
import { sampleOfDecisions, sampleOfForm } from '@grevy/testing/simulation';
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { feelRuntime } from '../feel/feel-runtime.js';
import type { ShownModel } from './saved-model.js';

const EMBEDDED_FORM = 'camunda-forms:bpmn:';

/**
 * Builds the preview content of one model file.
 * @param sample the text of the sample file, if there is one
 */
export function contentOf(shown: ShownModel, samplePath: string, sample: string | undefined): PreviewContent {
  const decisions = shown.kind === 'dmn' ? shown.root.children : [];
  return {
    text: shown.text,
    sample: { variables: sample ?? madeUpFor(shown), path: samplePath, isMadeUp: sample === undefined },
    forms: shown.kind === 'bpmn' ? formsOf(shown.root) : [],
    decisions: decisions
      .filter(({ localName }) => localName === 'decision')
      .map((decision) => {
        const id = decision.attribute('id') ?? '';
        return { id, name: decision.attribute('name') ?? id };
      }),
  };
}

function madeUpFor(shown: ShownModel): string {
  const runtime = feelRuntime(undefined);
  if (shown.kind === 'bpmn') return '{}';
  const variables =
    shown.kind === 'form' ? sampleOfForm(shown.text, runtime) : sampleOfDecisions(shown.text, runtime);
  return JSON.stringify(variables, undefined, 2);
}

function formsOf(root: XmlElement): readonly ElementForm[] {
  const elements = [...descendantsOf(root)];
  const embedded = new Map(
    elements
      .filter(({ localName }) => localName === 'userTaskForm')
      .map((form) => [EMBEDDED_FORM + (form.attribute('id') ?? ''), form.text()]),
  );
  return elements
    .filter(({ localName }) => localName === 'formDefinition')
    .map((definition): ElementForm => {
      const elementId = definition.parent?.parent?.attribute('id') ?? '';
      const formId = definition.attribute('formId');
      if (formId !== undefined) return { elementId, kind: 'linked', formId };
      const reference = definition.attribute('formKey') ?? definition.attribute('externalReference') ?? '';
      const schema = embedded.get(reference);
      if (schema === undefined) return { elementId, kind: 'external', reference };
      const variables = madeUpFor({ kind: 'form', text: schema, id: undefined });
      return { elementId, kind: 'embedded', schema, variables };
    });
}
