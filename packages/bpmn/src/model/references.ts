/** The processes, decisions, forms and resources that the elements of a process refer to (spec 30 §6). */
import type { DecisionBinding } from './binding.js';
import type { ExecutableProcess, ProcessElement } from './elements.js';
import type { Expression } from './expression.js';
import type { UserTaskForm } from './job-definition.js';

export type ReferenceKind = 'process' | 'decision' | 'form' | 'resource';

export interface Reference {
  readonly elementId: string;
  readonly kind: ReferenceKind;
  /** The id of the target, or undefined if an expression computes it. */
  readonly targetId: string | undefined;
  readonly binding: DecisionBinding;
}

const REFERENCES = new WeakMap<ExecutableProcess, readonly Reference[]>();

export function referencesOf(process: ExecutableProcess): readonly Reference[] {
  const references =
    REFERENCES.get(process) ?? process.elements.flatMap((element) => [...referencesOfElement(element)]);
  REFERENCES.set(process, references);
  return references;
}

export function* referencesOfElement(element: ProcessElement): Generator<Reference> {
  const elementId = element.id;
  if (element.elementType === 'CALL_ACTIVITY') {
    yield { elementId, kind: 'process', targetId: staticText(element.processId), binding: element.binding };
  } else if ('calledDecision' in element) {
    const { decisionId, binding } = element.calledDecision;
    yield { elementId, kind: 'decision', targetId: staticText(decisionId), binding };
  } else if ('task' in element) {
    yield* referencesOfForm(elementId, element.task.form);
  } else if ('job' in element) {
    yield* referencesOfForm(elementId, element.job.userTask?.form);
    for (const { resourceId, binding } of element.job.linkedResources) {
      yield { elementId, kind: 'resource', targetId: resourceId, binding };
    }
  }
}

function referencesOfForm(elementId: string, form: UserTaskForm | undefined): readonly Reference[] {
  if (form?.kind !== 'formId') return [];
  return [{ elementId, kind: 'form', targetId: staticText(form.formId), binding: form.binding }];
}

function staticText(expression: Expression): string | undefined {
  return expression.kind === 'static' ? expression.text : undefined;
}
