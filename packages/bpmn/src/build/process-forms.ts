/** Reads the start form of a process, and the forms that are embedded in its file (spec 31 §7). */
import type { XmlElement } from '@grevy/xml';
import { type BpmnDocument, childrenOf, extensionOf, extensionsOf } from '../document/bpmn-document.js';

export const EMBEDDED_FORM_PREFIX = 'camunda-forms:bpmn:';

/** Caches the embedded forms of each file, so that all processes of the file share one map. */
const embeddedForms = new WeakMap<BpmnDocument, ReadonlyMap<string, string>>();

export function startFormIdOf(process: XmlElement): string | undefined {
  for (const event of childrenOf(process, 'startEvent')) {
    const form = extensionOf(event, 'formDefinition');
    const [formId, formKey] = [form?.attribute('formId'), form?.attribute('formKey')];
    if (formId !== undefined || formKey?.startsWith(EMBEDDED_FORM_PREFIX)) return formId ?? formKey;
  }
  return undefined;
}

/** Returns the forms that are embedded in the file, by id. If several forms have the same id, the first wins. */
export function embeddedFormsOf(document: BpmnDocument): ReadonlyMap<string, string> {
  const forms =
    embeddedForms.get(document) ??
    new Map(
      document.definitions.children
        .flatMap((root) => extensionsOf(root, 'userTaskForm'))
        .reverse()
        .map((form) => [`${EMBEDDED_FORM_PREFIX}${form.attribute('id') ?? ''}`, form.text()]),
    );
  embeddedForms.set(document, forms);
  return forms;
}
